/** The order in which changes are kept where not all fit. */
export const importance = {
  /** A new wildcard such as `*` or `iam:*`. */
  everything: 0,
  wildcard: 1,
  changed: 2,
  removed: 3,
  added: 4,
  hidden: 5,
  unknown: 6,
  /** Also a comment in a script. */
  formatting: 7,
  /** An attribute that the provider will compute again. */
  computed: 8,
};

interface RankedLeaf {
  readonly path: string;
  readonly name: string;
  readonly rank: number;
}

/**
 * Each attribute gets one change with a value before any gets two, so that a long document does not displace a version.
 * The same then holds for each list, so that a policy's actions do not displace its condition.
 */
export function mostImportantFirst<Leaf extends RankedLeaf>(leaves: readonly Leaf[]): readonly Leaf[] {
  const sorted = leaves.toSorted((a, b) => a.rank - b.rank);
  const withValues = sorted.filter(({ rank }) => rank <= importance.hidden);
  const firstOfEach = (keyOf: (leaf: Leaf) => string): readonly Leaf[] =>
    [...Map.groupBy(withValues, keyOf).values()].flatMap((alike) => alike.slice(0, 1));
  const ordered = new Set([
    ...sorted.filter(({ rank }) => rank === importance.everything),
    ...firstOfEach(({ path }) => attributeOf(path)),
    ...sorted.filter(({ rank }) => rank === importance.wildcard),
    ...firstOfEach(({ name, rank }) => `${rank} ${name}`),
    ...sorted,
  ]);
  return [...ordered];
}

/** The first step of a path. */
export function attributeOf(path: string): string {
  return path.split(/[.[]/, 1).join("");
}
