import { groupBy } from "@landform/diagnostics";
import type { RecordedRoot } from "./record.js";
import { type Digest, digestWith, isKeyed, type ReviewKey } from "./review-key.js";
import type { PlannedChange, RootChanges } from "./root-changes.js";

/** The changes that one pull request has shown. */
export interface Review {
  readonly roots: readonly RecordedRoot[];
  /** Its apply has started, so any of its changes may be done. */
  readonly hasStarted: boolean;
}

/** How a plan departs from what was reviewed. Without `address` it is about the root as a whole. */
export interface Difference {
  readonly kind: "added" | "altered" | "missing";
  readonly root: string;
  readonly address?: string;
  /** Of a missing change. */
  readonly digest?: string;
}

/** The entry of a root in a record. */
export function recordRoot(root: RootChanges, key: ReviewKey, keyed = isKeyed(key, root)): RecordedRoot {
  const digest = digestWith(key, keyed);
  const changes = root.changes.map((change): [string, string] => [change.shown, changeDigest(root, change, digest)]);
  const all = changes.map(([, each]) => each).sort();
  return { name: root.name, keyed, digest: digest(["root", root.name, String(root.isUnfinished), ...all]), changes };
}

function changeDigest({ name }: RootChanges, { address, text }: PlannedChange, digest: Digest): string {
  return digest(["change", name, address, text]);
}

/** Compare a plan with the changes of `reviews` together. These are in the order of their merges. */
export function compareChanges(
  plan: readonly RootChanges[],
  reviews: readonly Review[],
  key: ReviewKey,
): readonly Difference[] {
  const planned = new Map(plan.map((root) => [root.name, root]));
  const entries = reviews.flatMap(({ roots, hasStarted }) => {
    // Nothing is applied for a pull request of which nothing is left, so it does not hold up the others.
    const mayBeDone = hasStarted || !roots.some(({ name }) => planned.has(name));
    return roots.map((root) => ({ ...root, mayBeDone }));
  });
  const reviewed = groupBy(entries, ({ name }) => name);
  return [...new Set([...planned.keys(), ...reviewed.keys()])].flatMap((name) =>
    compareRoot(name, planned.get(name), reviewed.get(name) ?? [], key),
  );
}

type Entry = RecordedRoot & { readonly mayBeDone: boolean };

function compareRoot(
  name: string,
  root: RootChanges | undefined,
  entries: readonly Entry[],
  key: ReviewKey,
): readonly Difference[] {
  const last = entries.at(-1);
  if (root && last && last.digest === recordRoot(root, key, last.keyed).digest) return [];
  if (root?.changes.length === 0) return [{ kind: last ? "altered" : "added", root: name }];
  if (entries.some(({ changes }) => changes === undefined)) {
    if (root !== undefined) return [{ kind: "altered", root: name }];
    return entries.every(({ mayBeDone }) => mayBeDone) ? [] : [{ kind: "missing", root: name }];
  }
  // Where two pull requests change one object, the later one counts.
  const expected = new Map(
    entries.flatMap((entry) => (entry.changes ?? []).map(([address, digest]) => [address, { entry, digest }] as const)),
  );
  const unreviewed = (root?.changes ?? []).flatMap((change): readonly Difference[] => {
    const found = expected.get(change.shown);
    if (root && found?.digest === changeDigest(root, change, digestWith(key, found?.entry.keyed === true))) return [];
    return [{ kind: found ? "altered" : "added", root: name, address: change.shown }];
  });
  const present = new Set(root?.changes.map(({ shown }) => shown));
  const missing = [...expected]
    .filter(([address, { entry }]) => !entry.mayBeDone && !present.has(address))
    .map(([address, { digest }]): Difference => ({ kind: "missing", root: name, address, digest }));
  return [...unreviewed, ...missing];
}
