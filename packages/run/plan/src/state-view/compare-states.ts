import { isDeepStrictEqual } from "node:util";
import { type StateContents, type StateEntry, storedValue } from "./read-state.js";

/** An object or output that differs between two versions. Its address may have a secret key. */
export interface Difference {
  /** As the later version has it, or else the earlier one. */
  readonly entry: StateEntry;
  readonly from: StateContents;
  readonly to: StateContents;
  /** Only `withMoves` finds moves. */
  readonly action: "added" | "changed" | "moved" | "removed";
  /** Where the earlier version has an object that has moved. */
  readonly previousAddress?: string | undefined;
  /** Undefined unless the later version has the object, and has set or cleared its taint. */
  readonly taint: "tainted" | "untainted" | undefined;
  /** Undefined unless both versions have the object, with different provider configurations. */
  readonly provider?: { readonly before: string; readonly after: string } | undefined;
}

/** The objects that differ, and then the outputs. Data sources are left out, because a run reads them again. */
export function compareStates(from: StateContents, to: StateContents): readonly Difference[] {
  const differences: Difference[] = [];
  for (const entry of from.entries.values())
    if (!to.entries.has(entry.address)) differences.push({ entry, from, to, action: "removed", taint: undefined });
  for (const entry of to.entries.values()) {
    const before = from.entries.get(entry.address);
    const { taint, provider } = statusChange(before, entry);
    if (before === undefined || taint !== undefined || provider !== undefined || !hasSameValue(before, entry))
      differences.push({ entry, from, to, action: before === undefined ? "added" : "changed", taint, provider });
  }
  const rank = ({ entry }: Difference): number => Number(entry.kind === "output");
  return differences
    .filter(({ entry }) => entry.kind !== "data")
    .sort((a, b) => rank(a) - rank(b) || (a.entry.address < b.entry.address ? -1 : 1));
}

/** What differs in an object besides its value. */
export function statusChange(
  before: StateEntry | undefined,
  after: StateEntry,
): Pick<Difference, "taint" | "provider"> {
  const taint = isTainted(before) === isTainted(after) ? undefined : isTainted(after) ? "tainted" : "untainted";
  if (before?.kind !== "managed" || after.kind !== "managed" || before.providerConfig === after.providerConfig)
    return { taint };
  return { taint, provider: { before: before.providerConfig, after: after.providerConfig } };
}

function isTainted(entry: StateEntry | undefined): boolean {
  return entry?.kind === "managed" && entry.isTainted;
}

/** The tools lay JSON out differently. */
function hasSameValue(a: StateEntry, b: StateEntry): boolean {
  return a.json === b.json || isDeepStrictEqual(storedValue(a), storedValue(b));
}
