// People mark a secret afterwards, and later remove it. Only the record then knows its place, without reading that version.

import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { memoize } from "@landform/diagnostics";
import { codeEntry, digestOf, placesOf } from "../marks/version-marks.js";
import { type StateContents, type StateEntry, storedValue } from "./read-state.js";
import { childrenOf, type Steps } from "./value-parts.js";

/** The record has only digests of a place's names, so each spelling is tried. Their number grows fast with this. */
const maxWildcards = 2;

/** The places in an entry of `version` that a later apply has concealed, or to which its code has newly given a secret. */
export function laterPlaces(entry: StateEntry, version: StateContents, current: StateContents): readonly Steps[] {
  const { laterMarks } = version;
  const isOutput = entry.kind === "output";
  if (isOutput && laterMarks.outputs.has(entry.name)) return [[]];
  const block = isOutput ? entry.address : formatConfigResource(configResourceOf(entry.instance));
  // The marks of the current entry are more exact than its code.
  const isInCurrent = (each: string): boolean => current.entries.has(entry.address) && current.marks.code.has(each);
  const code = new Set((newCodeOf(version).get(digestOf(block)) ?? []).filter((each) => !isInCurrent(each)));
  return [
    ...(isOutput ? [] : placesOf(laterMarks, entry.instance).map(({ steps }) => steps)),
    ...(code.size === 0 ? [] : placesNamed(storedValue(entry), (names) => code.has(codeEntry(block, names)))),
  ];
}

/** By the digest of their block. Where the code of a version had the secret too, its own record is more exact. */
const newCodeOf = memoize(({ marks, laterMarks: { code } }: StateContents) =>
  Map.groupBy(marks.isComplete ? code.difference(marks.code) : code, (entry) => entry.slice(0, entry.indexOf("."))),
);

/** The places in `value` that have such names. As in `placesMatching`, `*` is any member, and an index may be left out. */
function placesNamed(
  value: unknown,
  isWanted: (names: readonly string[]) => boolean,
  steps: Steps = [],
  spellings: readonly (readonly string[])[] = [[]],
): readonly Steps[] {
  if (spellings.some(isWanted)) return [steps];
  const wild = spellings
    .filter((names) => names.filter((name) => name === "*").length < maxWildcards)
    .map((names) => [...names, "*"]);
  return childrenOf(value).flatMap(([step, child]) => {
    const exact = typeof step === "number" ? spellings : spellings.map((names) => [...names, step]);
    return placesNamed(child, isWanted, [...steps, step], [...exact, ...wild]);
  });
}
