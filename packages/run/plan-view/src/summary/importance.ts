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

/** Each attribute gets one change with a value before any gets two, so that a long document does not displace a version. */
export function mostImportantFirst<Leaf extends { readonly path: string; readonly rank: number }>(
  leaves: readonly Leaf[],
): readonly Leaf[] {
  const seen = new Set<string>();
  const [leading, others]: [Leaf[], Leaf[]] = [[], []];
  for (const leaf of leaves.toSorted((a, b) => a.rank - b.rank)) {
    const attribute = attributeOf(leaf.path);
    const leads = leaf.rank === importance.everything || (leaf.rank <= importance.hidden && !seen.has(attribute));
    (leads ? leading : others).push(leaf);
    seen.add(attribute);
  }
  return [...leading, ...others];
}

/** The first step of a path. */
export function attributeOf(path: string): string {
  return path.split(/[.[]/, 1).join("");
}
