import type { ReviewedPlan } from "../review/review.js";
import { type ReviewItem, reviewItems } from "../review/review-items.js";
import { leavesOfItem, phraseOf } from "./changed-leaves.js";
import { attributeOf } from "./importance.js";

/** A change of a value that cannot be made in place. */
export interface ReplacingValue {
  /** Such as `zone "a" → "b"`. */
  readonly change: string;
  /** The objects that it replaces, each with the name of its plan. */
  readonly objects: readonly { readonly plan: string; readonly address: string }[];
}

/** The old and new values behind the replacements of some plans. Each appears once, and unknown ones are left out. */
export function replacingValues(plans: readonly ReviewedPlan[]): readonly ReplacingValue[] {
  const all = plans.flatMap(({ name: plan, details }) =>
    (details ? reviewItems(details) : [])
      .filter(({ kind }) => kind === "replace")
      .flatMap((item) => changesOf(item).map((change) => ({ change, plan, address: item.address }))),
  );
  return Array.from(
    Map.groupBy(all, ({ change }) => change),
    ([change, objects]) => ({ change, objects }),
  );
}

function changesOf(item: ReviewItem): readonly string[] {
  const forcing = (item.change?.change.replace_paths ?? []).map(([attribute]) => attribute);
  return leavesOfItem(item)
    .filter(({ path, change }) => change !== "" && forcing.includes(attributeOf(path)))
    .map(phraseOf);
}
