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
import type { ApplyGraphInput } from "../../graph/apply-graph-input.js";
import { connectUnlessCyclic, type OptionalEdge } from "../../graph/ordering/connect-unless-cyclic.js";
import { isDestroyedLate } from "../../graph/ordering/object-before.js";
import type { ApplyVertex, BarrierVertex, DestroyVertex, Vertex } from "../../graph/vertex.js";

/**
 * Make an object that takes the name of another wait until that name is free. Terraform orders the two only through the change
 * of a shared dependency, which an earlier round, or a failed apply with conditional replacements, may have made.
 * Needs all other orders.
 */
export function connectHeirs(draft: GraphDraft<Vertex>, { plan }: ApplyGraphInput): void {
  const vertices = [...draft.vertices()];
  const made = vertices
    .filter((vertex) => vertex.kind === "apply")
    .filter(({ resource }) => resource.config.mode === "managed");
  const destroyed = vertices
    .filter((vertex) => vertex.kind === "destroy")
    .filter((vertex) => vertex.change.condition === undefined && !isDestroyedLate(vertex, plan.priorState));
  const leaving = [...destroyed, ...made.filter(isRenamed)];
  if (leaving.length === 0) return;
  const madeByType = groupBy(made, typeOf);
  const edges = [...groupBy(leaving, typeOf)].flatMap(([type, old]) => {
    const heirs = madeByType.get(type) ?? [];
    return [
      ...namesakeEdges(draft, old, heirs, ["name"]),
      ...(plan.mayFollowRound ? likelyEdges(draft, old, heirs) : []),
    ];
  });
  connectUnlessCyclic(draft, edges);
}

type Leaving = ApplyVertex | DestroyVertex;

function isRenamed({ change: { change } }: ApplyVertex): boolean {
  const name = change.action === "update" ? nameOf(change.after, ["name"]) : undefined;
  return name !== undefined && name !== nameOf(change.before, ["name"]);
}

const typeOf = ({ change }: ApplyVertex | DestroyVertex): string => change.address.resource.type;

/** `names` are the arguments that make up an object's name. */
function namesakeEdges(
  draft: GraphDraft<Vertex>,
  leaving: readonly Leaving[],
  made: readonly ApplyVertex[],
  names: readonly string[],
): readonly OptionalEdge[] {
  const heirs = groupBy(
    made.filter(({ change: { change } }) => nameOf(change.after, names) !== nameOf(change.before, names)),
    ({ change }) => nameOf(change.change.after, names),
  );
  return [...groupBy(leaving, ({ change }) => nameOf(change.change.before, names))].flatMap(([name, old]) =>
    name === undefined ? [] : edgesBetween(draft, old, heirs.get(name) ?? []),
  );
}

/** After a round, the arguments that force some replacement of a type count as a name too. */
function likelyEdges(
  draft: GraphDraft<Vertex>,
  leaving: readonly Leaving[],
  made: readonly ApplyVertex[],
): readonly OptionalEdge[] {
  const forcing = leaving.map(({ change }) =>
    change.requiredReplace.flatMap(([step]) => (step?.kind === "attribute" ? step.name : [])),
  );
  const namings = new Map(forcing.map((names) => [names.join(), names]));
  const destroyed = leaving.filter(({ kind }) => kind === "destroy");
  const byName = [...namings.values()].flatMap((names) => namesakeEdges(draft, destroyed, made, names));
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
  leaving: readonly Leaving[],
  heirs: readonly ApplyVertex[],
): readonly OptionalEdge[] {
  if (leaving.length === 0 || heirs.length === 0) return [];
  const barrier: BarrierVertex = { kind: "barrier", label: "after a name is free" };
  draft.add(barrier);
  for (const waitsFor of leaving) draft.connect({ vertex: barrier, waitsFor });
  return heirs.map((vertex) => ({ vertex, waitsFor: barrier }));
}
