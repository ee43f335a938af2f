import { addToGroup } from "@landform/diagnostics";
import { ruleMatches } from "@landform/plan";
import { findCandidates } from "./candidates.js";
import { compareObjects } from "./compare-objects.js";
import { mayCreateAgain } from "./creates-again.js";
import { keptObjects, type ManagedObject, type PlannedRoot, touchedObjects } from "./managed-objects.js";
import { storedCandidateTest } from "./stored-candidates.js";

/**
 * Two addresses that manage the same remote object. The plan destroys, creates or changes the object at `touched`,
 * which also affects `other`.
 */
export interface Collision {
  readonly touched: ManagedObject;
  readonly other: ManagedObject;
  /**
   * What the plan means for `other`:
   *
   * - `loss`: the plan is proven to destroy the object of `other`.
   * - `allowed`: like `loss`, but a rule with `allow_shared_destroy` permits it.
   * - `replaced`: the plan may create the object again, or skip the replacement.
   * - `shared`: the plan does not destroy the object.
   * - `unproved`: the two addresses may have different objects after all.
   */
  readonly kind: "loss" | "allowed" | "replaced" | "shared" | "unproved";
}

/**
 * Find the pairs of addresses that manage one remote object: within a root module, or between several if more than one
 * is given. Each object that the plan destroys, creates or changes is reported at most once. Unchanged objects are
 * examined only if a changed one has an ID or identity to compare.
 */
export function findCollisions(roots: readonly PlannedRoot[]): readonly Collision[] {
  const candidates = findCandidates(roots);
  if (candidates.size === 0) return [];
  const touched = roots.flatMap((root) => [...touchedObjects(root, candidates)]);
  if (touched.length === 0) return [];
  const keys = new Set(touched.flatMap((managed) => managed.keys));
  const isWanted = storedCandidateTest(touched);
  const staying = new Map<string, ManagedObject[]>();
  const add = (managed: ManagedObject): void => {
    for (const key of managed.keys) if (keys.has(key)) addToGroup(staying, key, managed);
  };
  for (const root of roots) for (const managed of keptObjects(root, candidates, isWanted)) add(managed);
  for (const managed of touched) if (managed.fate !== "destroyed") add(managed);
  return touched.flatMap((managed) => {
    const groups = managed.keys.map((key) => staying.get(key) ?? []);
    return findCollision(managed, groups, roots.length > 1) ?? [];
  });
}

/**
 * Find an address that manages the same remote object as `touched`. `groups` has the candidates that share an ID or
 * identity with it. A proven match is preferred to a likely one.
 */
function findCollision(
  touched: ManagedObject,
  groups: readonly (readonly ManagedObject[])[],
  isBetweenRoots: boolean,
): Collision | undefined {
  let likely: ManagedObject | undefined;
  for (const other of membersOf(groups)) {
    // Destroying an object and creating it at another address is not a conflict, but an ordinary rename without a
    // `moved` block.
    if (touched.fate === "destroyed" && other.fate === "created") continue;
    if (isBetweenRoots ? other.root === touched.root : other.planned === touched.planned) continue;
    const likeness = compareObjects(touched, other);
    if (likeness === "same") return { touched, other, kind: kindOf(touched, other, groups) };
    if (likeness === "likely") likely ??= other;
  }
  return likely && { touched, other: likely, kind: "unproved" };
}

function* membersOf(groups: readonly (readonly ManagedObject[])[]): Iterable<ManagedObject> {
  for (const group of groups) yield* group;
}

function kindOf(
  touched: ManagedObject,
  other: ManagedObject,
  groups: readonly (readonly ManagedObject[])[],
): Collision["kind"] {
  const { fate, planned } = touched;
  if (fate !== "destroyed") return "shared";
  if (planned?.condition !== undefined || mayCreateAgain(touched)) return "replaced";
  // When the items of a `count` list shift, the replacement of a neighbouring instance creates the same object again.
  const createsIt = (each: ManagedObject): boolean =>
    each.fate === "created" && compareObjects(touched, each) === "same";
  if (planned?.change.action === "delete-then-create" && groups.some((group) => group.some(createsIt)))
    return "replaced";
  return isAllowed(touched) || isAllowed(other) ? "allowed" : "loss";
}

function isAllowed({ root, address }: ManagedObject): boolean {
  return (root.plan.lifecycleRules ?? []).some((rule) => rule.allowSharedDestroy && ruleMatches(rule, address));
}
