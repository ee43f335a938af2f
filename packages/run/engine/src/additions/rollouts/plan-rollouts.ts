import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { formatObject, type LifecycleRule, type Plan, type ResourceInstanceChange, type Rollout } from "@landform/plan";
import { warningAt } from "../../diagnostics.js";
import { buildApplyGraph } from "../../graph/build-apply-graph.js";
import type { OperationContext } from "../../operation.js";
import type { Schemas } from "../../providers/schemas.js";
import { callsProvider } from "../../walk/apply/planned-operations.js";
import { connectHeirs } from "../name-waits/connect-heirs.js";
import { noPhase } from "./bounds.js";
import { connectMemberChecks } from "./connect-member-checks.js";
import { withDroppedReads } from "./dropped-reads.js";
import { changesObject, findFleets } from "./fleets.js";
import { findConflict, unlistedDependents } from "./order-refusals.js";
import { outsideTrigger } from "./outside-triggers.js";
import { ambiguousSibling, overlappingLabel, taintedByRound, unsupportedFeature } from "./plan-refusals.js";
import { makeTimetable, type Timetable } from "./timetable.js";
import { unreadCheck } from "./unread-checks.js";
import { type RollingFleet, rollingFleets } from "./waves.js";

export { repeatChecks } from "./repeat-checks.js";

/** Such a plan has no conditional replacements: a wave cannot wait for a decision that needs the later members. */
export function changesMember(rules: readonly LifecycleRule[], changes: readonly ResourceInstanceChange[]): boolean {
  const members = findFleets(rules, changes).flatMap((fleet) => fleet.members);
  return members.some(({ parts }) => parts.some(({ change }) => changesObject(change)));
}

/** The waves of `plan`. Undefined if it has none, or if it is refused, which `diags` then says. */
export function planRollouts(
  plan: Plan,
  context: OperationContext,
  schemas: Schemas,
  diags: DiagnosticList,
): readonly Rollout[] | undefined {
  const all = findFleets(plan.lifecycleRules ?? [], withDroppedReads(plan));
  const overlaps = all.flatMap((fleet, index) => overlappingLabel(fleet, all.slice(0, index)) ?? []);
  diags.addAll([...overlaps, ...taintedByRound(plan)]);
  const fleets = rollingFleets(all, plan);
  if (diags.hasErrors || fleets.length === 0) return undefined;
  const built = buildApplyGraph(context, plan, schemas, diags, { connectHeirs, connectMemberChecks });
  if (built === undefined) return undefined;
  const timetable = makeTimetable(built, fleets, plan);
  const unsupported = fleets.map((fleet) => unsupportedFeature(fleet, plan)).find((found) => found !== undefined);
  const obstacle = unsupported ?? findConflict(timetable);

  // One wave changes no more than the rule allows, so an ordinary apply can stand in for it.
  if (fleets.flatMap(({ waves }) => waves).length === 1) {
    if (obstacle === undefined) return fleets.map((fleet) => describe(fleet, timetable));
    if (fleets.some(({ checks }) => checks.length > 0)) diags.add(checksOnlyFollow(obstacle));
    return undefined;
  }
  const refusals = [
    obstacle,
    ...fleets.flatMap((fleet) => [
      ambiguousSibling(fleet),
      outsideTrigger(fleet, plan, context),
      unreadCheck(fleet, plan, context.config),
    ]),
    ...(obstacle === undefined ? unlistedDependents(timetable, all) : []),
  ].filter((found) => found !== undefined);
  diags.addAll(refusals);
  return refusals.length > 0 ? undefined : fleets.map((fleet) => describe(fleet, timetable));
}

function describe(fleet: RollingFleet, timetable: Timetable): Rollout {
  const { graph, roles, phases, follows, finalPhase } = timetable;
  const waiting = graph.vertices.filter((vertex, index) => {
    if (roles[index]?.kind !== "outside" || !callsProvider(vertex)) return false;
    const phase = phases[finalPhase[index] ?? 0];
    return phase?.kind === "closing" ? phase.fleet === fleet : phases[follows[index] ?? noPhase]?.fleet === fleet;
  });
  return {
    label: fleet.rule.pattern.text,
    size: fleet.size,
    waves: fleet.waves.map(({ members, standing }) => ({
      members: members.map(({ address }) => ({ address, standing })),
    })),
    checks: fleet.checks.map(({ address }) => formatAbsResourceInstance(address)),
    afterLastWave: [...new Set(waiting.filter(callsProvider).map(({ change }) => formatObject(change)))],
    goneDuringWaves: goneDuringWaves(fleet, timetable).map(formatObject),
  };
}

/** A replaced dependent, such as a balancer, is destroyed before the members that it uses, and created after them all. */
function goneDuringWaves(
  fleet: RollingFleet,
  { graph, roles, phases, finalPhase }: Timetable,
): readonly ResourceInstanceChange[] {
  const lastWave = phases.findLastIndex((phase) => phase.kind === "wave" && phase.fleet === fleet);
  const steps = graph.vertices.flatMap((vertex, index) =>
    roles[index]?.kind === "outside" && callsProvider(vertex)
      ? [{ vertex, isLate: (finalPhase[index] ?? 0) > lastWave }]
      : [],
  );
  const destroyed = new Set(
    steps.filter(({ vertex, isLate }) => vertex.kind === "destroy" && !isLate).map(({ vertex }) => vertex.change),
  );
  return steps
    .filter(({ vertex, isLate }) => vertex.kind === "apply" && isLate && destroyed.has(vertex.change))
    .map(({ vertex }) => vertex.change);
}

function checksOnlyFollow({ subject, detail }: Diagnostic): Diagnostic {
  const consequence =
    "This plan has only one wave, so it is applied as usual, and its health checks are read only afterwards.";
  return warningAt(subject, "Health checks cannot be read before the change", `${consequence}\n\n${detail}`);
}
