import { readFileSync } from "node:fs";
import path from "node:path";

/**
 * The local state files in a unit's directory and in its source. Each key is the path that the file would have in the
 * working copy, and its value is the original. Terragrunt copies them like any file, even over a newer state. landform
 * waits until the backend is known, and never overwrites the unit's state.
 */
export type FoundStates = ReadonlyMap<string, string>;

/** A local backend's `path` can have any name, so a file that could be a state is recognized by its content. */
export function isStateFile(file: string): boolean {
  const name = path.basename(file);
  if (/\.tfstate(?:\.backup|\.marks)?$/.test(name)) return true;
  if (!/state|\.json$|^[^.]+$/i.test(name) || /\.tf(?:vars)?(?:\.json)?$/.test(name)) return false;
  const start = readFileSync(file).toString("utf8", 0, 400);
  return /^\s*\{/.test(start) && /"serial":/.test(start) && /"lineage":/.test(start);
}
