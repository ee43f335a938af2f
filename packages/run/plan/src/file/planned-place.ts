import { shape } from "@landform/diagnostics";
import type { ArchiveEntry } from "./archive.js";
import { parsed } from "./plan-notes.js";

/** Which root of a repository a plan was made for. It is the same in every checkout. */
export interface PlannedPlace {
  /** Where `path` starts: at the top of the Git checkout, or without one at the roots file. */
  readonly from: "checkout" | "rootsFile";
  /** The root's directory, with forward slashes. */
  readonly path: string;
  readonly instance?: string | undefined;
}

const name = "landform-place.json";
const version = 1;

export function placeEntries(place: PlannedPlace | undefined): readonly ArchiveEntry[] {
  return place ? [{ name, content: Buffer.from(JSON.stringify({ version, ...place })) }] : [];
}

/** Undefined if the entry is damaged or of a later version. */
export function readPlace(entries: ReadonlyMap<string, Uint8Array>): { place?: PlannedPlace } | undefined {
  const content = entries.get(name);
  if (content === undefined) return {};
  const stored = parsed(content);
  return isStoredPlace(stored)
    ? { place: { from: stored.from, path: stored.path, instance: stored.instance } }
    : undefined;
}

const isStoredPlace = shape.object({
  version: shape.oneOf(version),
  from: shape.oneOf("checkout", "rootsFile"),
  path: shape.text,
  instance: shape.optional(shape.text),
});
