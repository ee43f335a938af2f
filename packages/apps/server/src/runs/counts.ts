import type { PlanSummary } from "landform";
import type { Store, Transaction } from "../database/database.js";
import { appendLog } from "../store/run-logs.js";
import { countFinishedSteps } from "../store/run-progress.js";
import type { Run } from "../store/runs.js";
import { earlierRounds, roundNumber } from "./rounds.js";

/** What the run's apply has done once that has ended, and until then what the run plans. */
export function countsOf({ summary }: Run): PlanSummary | null {
  return summary?.applied ?? summary;
}

/** The counts of a run together with those of its earlier rounds. Null while none of them has a plan. */
export async function countsWithEarlierRounds(store: Store, run: Run): Promise<PlanSummary | null> {
  const all = [...(await earlierRounds(store, run)), run].flatMap((round) => countsOf(round) ?? []);
  return all.length === 0 ? null : sumCounts(all);
}

/** What a run and its earlier rounds have applied. Null while none of their applies has ended. */
export async function appliedWithEarlierRounds(store: Store, run: Run): Promise<PlanSummary | null> {
  const rounds = [...(await earlierRounds(store, run)), run];
  return rounds.some(hasEndedApply) ? appliedCounts(rounds) : null;
}

function hasEndedApply({ hasStartedApply, endedAt }: Run): boolean {
  return hasStartedApply && endedAt !== null;
}

/** What the applies of `rounds` have done. A round that was only planned adds nothing. */
export function appliedCounts(rounds: readonly Run[]): PlanSummary {
  return sumCounts(rounds.filter(hasEndedApply).flatMap((round) => countsOf(round) ?? []));
}

/** End the log of a later round, whose job has counted only its own changes, with the total so far. */
export async function logTotalOfRounds(transaction: Transaction, run: Run): Promise<void> {
  const { add, change, destroy } = appliedCounts([...(await earlierRounds(transaction, run)), run]);
  const text = `\nTotal of ${roundNumber(run)} rounds: ${add} added, ${change} changed, ${destroy} destroyed.\n`;
  await appendLog(transaction, { runId: run.id, phase: run.hasStartedApply ? "apply" : "plan" }, text);
}

export function sumCounts(summaries: readonly PlanSummary[]): PlanSummary {
  const sum = (name: keyof PlanSummary): number => summaries.reduce((total, each) => total + each[name], 0);
  return {
    add: sum("add"),
    change: sum("change"),
    destroy: sum("destroy"),
    import: sum("import"),
    forget: sum("forget"),
  };
}

/** The summary of a run that is ending. If no job has counted the whole apply, the progress of its objects is counted. */
export async function finalSummary(store: Store, run: Run, hasSucceeded: boolean): Promise<Run["summary"]> {
  const { id, summary, hasStartedApply } = run;
  if (summary === null || !hasStartedApply || summary.applied !== undefined) return summary;
  // Imports and forgotten objects have no progress.
  const stateEdits = hasSucceeded ? summary : { import: 0, forget: 0 };
  return { ...summary, applied: { ...stateEdits, ...(await countFinishedSteps(store, id)) } };
}
