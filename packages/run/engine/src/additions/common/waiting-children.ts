import type { Value } from "@landform/cty";
import type { DeferredChange, ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import type { StateIndex } from "../../state-index.js";
import { objectsOf } from "../../walk/plan/state-objects.js";
import { blockNameOf } from "./changed-blocks.js";
import { isChangedIn, namesOf } from "./object-names.js";

/** The stored objects that a later round has yet to plan. */
export interface WaitingChildren {
  readonly deferred: readonly DeferredChange[];
  readonly state: StateIndex;
}

/**
 * Whether the new `values` rename an object whose present name a waiting dependent holds. If the object stayed, the next
 * round would look for that dependent under the old name, and then fail to create it.
 */
export function strandsChildren(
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
