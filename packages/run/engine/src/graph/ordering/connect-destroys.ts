import { formatAbsResourceInstance } from "@landform/addrs";
import type { GraphDraft } from "@landform/dag";
import { hasFeature } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { byStackInstance } from "../../stack-components.js";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import type { ApplyVertex, DestroyVertex, ForgetVertex, Vertex } from "../vertex.js";
import { ChangeGroups } from "./change-groups.js";
import { GroupEdges } from "./group-edges.js";
import { isDestroyedLate, objectBefore } from "./object-before.js";

/**
 * Order what is destroyed and what is made by what the state says about dependencies, and of new objects by what the
 * configuration says. Where B depends on A:
 *
 * - B is destroyed before A is destroyed, and before A is changed;
 * - A is destroyed before B is changed;
 * - but what is destroyed late (because its successor is made first) waits until what is around it has been changed;
 * - in Terraform, B is destroyed before A is forgotten, so A stays in the state if that fails.
 *
 * In a Stack this holds within each instance of a component. Needs all changes.
 */
export function connectDestroys(draft: GraphDraft<Vertex>, input: ApplyGraphInput): void {
  const steps = [...draft.vertices()].filter(
    (vertex) => vertex.kind === "destroy" || vertex.kind === "apply" || vertex.kind === "forget",
  );
  for (const related of byStackInstance(input.config, steps)) connectAmong(related, draft, input);
}

function connectAmong(
  steps: readonly (ApplyVertex | DestroyVertex | ForgetVertex)[],
  draft: GraphDraft<Vertex>,
  { plan, facts, dialect }: ApplyGraphInput,
): void {
  if (!steps.some(({ kind }) => kind === "destroy")) return;
  const actions = steps.filter((vertex) => vertex.kind !== "forget");
  const forgotten = hasFeature(dialect, "forgetsOrderDestroys") ? steps.filter(({ kind }) => kind === "forget") : [];
  const groups = new ChangeGroups([...actions, ...forgotten], plan.priorState);
  const edges = new GroupEdges(draft);
  for (const vertex of actions) {
    const { change } = vertex;
    if (change.change.action === "no-op") continue;
    const known = isNewObject(vertex) ? facts.get(vertex.resource) : objectBefore(plan.priorState, change);
    for (const dependency of known?.dependencies ?? []) {
      const find = (phase: Parameters<ChangeGroups["find"]>[0]) => groups.find(phase, dependency, change.address);
      const early = find("destroyed early");
      edges.allWaitFor(find("destroyed late"), vertex);
      if (vertex.kind === "apply") {
        edges.waitForAll(vertex, early);
        continue;
      }
      edges.allWaitFor(early, vertex);
      edges.allWaitFor(find("forgotten"), vertex);
      if (!isDestroyedLate(vertex, plan.priorState)) edges.allWaitFor(find("changed"), vertex);
      else if (early === undefined || !isLeftOver(vertex)) edges.waitForAll(vertex, find("changed"));
    }
  }
  connectLeftOvers(draft, actions, plan, groups);
}

/**
 * What an earlier run left behind is destroyed when the present object has been changed, as long as nothing that has
 * to be destroyed after it is destroyed before that.
 */
function connectLeftOvers(
  draft: GraphDraft<Vertex>,
  actions: readonly (ApplyVertex | DestroyVertex)[],
  plan: Plan,
  groups: ChangeGroups,
): void {
  const leftOver = actions.filter(isLeftOver);
  if (leftOver.length === 0) return;
  const changed = new Map(
    actions.flatMap((vertex) =>
      vertex.kind === "apply" ? [[formatAbsResourceInstance(vertex.change.address), vertex] as const] : [],
    ),
  );
  for (const vertex of leftOver) {
    const { address } = vertex.change;
    const dependencies = objectBefore(plan.priorState, vertex.change)?.dependencies ?? [];
    if (dependencies.some((dependency) => groups.find("destroyed early", dependency, address) !== undefined)) continue;
    const waitsFor = changed.get(formatAbsResourceInstance(address));
    if (waitsFor !== undefined) draft.connect({ vertex, waitsFor });
  }
}

function isLeftOver({ kind, change }: ApplyVertex | DestroyVertex): boolean {
  return kind === "destroy" && change.deposedKey !== undefined;
}

function isNewObject(vertex: ApplyVertex | DestroyVertex): vertex is ApplyVertex {
  if (vertex.kind !== "apply" || vertex.change.change.before.kind !== "null") return false;
  return vertex.resource.config.mode === "managed";
}
