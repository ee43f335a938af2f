import { isRecord, memoize, type TextStyle } from "@landform/diagnostics";
import type { ReviewedPlan } from "./review.js";
import { type ReviewItem, reviewItems } from "./review-items.js";

/** Changes that each of several plans has. */
export interface SharedChanges {
  /** The names of those plans. */
  readonly roots: readonly string[];
  /** Those of them that have no change left once all shared ones are shown. */
  readonly complete: readonly string[];
  readonly addresses: readonly string[];
  /** The diffs, as the first of those plans has them. */
  text(style: TextStyle): string;
}

/**
 * Equal for two changes that have one address and change the same values in the same way. The old value of what becomes
 * unknown does not count. Sensitive values are not compared, so that no view tells whether they are equal.
 */
export const changeKey = memoize((item: ReviewItem): string =>
  JSON.stringify([item.kind, item.address, item.remarks, JSON.stringify(item.diff(), onlyChanges)]),
);

/** The creations and updates that more than one plan has, by the plans that have them. */
export function sharedChanges(plans: readonly ReviewedPlan[]): readonly SharedChanges[] {
  const all = plans.flatMap(({ name, details }) =>
    (details && !details.document.action_invocations?.length ? reviewItems(details) : [])
      .filter(({ kind, remarks }) => (kind === "create" || kind === "update") && remarks.length === 0)
      .map((item) => ({ name, item })),
  );
  const shared = [...Map.groupBy(all, ({ item }) => `${item.kind} ${item.address}`).values()]
    .filter((members) => members.length > 1)
    .flatMap((members) => [...Map.groupBy(members, ({ item }) => changeKey(item)).values()])
    .filter((members) => members.length > 1);
  const taken = new Set(shared.flat().map(({ item }) => item));
  const hasMore = ({ details }: ReviewedPlan): boolean =>
    details !== undefined && reviewItems(details).some((item) => item.kind !== "drift" && !taken.has(item));
  const complete = plans.filter((plan) => !hasMore(plan)).map(({ name }) => name);
  const rootsOf = (members: readonly { readonly name: string }[] = []) => members.map(({ name }) => name);
  return [...Map.groupBy(shared, (members) => JSON.stringify(rootsOf(members))).values()].map((changes) => {
    const items = changes.flatMap(([first]): readonly ReviewItem[] => (first ? [first.item] : []));
    return {
      roots: rootsOf(changes[0]),
      complete: rootsOf(changes[0]).filter((name) => complete.includes(name)),
      addresses: items.map(({ address, change }) => change?.address ?? address),
      text: (style) => items.map((item) => `\n${item.text(style)}\n`).join(""),
    };
  });
}

/** A replacer for `JSON.stringify` that leaves out the unchanged parts of a diff. */
function onlyChanges(key: string, value: unknown): unknown {
  if (key === "inner") return undefined;
  if (isRecord(value) && value.kind === "primitive") return JSON.stringify(value);
  if (isRecord(value) && value.kind === "unknown") return "unknown";
  if (value instanceof Map) return [...value].filter(([, part]) => changes(part));
  return Array.isArray(value) ? value.filter(changes) : value;
}

/** `part` is a node, a nested block, or a list of those. */
function changes(part: unknown): boolean {
  if (Array.isArray(part)) return part.some(changes);
  return !isRecord(part) || ("diff" in part ? changes(part.diff) : part.action !== "no-op");
}
