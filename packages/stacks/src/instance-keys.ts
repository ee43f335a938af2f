import type { AbsResourceInstance } from "@landform/addrs";
import type { State } from "@landform/state";

/** The `for_each` keys in an address: those of its modules, and its own. */
export function stringKeys({ module, key }: AbsResourceInstance): readonly string[] {
  return [...module.map((call) => call.key), key].filter((each) => typeof each === "string");
}

export function storedAddresses({ resources }: State): readonly AbsResourceInstance[] {
  return [...resources.values()].flatMap(({ module, resource, instances }) =>
    [...instances.keys()].map((key) => ({ module, resource, key })),
  );
}
