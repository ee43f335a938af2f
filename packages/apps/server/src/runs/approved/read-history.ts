import type { PastRun } from "../../store/history.js";
import type { Run } from "../../store/runs.js";
import type { RunChange } from "../change-run.js";
import type { HistoryQueries } from "./history-queries.js";
import type { Apply, History, Plan } from "./rule.js";
import { areSameInputs, haveSameValues, type RunInputs } from "./standing-inputs.js";

/** Collect what the rule needs to know about a run with these inputs. */
export async function readHistory(
  { workspace, run }: Pick<RunChange, "workspace" | "run">,
  inputs: RunInputs,
  queries: HistoryQueries,
): Promise<History> {
  const { configuration } = inputs;
  const approvedRun = await queries.findRun(workspace.approvedRunId);
  const applied = approvedRun && (await queries.inputsOfRun(approvedRun));
  const past = await queries.runsSince(approvedRun?.endedAt ?? new Date(0));
  // An upload that is left for a trigger counts as approved when it arrives. That approves no values.
  const isStaged = configuration.trust === "staged";
  const arrival = isStaged ? configuration.createdAt : undefined;
  const since = arrival ?? (approvedRun && (await timeOfApproval(approvedRun, queries)));
  const describe = async (other: PastRun): Promise<Plan> => {
    const own = await queries.inputsOfRun(other);
    const isApplied = own !== undefined && areSameInputs(own, applied);
    const hasApprovedInputs =
      arrival === undefined ? isApplied : areSameInputs(inputs, own) || (isApplied && !isDecidedAfter(other, arrival));
    return { runId: other.id, mode: other.options.mode, hasApprovedInputs };
  };
  const later = past.filter(({ id, endedAt }) => id !== run.id && !(arrival && endedAt && endedAt < arrival));
  const applyRuns = later.filter((other) => other.hasWritten || wasStopped(other));
  const applies: Apply[] = [];
  for (const other of applyRuns)
    applies.push({ ...(await describe(other)), hasWritten: other.hasWritten, wasStopped: wasStopped(other) });
  const failure = [isStaged ? undefined : approvedRun, applyRuns.at(-1)].find((each) => each?.status === "errored");
  const plansSinceFailure: Plan[] = [];
  for (const other of later)
    if (failure?.endedAt && isPlanOfPersonAfter(other, failure.endedAt)) plansSinceFailure.push(await describe(other));
  return {
    configuration,
    hasApprovedInputs: isStaged
      ? haveSameValues(inputs.variables, applied?.variables ?? [])
      : areSameInputs(inputs, applied),
    write: since && (await queries.lastWriteWithoutRun(since)),
    applies,
    plansSinceFailure,
    approvedValues: past.find(({ id }) => id === approvedRun?.id)?.variableDigests?.digests,
    declinedPlans: past.flatMap(({ id, variableDigests }) =>
      variableDigests === null || id === approvedRun?.id ? [] : { runId: id, values: variableDigests.digests },
    ),
    values: (await queries.digestsOfVariables(run.id)) ?? {},
  };
}

/** By the database's clock, which also dates the state's versions. */
async function timeOfApproval({ id, endedAt, createdAt }: Run, queries: HistoryQueries): Promise<Date> {
  const events = await queries.listEvents(id);
  const approval = events.findLast(({ action }) => action === "applying" || action === "planned_and_finished");
  return approval?.createdAt ?? endedAt ?? createdAt;
}

function wasStopped({ status, hasStartedApply, cancellation, options: { round } }: PastRun): boolean {
  if (status === "applied") return cancellation !== null && round?.remainder !== undefined;
  return (status === "canceled" || status === "discarded") && (hasStartedApply || round?.previousRunId !== undefined);
}

/** False for a run that was under way by then, for a later round, and for a run whose inputs the server has chosen. */
function isDecidedAfter({ createdAt, follows, options }: PastRun, time: Date): boolean {
  return createdAt > time && follows === null && options.round?.previousRunId === undefined;
}

/** The plan of a pull request does not count. If it is merged, its commit gets a run. */
function isPlanOfPersonAfter({ hasPlanned, creatorTokenId, createdAt, endedAt }: PastRun, time: Date): boolean {
  return hasPlanned && creatorTokenId !== null && (endedAt ?? createdAt) > time;
}
