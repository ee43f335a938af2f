import { groupBy } from "@landform/diagnostics";
import type { RecordedRoot } from "./record.js";
import { type Digest, digestWith, isKeyed, type ReviewKey } from "./review-key.js";
import type { PlannedChange, RootChanges } from "./root-changes.js";

/** The changes that a pull request has shown for a root. */
export interface ReviewedRoot extends RecordedRoot {
  /** An apply has finished this root, so a plan need not have them. */
  readonly isDone?: boolean;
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

/** Each change of the plan must have been reviewed, and each reviewed change that is not done must be in the plan. */
export function compareChanges(
  plan: readonly RootChanges[],
  reviews: readonly ReviewedRoot[],
  key: ReviewKey,
): readonly Difference[] {
  const planned = new Map(plan.map((root) => [root.name, root]));
  const reviewed = groupBy(reviews, ({ name }) => name);
  return [...new Set([...planned.keys(), ...reviewed.keys()])].flatMap((name) =>
    compareRoot(name, planned.get(name), reviewed.get(name) ?? [], key),
  );
}

function compareRoot(
  name: string,
  root: RootChanges | undefined,
  entries: readonly ReviewedRoot[],
  key: ReviewKey,
): readonly Difference[] {
  const due = entries.filter(({ isDone }) => !isDone);
  if (root === undefined && due.length === 0) return [];
  const isEqual = ({ digest, keyed }: ReviewedRoot): boolean =>
    root !== undefined && digest === recordRoot(root, key, keyed).digest;
  if (due.length > 0 ? due.every(isEqual) : entries.some(isEqual)) return [];
  if (root?.changes.length === 0) return [{ kind: entries.length > 0 ? "altered" : "added", root: name }];
  if (due.some(({ changes }) => changes === undefined)) return [{ kind: root ? "altered" : "missing", root: name }];
  const expected = groupBy(
    entries.flatMap(({ changes = [], keyed, isDone }) =>
      changes.map(([address, digest]) => ({ address, digest, keyed, isDone })),
    ),
    ({ address }) => address,
  );
  const unreviewed = (root?.changes ?? []).flatMap((change): readonly Difference[] => {
    const found = expected.get(change.shown) ?? [];
    const isShown = ({ digest, keyed }: (typeof found)[number]): boolean =>
      root !== undefined && digest === changeDigest(root, change, digestWith(key, keyed));
    if (found.some(isShown) && found.every((each) => each.isDone || isShown(each))) return [];
    return [{ kind: found.length > 0 ? "altered" : "added", root: name, address: change.shown }];
  });
  const present = new Set(root?.changes.map(({ shown }) => shown));
  const missing = [...expected.values()]
    .flat()
    .filter(({ address, isDone }) => !isDone && !present.has(address))
    .map(({ address, digest }): Difference => ({ kind: "missing", root: name, address, digest }));
  return [...unreviewed, ...missing];
}
