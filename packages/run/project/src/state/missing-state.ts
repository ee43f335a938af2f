import { statSync } from "node:fs";
import type { JournalPlaces, RunRemains } from "./journal/find-remains.js";

/**
 * Whether a missing state has been missing ever since `run`. Otherwise somebody may have written and deleted one, and so
 * released the run's objects. This matters only if the run stored no empty snapshot before its first change: earlier
 * releases did not, and a server may forbid it.
 */
export function wasNeverStored({ local, stored }: RunRemains, { sideObjects, target }: JournalPlaces): boolean {
  if (sideObjects?.endWithState === true) return true;
  if (local !== undefined && (target?.isStream === true || wasEmptyAtLastRecord(target?.emptySince, local.file)))
    return true;
  // There is nothing to adopt.
  return stored === undefined && (local?.records ?? []).every(({ kind }) => kind !== "object");
}

function wasEmptyAtLastRecord(emptySince: number | undefined, journal: string): boolean {
  return emptySince !== undefined && emptySince <= (statSync(journal, { throwIfNoEntry: false })?.mtimeMs ?? 0);
}
