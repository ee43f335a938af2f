// The errors for plans that cannot be applied in waves for other reasons than the order of their dependencies.

import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import type { State } from "@landform/state";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import { disturbsObject, type Fleet, findFleets, memberAddress } from "../members/fleets.js";
import type { RollingFleet } from "../members/waves.js";
import { refusal } from "./refusal.js";

/**
 * An error if the plan has something that waves do not support: deferred changes, objects whose existence is unknown
 * until the apply, or `action` blocks that a member triggers.
 */
export function unsupportedFeature(fleet: RollingFleet, plan: Plan): Diagnostic | undefined {
  const [deferred] = plan.deferred;
  if (deferred !== undefined) {
    const detail = `${deferred.address} is deferred to a later round, and waves do not work with rounds. Apply what it waits for first, with -target or without the change to the members.`;
    return refusal(fleet, detail);
  }
  const doubted = plan.doubtedObjects?.[0] ?? plan.changes.find(({ condition }) => condition !== undefined);
  if (doubted !== undefined) {
    const detail = `The plan cannot tell whether ${formatAbsResourceInstance(doubted.address)} exists, because the settings of its provider are not known yet. Apply what those settings depend on first, with -target.`;
    return refusal(fleet, detail);
  }
  const triggers = new Set(
    plan.invocations.map(({ trigger }) => trigger && formatAbsResourceInstance(trigger.resource)),
  );
  const invoking = triggers.size === 0 ? undefined : namesInWaves(fleet).find((name) => triggers.has(name));
  if (invoking === undefined) return undefined;
  const detail = `The change of ${invoking} invokes an action, and waves do not work with the actions of members. Use a provisioner instead, or change one member at a time with -target.`;
  return refusal(fleet, detail);
}

const namesInWaves = ({ waves }: RollingFleet): readonly string[] =>
  waves.flat().flatMap(({ parts }) => parts.map(({ change }) => formatAbsResourceInstance(change.address)));

/**
 * An error if deferred changes would bypass a rollout. When a plan applies a `replace_triggered_by` trigger but defers
 * the triggered objects, it taints those objects. The next plan would then treat them as damaged, and could replace
 * them all together.
 */
export function taintedByRound({
  lifecycleRules = [],
  deferred,
  priorState,
  previousRunState,
}: Plan): readonly Diagnostic[] {
  const isTaintedIn = (state: State, change: ResourceInstanceChange) =>
    objectBefore(state, change)?.status === "tainted";
  return findFleets(
    lifecycleRules,
    deferred.map(({ change }) => change),
  ).flatMap((fleet) => {
    const tainted = fleet.members.filter(({ parts }) =>
      parts.some(({ change }) => isTaintedIn(priorState, change) && !isTaintedIn(previousRunState, change)),
    );
    if (tainted.length <= fleet.size) return [];
    const detail = `The replacement of ${tainted[0]?.address} is deferred to a later round, but its trigger is not, so that round would replace ${tainted.length} members at once. Pass the trigger's value to an argument that forces the replacement, in place of replace_triggered_by.`;
    return [refusal(fleet, detail)];
  });
}

export function ambiguousSibling(fleet: Fleet): Diagnostic | undefined {
  const change = fleet.ambiguous.find(disturbsObject);
  if (change === undefined) return undefined;
  const detail = `${formatAbsResourceInstance(change.address)} is in rollout_with, but several members have its key. Write one rule for each block of members, or put each member into a module with its siblings.`;
  return refusal(fleet, detail);
}

/**
 * An error if the label of `fleet` also matches objects of an `earlier` rollout, whose waves could change more members
 * of `fleet` at once than its rule allows.
 */
export function overlappingLabel(fleet: Fleet, earlier: readonly Fleet[]): Diagnostic | undefined {
  for (const other of earlier) {
    const changes = other.members.flatMap(({ parts }) => parts.map(({ change }) => change)).filter(disturbsObject);
    const shared = [...new Set(changes.flatMap(({ address }) => memberAddress(fleet.rule.pattern, address) ?? []))];
    const isCovered =
      other.size <= fleet.size && shared.every((name) => other.members.some(({ address }) => address === name));
    if (shared.length <= fleet.size || isCovered) continue;
    const detail = `${shared[0]} is also part of the rollout of ${other.rule.pattern.text}, and an object can be in only one. Narrow one of the labels, or remove one rollout.`;
    return refusal(fleet, detail);
  }
  return undefined;
}
