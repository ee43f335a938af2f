import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { warningAt } from "../../diagnostics.js";
import { isDestroyedLate, objectBefore } from "../../graph/ordering/object-before.js";
import type { ApplyVertex, DestroyVertex, Vertex } from "../../graph/vertex.js";
import { withinStackComponent } from "../../stack-components.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { provisioningBeforeDestroying } from "../../walk/apply/provisioning-before-destroying.js";
import { blockNameOf } from "../common/changed-blocks.js";

/**
 * Deletions that may fail because their objects are still in use, and the updates that would stop using them. The graph
 * runs each deletion before those updates, as Terraform does.
 */
export interface BlockedDeletions {
  readonly deletions: readonly DestroyVertex[];
  readonly updates: readonly ApplyVertex[];
}

/**
 * Among `vertices`, find the deletions and the updates of objects that depended on the deleted ones according to the
 * state.
 */
export function findBlockedDeletions(vertices: readonly Vertex[], run: ApplyRun): BlockedDeletions {
  const deletions = vertices.filter((vertex) => isPlainDeletion(vertex, run));
  if (deletions.length === 0) return { deletions, updates: [] };
  const deleted = new Set(deletions.map(({ change }) => blockNameOf(change)));
  const updates = vertices.filter(isUpdate).filter((each) => formerDependencies(each, run).some(deleted.has, deleted));
  const used = new Set(updates.flatMap((each) => formerDependencies(each, run)));
  return { deletions: deletions.filter(({ change }) => used.has(blockNameOf(change))), updates };
}

/**
 * Whether `vertex` is an ordinary deletion that is safe to retry. One with provisioners or actions is not, because a
 * second attempt would run those again.
 */
export function isPlainDeletion(vertex: Vertex, run: ApplyRun): vertex is DestroyVertex {
  if (vertex.kind !== "destroy" || vertex.change.change.action !== "delete") return false;
  const { address } = vertex.change;
  return (
    address.resource.mode === "managed" &&
    !isDestroyedLate(vertex, run.plan.priorState) &&
    !run.instanceActions.has(formatAbsResourceInstance(address)) &&
    provisioningBeforeDestroying(address, run) === undefined
  );
}

const isUpdate = (vertex: Vertex): vertex is ApplyVertex =>
  vertex.kind === "apply" && vertex.change.change.action === "update";

function formerDependencies({ change }: ApplyVertex, { plan, context }: ApplyRun): readonly string[] {
  const stored = objectBefore(plan.priorState, change)?.dependencies ?? [];
  return withinStackComponent(context.config, change.address.module[0]?.name, stored);
}

/**
 * A warning that suggests `create_before_destroy` if a deletion has failed, and the update of an object that used the
 * deleted one was skipped as a result.
 */
export function waitingUpdateWarning(
  { deletions: [deletion], updates }: BlockedDeletions,
  run: ApplyRun,
): Diagnostic[] {
  if (deletion === undefined) return [];
  const block = blockNameOf(deletion.change);
  const update = updates.find((each) => formerDependencies(each, run).includes(block));
  if (update === undefined) return [];
  const [user, used] = [update, deletion].map(({ change }) => formatAbsResourceInstance(change.address));
  const detail = `The update of ${user} comes after the deletion of ${used}, and was skipped. If the deletion has failed because the object is in use, add this to landform.hcl to delete it last:\n\n  lifecycle "${block}" { create_before_destroy = true }`;
  return [warningAt(update.resource.config.range, "Update waits for a failed deletion", detail)];
}
