import { compareAbsResourceInstances, formatAbsResourceInstance } from "@landform/addrs";
import { type State, statesEqual, unconfirmedObjects } from "@landform/state";
import { confirmsMember } from "./health-records.js";
import type { OutputChange, Plan, PlanMode } from "./plan.js";

/** Is there something that applying would do? Never for a plan that failed. */
export function isApplyable(plan: Plan): boolean {
  if (plan.errored) return false;
  if (plan.invocations.length > 0 || confirmsMember(plan)) return true;
  if (plan.mode === "refresh-only" && !statesEqual(managedPart(plan.priorState), managedPart(plan.previousRunState))) {
    return true;
  }
  return plan.changes.some(hasEffect) || plan.outputChanges.some((each) => changesState(each, plan.mode));
}

/** Whether a caller must apply the plan. Even without changes, that apply fails while an earlier one's fault remains. */
export function needsApply(plan: Plan): boolean {
  if (plan.errored) return false;
  if (isApplyable(plan) || plan.hasStuckMember === true) return true;
  return plan.exact !== true && unconfirmedChanges(plan).length > 0;
}

/** The changes, including those that do nothing, of the objects that an earlier apply found wrong and this one must settle. */
export function unconfirmedChanges({ mode, changes, previousRunState }: Plan): Plan["changes"] {
  const listed = unconfirmedObjects(previousRunState);
  if (mode !== "normal" || listed.size === 0) return [];
  return changes.filter(
    ({ previousAddress, deposedKey }) =>
      deposedKey === undefined && listed.has(formatAbsResourceInstance(previousAddress)),
  );
}

/** What a plan that only refreshes cannot know yet will never be known, and is no value. */
function changesState({ action, before, after }: OutputChange, mode: PlanMode): boolean {
  if (mode !== "refresh-only" || before.kind !== "null") return action !== "no-op";
  return action !== "no-op" && after.kind === "known";
}

/** Data sources are read again anyway, and outputs are compared as changes. */
function managedPart({ resources }: State): State {
  const managed = [...resources].filter(([, { resource }]) => resource.mode === "managed");
  return { outputs: new Map(), resources: new Map(managed), checkResults: undefined };
}

/** Does the object have another address than in the previous run? */
export function isMove({ address, previousAddress, movedFrom }: Plan["changes"][number]): boolean {
  if (movedFrom !== undefined) return true;
  return address !== previousAddress && compareAbsResourceInstances(address, previousAddress) !== 0;
}

/** The address that the object had in the previous run, with its root if that was another. */
export function formatPreviousAddress({ previousAddress, movedFrom }: Plan["changes"][number]): string {
  return movedFrom ?? formatAbsResourceInstance(previousAddress);
}

/** Would applying bring everything to what the configuration says? Not where parts were left out or failed. */
export function isComplete(plan: Plan): boolean {
  return !plan.errored && [plan.targets, plan.excludes, plan.deferred].every(({ length }) => length === 0);
}

/** Whether applying the change does anything: a no-op can still import or move an object. */
export function hasEffect(planned: Plan["changes"][number]): boolean {
  return planned.change.action !== "no-op" || planned.change.importing !== undefined || isMove(planned);
}

/** The sentence that a plan made with a minimal refresh ends with. */
export function formatUnread(count: number): string {
  if (count === 0) return "Minimal refresh: every object was read.";
  return count === 1
    ? "Minimal refresh: 1 object was not read, and may have drifted."
    : `Minimal refresh: ${count} objects were not read, and may have drifted.`;
}
