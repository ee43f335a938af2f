import type { Configuration } from "../../store/configurations.js";
import type { PastRun } from "../../store/history.js";
import type { Run } from "../../store/runs.js";
import type { RunChange } from "../change-run.js";
import { haveSameFiles, haveSameValues, type RunInputs } from "./deployed-inputs.js";
import type { HistoryQueries } from "./history-queries.js";
import type { Apply, DeclinedPlan, History, Plan } from "./rule.js";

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
    const isApplied = await areEquivalent(own, applied, queries);
    const hasApprovedInputs =
      arrival === undefined
        ? isApplied
        : (await areEquivalent(own, inputs, queries)) || (isApplied && !isDecidedAfter(other, arrival));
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
    if (
      failure?.endedAt &&
      isPlanOfPersonAfter(other, failure.endedAt) &&
      !(await isUploadBesideRepository(other, queries))
    )
      plansSinceFailure.push(await describe(other));
  const approvedFiles = [applied?.configuration, ...(isStaged ? [configuration] : [])];
  const declinedPlans: DeclinedPlan[] = [];
  for (const other of past) {
    if (other.variableDigests === null || other.id === approvedRun?.id) continue;
    const hasOtherFiles = await differsFromAll(other, approvedFiles, queries);
    declinedPlans.push({ runId: other.id, values: other.variableDigests.digests, hasOtherFiles });
  }
  return {
    configuration,
    hasApprovedInputs: isStaged
      ? haveSameValues(inputs.variables, applied?.variables ?? [])
      : await areEquivalent(inputs, applied, queries),
    write: since && (await queries.lastWriteWithoutRun(since)),
    applies,
    plansSinceFailure,
    approvedValues: past.find(({ id }) => id === approvedRun?.id)?.variableDigests?.digests,
    declinedPlans,
    ...(await queries.variables()),
  };
}

/** With a working directory, an upload has the whole repository. Two uploads are the same if no differing file affects the workspace. */
async function areEquivalent(
  one: RunInputs | undefined,
  other: RunInputs | undefined,
  queries: HistoryQueries,
): Promise<boolean> {
  if (one === undefined || other === undefined || !haveSameValues(one.variables, other.variables)) return false;
  if (haveSameFiles(one.configuration, other.configuration)) return true;
  const areUploads = one.configuration.ingress === null && other.configuration.ingress === null;
  return areUploads && (await queries.compareFiles(one.configuration, other.configuration)) === "same";
}

/** Other files excuse a variable, so this needs evidence: neither a missing archive nor a commit for another root is any. */
async function differsFromAll(
  run: PastRun,
  configurations: readonly (Configuration | undefined)[],
  queries: HistoryQueries,
): Promise<boolean> {
  const own = (await queries.inputsOfRun(run))?.configuration;
  for (const other of configurations) {
    if (own === undefined || other === undefined || haveSameFiles(own, other)) return false;
    if ((await queries.compareFiles(own, other)) !== "other") return false;
  }
  return true;
}

/** Whether the run has planned an upload in a workspace with a repository. That decides nothing: a revert arrives as a commit. */
async function isUploadBesideRepository(run: PastRun, queries: HistoryQueries): Promise<boolean> {
  return (await queries.inputsOfRun(run))?.configuration.ingress === null && queries.hasRepository();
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
