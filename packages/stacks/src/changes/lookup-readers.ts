import { mayLookUp } from "../lookups.js";
import type { RootsPlan } from "../roots-plan.js";
import type { Reads } from "./reads.js";

/** The roots outside of a plan that have a data source for a type of object which it changes. No edge leads to them. */
export function lookupReaders(
  { roots }: RootsPlan,
  searched: ReadonlyMap<string, Reads> | undefined,
): readonly string[] {
  const planned = new Set(roots.map(({ name }) => name));
  const changed = new Set<string>();
  for (const { address, change } of roots.flatMap(({ shown }) => shown?.plan.changes ?? []))
    if (address.resource.mode === "managed" && change.action !== "no-op" && change.action !== "forget")
      changed.add(address.resource.type);
  const findsChange = (dataType: string): boolean => [...changed].some((type) => mayLookUp(dataType, type));
  return [...(searched ?? [])].flatMap(([name, { dataTypes }]) =>
    !planned.has(name) && [...dataTypes].some(findsChange) ? name : [],
  );
}
