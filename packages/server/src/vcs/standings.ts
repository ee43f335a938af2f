import type { Report, ReportEntry } from "@landform/forge";
import { runPath } from "../runs/notify.js";
import type { Run } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import type { Check } from "./check.js";
import { runEntry } from "./run-entry.js";

/** Where a commit stands in one workspace. With neither a run nor a refusal, that is not decided yet. */
export interface Standing {
  readonly workspace: Workspace;
  readonly run?: Run;
  readonly refusal?: string;
}

/** The entries are in the order of `standings`. */
export async function reportOf(
  { database }: Check,
  commit: string,
  standings: readonly Standing[],
  serverUrl: string,
  paragraphs: readonly string[] = [],
): Promise<Report> {
  const entries: ReportEntry[] = [];
  for (const { workspace, run, refusal } of standings) {
    const { name } = workspace;
    if (run !== undefined)
      entries.push({ name, url: serverUrl + runPath(workspace, run.id), ...(await runEntry(database, run)) });
    else if (refusal !== undefined) entries.push({ name, outcome: "skipped", notes: [refusal], diagnostics: [] });
    else entries.push({ name, outcome: "pending", diagnostics: [] });
  }
  const waits =
    standings.some(({ run }) => run?.status === "planned") &&
    !entries.some(({ outcome }) => outcome === "failed" || outcome === "denied");
  return {
    commit,
    entries,
    paragraphs,
    ...(waits && {
      verdict: { state: "pending", title: "Waiting for a person" },
      paragraphs: ["Follow the link of each pending workspace, and approve or discard its plan there.", ...paragraphs],
    }),
  };
}
