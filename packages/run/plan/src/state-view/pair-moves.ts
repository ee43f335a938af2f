import { isRecord } from "@landform/diagnostics";
import { type Difference, statusChange } from "./compare-states.js";
import { type StateEntry, storedValue } from "./read-state.js";

/**
 * Join each removal with the addition of the same object. The caller must know that no object has left the state: a table
 * that is destroyed and created under another address has the same ID and attributes, but no rows.
 */
export function withMoves(differences: readonly Difference[]): readonly Difference[] {
  // The run that moves an object may also update it.
  return pairedBy(typeAndId, pairedBy(valueText, differences));
}

/** The addresses that moves connect. */
export function aliasesIn(differences: readonly Difference[]): ReadonlyMap<string, ReadonlySet<string>> {
  const aliases = new Map<string, ReadonlySet<string>>();
  for (const { entry, previousAddress } of differences) {
    if (previousAddress === undefined) continue;
    const all = new Set([entry.address, previousAddress].flatMap((each) => [...(aliases.get(each) ?? [each])]));
    for (const address of all) aliases.set(address, all);
  }
  return aliases;
}

/** Objects that share a key with others stay unpaired. */
function pairedBy(keyOf: (entry: StateEntry) => string | undefined, all: readonly Difference[]): readonly Difference[] {
  const objectsThatWere = (action: Difference["action"]) =>
    all.filter((each) => each.action === action && each.entry.kind === "managed");
  const [removed, added] = [objectsThatWere("removed"), objectsThatWere("added")];
  if (removed.length === 0 || added.length === 0) return all;
  const sources = Map.groupBy(removed, ({ entry }) => keyOf(entry));
  const replacements = new Map<Difference, readonly Difference[]>();
  for (const [key, [target, ...rivals]] of Map.groupBy(added, ({ entry }) => keyOf(entry))) {
    const [source, ...others] = sources.get(key) ?? [];
    if (key === undefined || source === undefined || target === undefined || rivals.length + others.length > 0)
      continue;
    const status = statusChange(source.entry, target.entry);
    replacements.set(target, [{ ...target, ...status, action: "moved", previousAddress: source.entry.address }]);
    replacements.set(source, []);
  }
  return all.flatMap((each) => replacements.get(each) ?? each);
}

/** The tools order the members of a value differently. */
function valueText(entry: StateEntry): string {
  return JSON.stringify(storedValue(entry), (_, value: unknown) =>
    isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value,
  );
}

export function typeAndId(entry: StateEntry): string | undefined {
  const value = storedValue(entry);
  const id = isRecord(value) ? value.id : undefined;
  return entry.kind === "output" || typeof id !== "string" || id === ""
    ? undefined
    : `${entry.instance.resource.type} ${id}`;
}
