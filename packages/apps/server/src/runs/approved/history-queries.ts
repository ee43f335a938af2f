import { parseStoredChanges } from "@landform/ci";
import type { Store } from "../../database/database.js";
import { type Configuration, readArchive } from "../../store/configurations.js";
import { lastWriteWithoutRun, runsSince } from "../../store/history.js";
import { findLink } from "../../store/repository-links.js";
import { readArtifact } from "../../store/run-artifacts.js";
import { listEvents } from "../../store/run-events.js";
import { findRun, type Run, readRunVariables } from "../../store/runs.js";
import type { Workspace } from "../../store/workspaces.js";
import { showsDownloadsInside } from "../file-triggers.js";
import { variablesOfRun } from "../frozen-variables.js";
import { compareFilesOfWorkspace, type FileComparison } from "./compare-files.js";
import { inputsOfRun } from "./deployed-inputs.js";
import { digestVariables, nameOfVariable } from "./variable-digests.js";

export type HistoryQueries = ReturnType<typeof historyQueries>;

/**
 * All that the rule for unattended applies reads from the database to judge the run `runId`. With them as a parameter, its
 * tests need no database.
 */
export function historyQueries(store: Store, workspace: Workspace, runId: string) {
  // The plan of a pull request has ended, so it gets the present variables, as its merge will.
  const variables = async () => (await variablesOfRun(store, runId, workspace)).frozen;
  const compare = async (one: Configuration, other: Configuration): Promise<FileComparison> =>
    compareFilesOfWorkspace(workspace, [await readArchive(store, one.id), await readArchive(store, other.id)], {
      values: [...(await variables()), ...(await readRunVariables(store, runId))].map(({ value }) => value),
      downloadsStayInside: showsDownloadsInside(workspace, await readArtifact(store, runId, "reach")),
    });
  // A comparison unpacks both archives, and the rule can ask for it more than once.
  const comparisons = new Map<string, FileComparison>();
  return {
    findRun: (id: string | null) => findRun(store, id),
    inputsOfRun: (run: Pick<Run, "id" | "configurationId">) => inputsOfRun(store, run),
    listEvents: (id: string) => listEvents(store, id),
    runsSince: (since: Date) => runsSince(store, workspace.id, since),
    lastWriteWithoutRun: (since: Date) => lastWriteWithoutRun(store, workspace.id, since),
    hasRepository: async () => (await findLink(store, workspace.id)) !== undefined,
    plannedChanges: async () => parseStoredChanges((await readArtifact(store, runId, "changes"))?.toString() ?? ""),
    async variables() {
      const all = await variables();
      const sensitiveNames = all.filter(({ isSensitive }) => isSensitive).map(nameOfVariable);
      return { values: await digestVariables(store, all), sensitiveNames };
    },
    async compareFiles(one: Configuration, other: Configuration): Promise<FileComparison> {
      const key = `${one.id} ${other.id}`;
      const comparison = comparisons.get(key) ?? (await compare(one, other));
      comparisons.set(key, comparison);
      return comparison;
    },
  };
}
