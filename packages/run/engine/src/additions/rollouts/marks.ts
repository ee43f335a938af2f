// What a state says about the health of members: a stored read shows that a member's wave has ended, and a failed
// condition that it is damaged. An ordinary apply drops both at its start.

import { formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { type CheckResult, type ObjectChange, type State, WorkingState } from "@landform/state";
import type { ApplyVertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Executor } from "../../walk/apply/apply-vertex.js";
import { changesObject, type Fleet, type Member, pendingReads } from "./fleets.js";
import { failedResources } from "./standings.js";
import type { RollingFleet } from "./waves.js";

/** `start`, with the marks of the last apply. A member that changes outside any wave loses its reads at once. */
export function withMarks(start: State, fleets: readonly Fleet[], rolling: readonly RollingFleet[], plan: Plan): State {
  const members = fleets.flatMap((fleet) => fleet.members);
  const inWaves = rolling.flatMap(({ waves }) => waves).flatMap((wave) => wave.members);
  const idle = members.filter(({ parts }) => !parts.some(({ change }) => changesObject(change)));
  const state = new WorkingState(start);
  for (const { address, object, provider, providerKey } of storedReads(
    [...readsOf(inWaves), ...idle.flatMap(pendingReads)],
    plan,
  )) {
    if (object !== undefined)
      state.setObject(address, object, { config: provider, ...(providerKey !== undefined && { key: providerKey }) });
  }
  const failures = earlierFailures(members, plan);
  if (failures.length > 0) state.setCheckResults(failures);
  return state.snapshot();
}

/** The pending reads of `members`, and those that leave the state with them. */
export function readsOf(members: readonly Member[]): readonly ResourceInstanceChange[] {
  return members
    .flatMap(({ parts }) => parts.map(({ change }) => change))
    .filter(({ address }) => address.resource.mode === "data");
}

/** The results that the last apply has stored for `reads`. */
export function storedReads(
  reads: readonly ResourceInstanceChange[],
  { previousRunState }: Plan,
): readonly ObjectChange[] {
  return reads.flatMap((read): readonly ObjectChange[] => {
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

/** A member whose read fails keeps no result, which would pass for the end of its wave. */
export function withFailedReadsDropped(execute: Executor, fleets: readonly Fleet[], run: ApplyRun): Executor {
  const reads = new Set(fleets.flatMap(({ members }) => members).flatMap(pendingReads));
  const read = async (vertex: ApplyVertex): Promise<Findings> => {
    const findings = await execute(vertex);
    if (!hasErrors(findings.diagnostics)) return findings;
    dropRead(vertex.change, run);
    return { ...findings, effects: findings.effects.filter(({ kind }) => kind !== "object") };
  };
  return (vertex) => (vertex.kind === "apply" && reads.has(vertex.change) ? read(vertex) : execute(vertex));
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
