import { itemKinds } from "../review/item-kinds.js";
import type { ReviewItem } from "../review/review-items.js";
import { counted } from "../review/totals.js";
import { leavesOfItem, phraseOf } from "../summary/changed-leaves.js";
import { attributeOf, mostImportantFirst } from "../summary/importance.js";

/** Stands for a diff that is too long: a line for each of the most important changes that fit in `room` characters. */
export function abridgedDiff(item: ReviewItem, room: number): string {
  const forcing = new Set(item.change?.change.replace_paths?.map(([attribute]) => attribute));
  const forces = (path: string): number => Number(forcing.has(attributeOf(path)));
  const leaves = mostImportantFirst(leavesOfItem(item)).toSorted((a, b) => forces(b.path) - forces(a.path));
  const title = `  # ${itemKinds[item.kind].title} ${[item.address, ...item.remarks].join(", ")} (shortened)`;
  const sign = item.kind === "create" || item.kind === "destroy" ? itemKinds[item.kind].symbol : "!";
  const lines: string[] = [];
  let left = room - title.length;
  for (const leaf of leaves) {
    const line = `${sign}   ${phraseOf({ ...leaf, change: leaf.change || "(known after apply)" })}`;
    left -= line.length + 1;
    if (left < 0) break;
    lines.push(line);
  }
  if (lines.length < leaves.length)
    lines.push(`    # (${counted(leaves.length - lines.length, "more change")} left out)`);
  return [title, ...lines].join("\n");
}
