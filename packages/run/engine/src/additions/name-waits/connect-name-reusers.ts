import { asMap, withoutMarks } from "@landform/cty";
import type { GraphDraft } from "@landform/dag";
import type { ApplyGraphInput } from "../../graph/apply-graph-input.js";
import { connectUnlessCyclic, type OptionalEdge } from "../../graph/ordering/connect-unless-cyclic.js";
import { isDestroyedLate } from "../../graph/ordering/object-before.js";
import { type ApplyVertex, type BarrierVertex, isConfigVertex, type Vertex } from "../../graph/vertex.js";
import { stackInstanceOf } from "../../stack-components.js";
import { ChangedBlocks } from "../common/changed-blocks.js";
import { splitByPlace } from "./provider-places.js";
import { type Leaving, likelySuccessions, type Succession, successionsByName } from "./successions.js";

/**
 * Make an object that takes the name of another wait until that name is free. Terraform orders the two only through the change
 * of a shared dependency, which an earlier round, or a failed apply with conditional replacements, may have made.
 * Needs all other orders.
 */
export function connectNameReusers(draft: GraphDraft<Vertex>, input: ApplyGraphInput): void {
  const { plan } = input;
  const vertices = [...draft.vertices()];
  const made = vertices
    .filter((vertex) => vertex.kind === "apply")
    .filter(({ resource }) => resource.config.mode === "managed");
  const destroyed = vertices
    .filter((vertex) => vertex.kind === "destroy")
    .filter((vertex) => vertex.change.condition === undefined && !isDestroyedLate(vertex, plan.priorState));
  const leaving = [...destroyed, ...made.filter(changesText)];
  if (leaving.length === 0 || made.length === 0) return;
  const blocks = new ChangedBlocks(plan.changes, vertices.filter(isConfigVertex), input);
  const madeByType = Map.groupBy(made, typeOf);
  // A guess must not make a Stack destroy a removed instance before its former dependents are done.
  const removed = new Set(plan.removedInstances);
  const isInDeclaredInstance = ({ change }: Leaving) =>
    removed.size === 0 || !removed.has(stackInstanceOf(change.address));
  const successions = [...Map.groupBy(leaving, typeOf)]
    .flatMap(([type, old]) => splitByPlace({ leaving: old, nameReusers: madeByType.get(type) ?? [] }, plan))
    .filter(({ nameReusers }) => nameReusers.length > 0)
    .flatMap(({ leaving: old, nameReusers }) => [
      ...successionsByName(old, nameReusers, blocks),
      ...(plan.mayFollowRound ? likelySuccessions(old.filter(isInDeclaredInstance), nameReusers, blocks) : []),
    ]);
  connectUnlessCyclic(
    draft,
    successions.flatMap((each) => edgesOf(each, draft)),
  );
}

const nameWaitLabel = "after a name is free";

/** Whether heirs wait at `vertex` for the objects that hold their name. */
export function isNameWait(vertex: Vertex): boolean {
  return vertex.kind === "barrier" && vertex.label === nameWaitLabel;
}

const typeOf = ({ change }: Leaving): string => change.address.resource.type;

/** A quick test for a possible rename, which spares most updates the search for their names. */
function changesText({ change: { change } }: ApplyVertex): boolean {
  if (change.action !== "update") return false;
  const after = asMap(withoutMarks(change.after).value);
  return [...asMap(withoutMarks(change.before).value)].some(([name, old]) => {
    const planned = after.get(name);
    return old.type.kind === "string" && old.kind === "known" && planned?.kind === "known" && planned.raw !== old.raw;
  });
}

/** A barrier keeps the number of edges linear. */
function edgesOf({ leaving, nameReusers }: Succession, draft: GraphDraft<Vertex>): readonly OptionalEdge[] {
  if (leaving.length === 0 || nameReusers.length === 0) return [];
  const barrier: BarrierVertex = { kind: "barrier", label: nameWaitLabel };
  draft.add(barrier);
  for (const waitsFor of leaving) draft.connect({ vertex: barrier, waitsFor });
  return nameReusers.map((vertex) => ({ vertex, waitsFor: barrier }));
}
