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
 * Add edges so that an object which takes the name of another waits until that object is destroyed or renamed.
 *
 * Terraform orders the two only by chance, through the change of a dependency that they share. That change may be
 * missing from this plan, because an earlier round or a failed apply has already made it. Run this after all other
 * edges are added.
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
  // In a Terraform Stack, a removed component instance is destroyed only after its former dependents have changed. A
  // mere guess about a reused name must not move that destruction forward.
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

/** Whether `vertex` is a barrier at which objects wait until the names that they reuse are free. */
export function isNameWait(vertex: Vertex): boolean {
  return vertex.kind === "barrier" && vertex.label === nameWaitLabel;
}

const typeOf = ({ change }: Leaving): string => change.address.resource.type;

/**
 * Whether an update changes any top-level string, and so may be a rename. This cheap test avoids the search for the
 * object's name in most updates.
 */
function changesText({ change: { change } }: ApplyVertex): boolean {
  if (change.action !== "update") return false;
  const after = asMap(withoutMarks(change.after).value);
  return [...asMap(withoutMarks(change.before).value)].some(([name, old]) => {
    const planned = after.get(name);
    return old.type.kind === "string" && old.kind === "known" && planned?.kind === "known" && planned.raw !== old.raw;
  });
}

/**
 * The edges that make each of `nameReusers` wait for all of `leaving`. They go through one barrier vertex, so that n
 * and m objects need n + m edges and not n × m.
 */
function edgesOf({ leaving, nameReusers }: Succession, draft: GraphDraft<Vertex>): readonly OptionalEdge[] {
  if (leaving.length === 0 || nameReusers.length === 0) return [];
  const barrier: BarrierVertex = { kind: "barrier", label: nameWaitLabel };
  draft.add(barrier);
  for (const waitsFor of leaving) draft.connect({ vertex: barrier, waitsFor });
  return nameReusers.map((vertex) => ({ vertex, waitsFor: barrier }));
}
