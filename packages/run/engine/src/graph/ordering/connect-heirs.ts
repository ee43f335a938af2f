import {
  attributeOf,
  dynamic,
  dynamicNull,
  isWhollyKnown,
  tupleValue,
  type Value,
  valueToJson,
  withoutMarksDeep,
} from "@landform/cty";
import type { GraphDraft } from "@landform/dag";
import { groupBy } from "@landform/diagnostics";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import type { ApplyVertex, BarrierVertex, DestroyVertex, Vertex } from "../vertex.js";
import { connectUnlessCyclic, type OptionalEdge } from "./connect-unless-cyclic.js";
import { isDestroyedLate } from "./object-before.js";

/**
 * Make an object that may take the name of another wait for that one's destruction. A single apply orders the two
 * through the change of a shared dependency, which an earlier round may have applied. Needs all other orders.
 */
export function connectHeirs(draft: GraphDraft<Vertex>, { plan }: ApplyGraphInput): void {
  if (plan.mayFollowRound !== true) return;
  const vertices = [...draft.vertices()];
  const leaving = vertices
    .filter((vertex) => vertex.kind === "destroy")
    .filter((vertex) => vertex.change.condition === undefined && !isDestroyedLate(vertex, plan.priorState));
  const made = vertices
    .filter((vertex) => vertex.kind === "apply")
    .filter(({ resource }) => resource.config.mode === "managed");
  const madeByType = groupBy(made, typeOf);
  const edges = [...groupBy(leaving, typeOf)].flatMap(([type, old]) =>
    heirEdges(draft, old, madeByType.get(type) ?? []),
  );
  connectUnlessCyclic(draft, edges);
}

const typeOf = ({ change }: ApplyVertex | DestroyVertex): string => change.address.resource.type;

/** An object's name is its argument `name`, or the arguments that force some replacement of its type. */
function heirEdges(
  draft: GraphDraft<Vertex>,
  leaving: readonly DestroyVertex[],
  made: readonly ApplyVertex[],
): readonly OptionalEdge[] {
  const forcing = leaving.map(({ change }) =>
    change.requiredReplace.flatMap(([step]) => (step?.kind === "attribute" ? step.name : [])),
  );
  const namings = new Map([["name"], ...forcing].map((names) => [names.join(), names]));
  const byName = [...namings.values()].flatMap((names) => {
    const heirs = groupBy(
      made.filter(({ change: { change } }) => nameOf(change.after, names) !== nameOf(change.before, names)),
      ({ change }) => nameOf(change.change.after, names),
    );
    return [...groupBy(leaving, ({ change }) => nameOf(change.change.before, names))].flatMap(([name, old]) =>
      name === undefined ? [] : edgesBetween(draft, old, heirs.get(name) ?? []),
    );
  });
  // A new object without a known name may be the heir of any deleted one.
  const nameless = made.filter(
    ({ change: { change } }) => change.action === "create" && !nameOf(change.after, ["name"]),
  );
  const deleted = leaving.filter(({ change }) => change.change.action === "delete");
  return [...byName, ...edgesBetween(draft, deleted, nameless)];
}

/** Undefined if the arguments are unknown, or all null. */
function nameOf(object: Value, names: readonly string[]): string | undefined {
  if (object.kind !== "known") return undefined;
  const parts = names.map((name) => withoutMarksDeep(attributeOf(object, name) ?? dynamicNull).value);
  if (parts.every(({ kind }) => kind === "null") || !parts.every((part) => isWhollyKnown(part))) return undefined;
  const json = valueToJson(tupleValue(parts), dynamic);
  return typeof json === "string" ? json : undefined;
}

/** A barrier keeps the number of edges linear. */
function edgesBetween(
  draft: GraphDraft<Vertex>,
  leaving: readonly DestroyVertex[],
  heirs: readonly ApplyVertex[],
): readonly OptionalEdge[] {
  if (leaving.length === 0 || heirs.length === 0) return [];
  const barrier: BarrierVertex = { kind: "barrier", label: "after a name is free" };
  draft.add(barrier);
  for (const waitsFor of leaving) draft.connect({ vertex: barrier, waitsFor });
  return heirs.map((vertex) => ({ vertex, waitsFor: barrier }));
}
