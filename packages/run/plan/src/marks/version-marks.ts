import { createHash } from "node:crypto";
import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import type { StateFile } from "@landform/state";

/** Identifies one version of a state. The lineage is empty if there is no state. */
export type Version = Pick<StateFile, "lineage" | "serial">;

/** A part of an object that comes from a secret. */
export interface Place {
  /** Names and indexes. */
  readonly steps: readonly (string | number)[];
  /** The phrases that name its secrets. Only the latest version has them. */
  readonly secretLabels: readonly string[];
}

/**
 * Where one version of a state has secrets that it does not mark. There are no values in it, and addresses and keys are
 * digests, because a key may be secret.
 */
export interface VersionMarks {
  /** The apply that wrote the version has recorded them all. Otherwise there may be more. */
  readonly isComplete: boolean;
  /** A record was written and cannot be used, so any value may be a secret. */
  readonly isLost: boolean;
  /** Release 0.11 or an earlier one has recorded them. Its server relied on remembered texts as well. */
  readonly isOfOlderRelease: boolean;
  readonly objects: ReadonlyMap<string, readonly Place[]>;
  readonly keys: ReadonlySet<string>;
  /** The labels of each output, by its name. */
  readonly outputs: ReadonlyMap<string, readonly string[]>;
  /** The places to which the applied code could give a secret, as `codeEntry` and `keysEntry` name them. */
  readonly code: ReadonlySet<string>;
}

export const noMarks: VersionMarks = {
  isComplete: false,
  isLost: false,
  isOfOlderRelease: false,
  objects: new Map(),
  keys: new Set(),
  outputs: new Map(),
  code: new Set(),
};

export function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("base64url").slice(0, 12);
}

export function objectDigest(address: AbsResourceInstance): string {
  return digestOf(formatAbsResourceInstance(address));
}

/** `block` is the address of a resource without keys, or `output.NAME`. `names` lead into its value. */
export function codeEntry(block: string, names: readonly string[]): string {
  return `${digestOf(block)}.${digestOf(JSON.stringify(names))}`;
}

/** The entry for a block, `TYPE.NAME` or `module.NAME`, whose instance keys are computed from a copy of a secret. */
export function keysEntry(block: string): string {
  return codeEntry("for_each", [block]);
}

export function placesOf({ objects }: Pick<VersionMarks, "objects">, address: AbsResourceInstance): readonly Place[] {
  return (objects.size > 0 && objects.get(objectDigest(address))) || [];
}

export function isMarkedKey({ keys }: VersionMarks, key: string): boolean {
  return keys.size > 0 && keys.has(digestOf(key));
}

export function hasMarks({ objects, keys, outputs }: VersionMarks): boolean {
  return objects.size + keys.size + outputs.size > 0;
}

/** Drop the places that lie inside another one. A path into a marked map would spell out its key, which may be a secret. */
export function outermostPlaces(places: readonly Place[]): readonly Place[] {
  const byPath = Map.groupBy(places, ({ steps }) => JSON.stringify(steps));
  return [...byPath.values()]
    .map((same) => ({
      steps: same[0]?.steps ?? [],
      secretLabels: [...new Set(same.flatMap(({ secretLabels }) => secretLabels))],
    }))
    .filter(({ steps }) => !steps.some((_, end) => byPath.has(JSON.stringify(steps.slice(0, end)))));
}
