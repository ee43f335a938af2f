import type { Value } from "@landform/cty";
import type { DeferredChange, ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import type { StateIndex } from "../../state-index.js";
import { objectsOf } from "../../walk/plan/state-objects.js";
import { blockNameOf } from "./changed-blocks.js";
import { isChangedIn, namesOf } from "./object-names.js";

/** The changes that the plan defers to a later round, and the state that has their existing objects. */
export interface WaitingChildren {
  readonly deferred: readonly DeferredChange[];
  readonly state: StateIndex;
}

/**
 * Whether the new `values` rename `parent` while a deferred dependent still refers to its old name, as a schema does to
 * its database. If `parent` were renamed in place, the next round would look for the dependent under the old name, miss
 * it, and then fail to create it because it exists.
 */
export function breaksDeferredDependents(
  parent: ResourceInstanceChange,
  values: Value,
  schema: BlockSchema,
  { deferred, state }: WaitingChildren,
): boolean {
  if (deferred.length === 0) return false;
  const names = namesOf(parent.change.before, schema).filter((name) => isChangedIn(values, name));
  if (names.length === 0) return false;
  return [...new Set(deferred.map(({ change }) => blockNameOf(change)))]
    .flatMap((block) => state.byConfigResource.get(block) ?? [])
    .flatMap(objectsOf)
    .filter(({ stored }) => stored.dependencies.includes(blockNameOf(parent)))
    .some(({ stored }) => names.some(({ text }) => stored.attributesJson?.includes(text)));
}
