import { formatAbsResourceInstance } from "@landform/addrs";
import { addToGroup } from "@landform/diagnostics";
import { findCandidates } from "./candidates.js";
import { type Holder, keptHolders, type PlannedRoot, touchedHolders } from "./holders.js";
import { storedCandidateTest } from "./stored-candidates.js";

/** The plan destroys, creates or changes the object of `touched`, which `other` holds too. */
export interface Collision {
  readonly touched: Holder;
  readonly other: Holder;
}

/**
 * Find the collisions within one root, or between several. Each touched holder has at most one. The objects that stay
 * as they are are read only if a touched one can be recognized.
 */
export function findCollisions(roots: readonly PlannedRoot[]): readonly Collision[] {
  const candidates = findCandidates(roots);
  if (candidates.size === 0) return [];
  const touched = roots.flatMap((root) => [...touchedHolders(root, candidates)]);
  if (touched.length === 0) return [];
  const keys = new Set(touched.flatMap((holder) => holder.keys));
  const isWanted = storedCandidateTest(touched);
  const staying = new Map<string, Holder[]>();
  const add = (holder: Holder): void => {
    for (const key of holder.keys) if (keys.has(key)) addToGroup(staying, key, holder);
  };
  for (const root of roots) for (const holder of keptHolders(root, candidates, isWanted)) add(holder);
  for (const holder of touched) if (holder.fate !== "destroyed") add(holder);
  const collides = (holder: Holder, other: Holder): boolean =>
    (roots.length === 1 || holder.root !== other.root) && isConflict(holder, other);
  return touched.flatMap((holder) => {
    for (const key of holder.keys) {
      const other = staying.get(key)?.find((each) => collides(holder, each));
      if (other !== undefined) return [{ touched: holder, other }];
    }
    return [];
  });
}

function isConflict(holder: Holder, other: Holder): boolean {
  // To destroy an object and create it at another address is an ordinary rename without a `moved` block.
  if (holder.fate === "destroyed" && other.fate === "created") return false;
  if (holder.globalId !== undefined && other.globalId !== undefined && holder.globalId !== other.globalId) return false;
  return (
    holder.root !== other.root || formatAbsResourceInstance(holder.address) !== formatAbsResourceInstance(other.address)
  );
}
