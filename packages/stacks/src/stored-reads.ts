import { formatAbsResourceInstance } from "@landform/addrs";
import { asMap, impliedValueFromJson, type JsonError, type Value } from "@landform/cty";
import type { State } from "@landform/state";
import { type StateReader, stateReaders } from "./state-readers.js";

/** The result that a state has of a data source that read another state. */
export interface StoredRead {
  readonly address: string;
  readonly reader: StateReader;
  readonly attribute: (name: string) => Value | undefined;
  readonly outputs: () => ReadonlyMap<string, Value>;
}

/** The results are decoded on demand. */
export function storedReads({ resources }: State): readonly StoredRead[] {
  return [...resources.values()].flatMap(({ module, resource, instances }) => {
    const reader = resource.mode === "data" ? stateReaders.get(resource.type) : undefined;
    if (reader === undefined) return [];
    return [...instances].flatMap(([key, { current }]) => {
      const json = current?.attributesJson;
      if (json === undefined) return [];
      const attribute = (name: string): Value | undefined => {
        const found = membersOf(impliedValueFromJson(json, "takeLast")).get(name);
        // An attribute of any type is stored together with its type.
        return membersOf(found).get("value") ?? found;
      };
      const outputs = () => membersOf(attribute(reader.attribute));
      return { address: formatAbsResourceInstance({ module, resource, key }), reader, attribute, outputs };
    });
  });
}

function membersOf(value: Value | JsonError | undefined): ReadonlyMap<string, Value> {
  return value?.kind === "known" && value.type.kind === "object" ? asMap(value) : new Map();
}
