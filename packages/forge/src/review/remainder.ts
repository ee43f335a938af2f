import { formatAbsResourceInstance } from "@landform/addrs";
import { dynamicNull, isWhollyKnown, type Value } from "@landform/cty";
import { hasEffect } from "@landform/plan";
import { hasChanges, isUnfinished, type RootPlan } from "@landform/stacks";
import type { Difference } from "./compare-changes.js";
import type { StartedRoot } from "./record.js";
import { type Digest, digestWith, isKeyed, type ReviewKey } from "./review-key.js";
import type { PlannedChange, RootChanges } from "./root-changes.js";
import { stateDigest } from "./root-state.js";
import { unknownPaths, valueText } from "./value-text.js";

// Once an apply has started, a later plan of the same commit cannot equal the accepted one: some changes are done, and
// values have become known. It is checked against the result that each accepted change was to have.

/** What a later round or a rerun may still do in a root. */
export function startRoot(root: RootChanges, key: ReviewKey): StartedRoot {
  const keyed = isKeyed(key, root);
  const hash = rootHashes(root.name, digestWith(key, keyed));
  const shapes = new Map<string, { readonly index: number; readonly paths: string[] }>();
  const results = root.changes.map((change): StartedRoot["results"][number] => {
    const paths = unknownPaths(change.after).map(hash.path);
    const shape = shapes.get(paths.join()) ?? { index: shapes.size, paths };
    shapes.set(paths.join(), shape);
    const hasUnknownKeys = change.kind === "deferred" && change.address.includes("[*]");
    const id = hash.address(hasUnknownKeys ? anyInstance(change.address) : change.address);
    const action = change.kind === "deferred" && change.action === "create" ? "deferred-create" : change.action;
    return [id, action, shape.index, hash.result(id, change, paths), hash.origin(id, change)];
  });
  const priors = root.changes.flatMap(({ kind, action, address, before, after, origin }): [string, string][] => {
    if (kind === "deferred" || before === undefined || action === "read") return [];
    // An unknown output can turn out to be what it was.
    if (kind === "output" && !isWhollyKnown(after)) return [];
    // Nothing was at the address of an object that is moved or imported.
    const prior = hash.value(origin === "" ? before : dynamicNull);
    return prior === hash.value(after) ? [] : [[hash.address(address), prior]];
  });
  return {
    name: root.name,
    keyed,
    isUnfinished: root.isUnfinished,
    state: stateDigest(root.state ?? "", key),
    shapes: [...shapes.values()].map(({ paths }) => paths),
    results,
    priors,
  };
}

/** Stands for a root whose details did not fit the record. A rerun may do all of its reviewed changes, and nothing else. */
export function unrecordedRoot(name: string): StartedRoot {
  return { name, keyed: false, isUnfinished: false, shapes: [], results: [] };
}

/** Whether an object or output that `started` was to change is as it was, although `root` no longer plans to change it. */
export function dropsChange(root: RootPlan, started: StartedRoot, key: ReviewKey): boolean {
  if (root.content === undefined || isUnfinished(root)) return false;
  if (started.results.length === 0 && started.priors === undefined) return !hasChanges(root);
  const hash = rootHashes(root.name, digestWith(key, started.keyed));
  const { changes, outputChanges } = root.content.plan;
  const current = new Map<string, { readonly before: Value; readonly isPlanned: boolean }>();
  for (const each of changes.filter(({ deposedKey }) => deposedKey === undefined)) {
    const id = hash.address(formatAbsResourceInstance(each.address));
    current.set(id, { before: each.change.before, isPlanned: hasEffect(each) });
  }
  for (const { name, action, before } of outputChanges)
    current.set(hash.address(`output.${name}`), { before, isPlanned: action !== "no-op" });
  return (started.priors ?? []).some(([id, prior]) => {
    const { before = dynamicNull, isPlanned = false } = current.get(id) ?? {};
    return !isPlanned && hash.value(before) === prior;
  });
}

/** The changes of `root` that do more than complete those of `started`. */
export function beyondRemainder(root: RootChanges, started: StartedRoot, key: ReviewKey): readonly Difference[] {
  if (started.state && started.state !== stateDigest(root.state ?? "", key))
    return [{ kind: "altered", root: root.name }];
  const hash = rootHashes(root.name, digestWith(key, started.keyed));
  const byAddress = new Map(started.results.map((result) => [result[0], result]));
  const find = (address: string) =>
    byAddress.get(hash.address(address)) ?? byAddress.get(hash.address(anyInstance(address)));
  return root.changes.flatMap((change): readonly Difference[] => {
    // A deferred change is checked in its own round, and a root that waited has shown no outputs.
    if (change.kind === "deferred" || change.action === "read") return [];
    if (change.kind === "output" && started.isUnfinished) return [];
    const found = find(change.address);
    const difference = { root: root.name, address: change.shown };
    if (found === undefined) {
      const instance = change.deposedFrom === undefined ? undefined : find(change.deposedFrom);
      return instance?.[1] === `create-then-${change.action}` ? [] : [{ kind: "added", ...difference }];
    }
    const [id, action, shape, result, origin] = found;
    const isRemainder =
      completes(change, action) &&
      hash.result(id, change, started.shapes[shape] ?? []) === result &&
      (change.origin === "" || hash.origin(id, change) === origin);
    return isRemainder ? [] : [{ kind: "altered", ...difference }];
  });
}

/** Whether the action of `change` can be what is left of the `accepted` one. */
function completes({ kind, action, isTainted }: PlannedChange, accepted: string): boolean {
  if (action === accepted || action === "no-op" || kind === "output") return true;
  if (!accepted.includes("create")) return false;
  // A creation that was interrupted leaves a tainted object.
  if (isTainted === true || action === "create") return true;
  return action === "update" && accepted !== "create";
}

/** Stands for all instances of a block. */
function anyInstance(address: string): string {
  return `${address.replace(/\[(?:"(?:[^"\\]|\\.)*"|[^\]"]*)\]/g, "")}[*]`;
}

function rootHashes(root: string, digest: Digest) {
  const paths = new Map<string, string>();
  const path = (text: string): string => {
    const known = paths.get(text) ?? digest(["path", text], 6);
    paths.set(text, known);
    return known;
  };
  return {
    path,
    address: (address: string): string => digest(["address", root, address], 6),
    value: (value: Value): string => (value.kind === "null" ? "" : digest(["value", root, valueText(value)], 6)),
    origin: (id: string, { origin }: PlannedChange): string =>
      origin === "" ? "" : digest(["origin", id, origin], 12),
    result(id: string, { after }: PlannedChange, unknown: readonly string[]): string {
      const blank = new Set(unknown);
      return digest(["result", id, valueText(after, (each) => blank.size > 0 && blank.has(path(each)))], 12);
    },
  };
}
