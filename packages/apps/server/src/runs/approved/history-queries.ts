import type { Store } from "../../database/database.js";
import { lastWriteWithoutRun, runsSince } from "../../store/history.js";
import { listEvents } from "../../store/run-events.js";
import { findRun, type Run } from "../../store/runs.js";
import { inputsOfRun } from "./standing-inputs.js";
import { digestsOfVariables } from "./variable-digests.js";

export type HistoryQueries = ReturnType<typeof historyQueries>;

/** All that the rule for unattended applies reads from the database. With them as a parameter, its tests need no database. */
export function historyQueries(store: Store, workspaceId: string) {
  return {
    findRun: (id: string | null) => findRun(store, id),
    inputsOfRun: (run: Pick<Run, "id" | "configurationId">) => inputsOfRun(store, run),
    listEvents: (runId: string) => listEvents(store, runId),
    digestsOfVariables: (runId: string) => digestsOfVariables(store, runId),
    runsSince: (since: Date) => runsSince(store, workspaceId, since),
    lastWriteWithoutRun: (since: Date) => lastWriteWithoutRun(store, workspaceId, since),
  };
}
