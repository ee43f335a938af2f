import type { DiffNode } from "../diff/diff-node.js";
import { pairElements } from "../diff/pair-elements.js";
import { nameOf, traitsOf } from "./sides.js";

/** Likeness compares each remaining element with each other one, so it is not tried beyond this many pairs. */
const mostComparisons = 10_000;

/**
 * For each index of `after` that has a counterpart, its index in `before`. Equal elements are paired first, then those of
 * one name, then those that share at least half of their values, and last the rest if they stand in each other's place.
 */
export function matchElements(
  before: readonly DiffNode[],
  after: readonly DiffNode[],
  isOrdered: boolean,
): ReadonlyMap<number, number> {
  const matches = new Map<number, number>();
  const [olds, news] = [new Map(before.entries()), new Map(after.entries())];
  const match = (from: number, to: number): void => {
    if (!olds.has(from) || !news.has(to)) return;
    matches.set(to, from);
    olds.delete(from);
    news.delete(to);
  };
  const matchBy = (keyOf: (side: DiffNode) => string | undefined, most: number): void => {
    const candidates = Map.groupBy([...olds], ([, side]) => keyOf(side));
    for (const [key, alike] of Map.groupBy([...news], ([, side]) => keyOf(side))) {
      const others = candidates.get(key) ?? [];
      if (key === undefined || Math.max(alike.length, others.length) > most) continue;
      for (const [at, [to]] of alike.entries()) match(others[at]?.[0] ?? -1, to);
    }
  };
  const aligned = (pairsUnequal: boolean) =>
    isOrdered ? pairElements(before.map(contentOf), after.map(contentOf), { pairable: () => pairsUnequal }) : [];
  for (const pair of aligned(false)) match(pair.before, pair.after);
  matchBy(contentOf, Number.POSITIVE_INFINITY);
  matchBy(nameOf, 1);
  if (olds.size * news.size <= mostComparisons) {
    const scored = [...olds].flatMap(([from, old]) =>
      Array.from(news, ([to, next]) => ({ from, to, score: likeness(old, next) })),
    );
    for (const { from, to, score } of scored.sort((a, b) => b.score - a.score)) if (score >= 0.5) match(from, to);
  }
  for (const pair of aligned(true)) match(pair.before, pair.after);
  if (!isOrdered) matchBy(() => "the only one left", 1);
  return matches;
}

function contentOf(side: DiffNode): string {
  return traitsOf(side).join("\n");
}

/**
 * From 0 to 1. The traits of a text are its lines. Values that become unknown do not count, and neither do the zeros that
 * the legacy SDK has stored for a block's unset arguments.
 */
function likeness(old: DiffNode, next: DiffNode): number {
  const unknown = traitsOf(next).flatMap((trait) =>
    trait.endsWith("=unknown") ? trait.slice(0, -"=unknown".length) : [],
  );
  const isUnset = (trait: string): boolean =>
    next.kind === "block" && /=(?:0|false)$/.test(trait) && !traitsOf(next).includes(trait);
  const isComparable = (trait: string): boolean =>
    !isUnset(trait) && !unknown.some((path) => trait.startsWith(`${path}=`) || trait.startsWith(`${path}.`));
  const traits = (side: DiffNode) =>
    new Set(side.kind === "primitive" ? contentOf(side).split("\\n") : traitsOf(side).filter(isComparable));
  const [left, right] = [traits(old), traits(next)];
  return (2 * left.intersection(right).size) / (left.size + right.size || 1);
}
