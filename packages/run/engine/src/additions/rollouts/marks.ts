// What a state says about the health of members: a stored read shows that a member's wave has ended, and a failed
// condition that it is damaged. An ordinary apply drops both at its start.

import { formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { type CheckResult, type ObjectChange, type State, WorkingState } from "@landform/state";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { changesObject, type Fleet, type Member, pendingReads } from "./fleets.js";
import { failedResources } from "./standings.js";
import type { RollingFleet } from "./waves.js";

/** `start`, with the marks of the last apply. A member that changes outside any wave loses its reads at once. */
export function withMarks(start: State, fleets: readonly Fleet[], rolling: readonly RollingFleet[], plan: Plan): State {
  const members = fleets.flatMap((fleet) => fleet.members);
  const inWaves = new Set(rolling.flatMap((fleet) => fleet.members));
  const waiting = members.filter(
    (member) => inWaves.has(member) || !member.parts.some(({ change }) => changesObject(change)),
  );
  const state = new WorkingState(start);
  for (const { address, object, provider, providerKey } of storedReads(waiting, plan)) {
    if (object !== undefined)
      state.setObject(address, object, { config: provider, ...(providerKey !== undefined && { key: providerKey }) });
  }
  const failures = earlierFailures(members, plan);
  if (failures.length > 0) state.setCheckResults(failures);
  return state.snapshot();
}

/** The results that the last apply has stored for the pending reads of `members`. */
export function storedReads(members: readonly Member[], { previousRunState }: Plan): readonly ObjectChange[] {
  return members.flatMap(pendingReads).flatMap((read): readonly ObjectChange[] => {
    const { address, provider } = read;
    const instance = previousRunState.resources.get(formatAbsResource(address))?.instances.get(address.key);
    const { current: object, providerKey } = instance ?? {};
    return object === undefined
      ? []
      : [{ in: "working", address, object, provider, ...(providerKey !== undefined && { providerKey }) }];
  });
}

export function dropRead(
  { address, provider }: Pick<ResourceInstanceChange, "address" | "provider">,
  run: ApplyRun,
): void {
  if (run.working.getObject(address) !== undefined)
    run.record({ kind: "object", in: "working", address, provider, object: undefined });
}

/** After an apply that has stopped, a member stays damaged if its failed condition was not evaluated again. */
export function keepFailures(fleets: readonly Fleet[], run: ApplyRun): void {
  const earlier = earlierFailures(
    fleets.flatMap(({ members }) => members),
    run.plan,
  );
  if (earlier.length === 0) return;
  const objects = run.checks.results().flatMap(({ objects = [] }) => objects);
  const unknown = new Set(objects.filter(({ status }) => status === "unknown").map(({ address }) => address));
  for (const { objectKind, configAddress, objects = [] } of earlier)
    for (const result of objects)
      if (unknown.has(result.address)) run.checks.add({ objectKind, configAddress, result });
}

/** The failed conditions of those parts that the plan changes or reads. Planning has checked the others again. */
function earlierFailures(members: readonly Member[], { previousRunState }: Plan): readonly CheckResult[] {
  const failed = failedResources(previousRunState);
  if (failed.size === 0) return [];
  const pending = members.flatMap(({ parts }) => parts).filter(({ change }) => change.change.action !== "no-op");
  const names = new Set(pending.map(({ change }) => formatAbsResourceInstance(change.address)));
  return (previousRunState.checkResults ?? []).flatMap((result) => {
    const objects = result.objects?.filter(({ address }) => failed.has(address) && names.has(address)) ?? [];
    return objects.length === 0 ? [] : [{ ...result, objects }];
  });
}
