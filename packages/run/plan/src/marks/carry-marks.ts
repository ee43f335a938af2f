// An edit moves, removes or imports objects, and changes no value. So an object keeps its marks wherever it turns up.

import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { rawEquals } from "@landform/cty";
import type { State, StoredObject } from "@landform/state";
import { type AddressedInstance, instancesOf, keysIn, placeOf, recordedLabels } from "./state-marks.js";
import {
  digestOf,
  isMarkedKey,
  objectDigest,
  outermostPlaces,
  type Place,
  placesOf,
  type VersionMarks,
} from "./version-marks.js";

export interface MarkedState {
  readonly state: State;
  readonly marks: VersionMarks;
}

export interface CarriedMarks {
  readonly marks: VersionMarks;
  /** The state has an object or output that none of the sources had. */
  readonly hasNewValues: boolean;
}

/** The marks of `state`, which an edit has made from `own`, and from objects of the `others`. */
export function carryMarks(state: State, own: MarkedState, others: readonly MarkedState[] = []): CarriedMarks {
  const sourcesOf = sourceFinder([own, ...others]);
  const objects = new Map<string, readonly Place[]>();
  const used = new Set([own.marks]);
  const code = new Set(own.marks.code);
  // No apply has seen their values, so views must follow the code for them.
  const newBlocks = new Set<string>();
  for (const instance of instancesOf(state)) {
    const block = blockDigest(instance);
    const places = objectsIn(instance).flatMap((object) => {
      const sources = sourcesOf(instance, object);
      if (sources.length === 0) newBlocks.add(block);
      for (const source of sources) {
        used.add(source.marks);
        if (source.marks !== own.marks || blockDigest(source) !== block)
          for (const entry of entriesOfBlock(source)) code.add(entry.replace(blockDigest(source), block));
      }
      const carried = sources.flatMap(({ marks, address }) => placesOf(marks, address));
      return [...carried, ...(object.concealed ?? []).map(placeOf)];
    });
    if (places.length > 0) objects.set(objectDigest(instance.address), outermostPlaces(places));
  }
  const outputs = new Map<string, readonly string[]>();
  for (const [name, { value, concealed, secretLabels }] of state.outputs) {
    const sources = [own, ...others].filter((each) => {
      const earlier = each.state.outputs.get(name);
      return earlier !== undefined && rawEquals(earlier.value, value);
    });
    if (sources.length === 0) newBlocks.add(digestOf(`output.${name}`));
    const recorded = [own, ...sources].map(({ marks }) => marks.outputs.get(name)).find(Boolean);
    if (recorded || concealed) outputs.set(name, recorded ?? recordedLabels(secretLabels));
  }
  const keys = instancesOf(state)
    .flatMap(({ address }) => keysIn(address))
    .filter(({ key }) => [...used].some((marks) => isMarkedKey(marks, key)));
  const marks = {
    isComplete: [...used].every(({ isComplete }) => isComplete),
    isLost: [...used].some(({ isLost }) => isLost),
    isOfOlderRelease: [...used].some(({ isOfOlderRelease }) => isOfOlderRelease),
    objects,
    keys: new Set(keys.map(({ key }) => digestOf(key))),
    outputs,
    code: new Set([...code].filter((entry) => !newBlocks.has(entry.slice(0, entry.indexOf("."))))),
  };
  return { marks, hasNewValues: newBlocks.size > 0 };
}

/** An object before the edit. */
interface Source extends AddressedInstance {
  readonly marks: VersionMarks;
}

/** A function that finds the objects with the same attributes: the one at the same address, or else all. */
function sourceFinder(
  states: readonly MarkedState[],
): (instance: AddressedInstance, object: StoredObject) => readonly Source[] {
  const all = states.flatMap(({ state, marks }) =>
    instancesOf(state).flatMap((instance) =>
      objectsIn(instance).map((object) => ({ ...instance, marks, content: contentOf(object) })),
    ),
  );
  const byContent = Map.groupBy(all, ({ content }) => content);
  const byAddress = Map.groupBy(all, ({ address }) => objectDigest(address));
  return ({ address }, object) => {
    const content = contentOf(object);
    const unmoved = byAddress.get(objectDigest(address))?.filter((each) => each.content === content) ?? [];
    return unmoved.length > 0 ? unmoved : (byContent.get(content) ?? []);
  };
}

/** The tools lay JSON out differently. */
function contentOf({ attributesJson, attributesFlat }: StoredObject): string {
  return JSON.stringify(attributesJson === undefined ? (attributesFlat ?? {}) : JSON.parse(attributesJson));
}

function objectsIn({ current, deposed }: AddressedInstance): readonly StoredObject[] {
  return [...(current ? [current] : []), ...deposed.values()];
}

function blockDigest({ address }: AddressedInstance): string {
  return digestOf(formatConfigResource(configResourceOf(address)));
}

function entriesOfBlock(source: Source): readonly string[] {
  const block = blockDigest(source);
  return [...source.marks.code].filter((entry) => entry.startsWith(block));
}
