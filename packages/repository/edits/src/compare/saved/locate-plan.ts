import { existsSync, statSync } from "node:fs";
import path from "node:path";
import { type RunnerOptions, UnitRunner } from "@landform/multi-root/scratch";
import { unitFileIn } from "@landform/project";
import { ancestorsOf, realPath } from "@landform/system";

export interface PlanPlace {
  readonly file: string;
  /** The directories in which the plan may have been made, the likeliest first. */
  readonly directories: readonly [string, ...string[]];
}

/**
 * Find a plan that is named in `directory`. Terragrunt plans in a unit's working copy, and saves a relative name there.
 * It also copies the unit's files there before it plans, so of several plans with that name the newest counts.
 * A working copy is named after the unit's path as it was `entered`, which may be through a symbolic link.
 */
export async function locatePlan(
  name: string,
  directory: string,
  entered: string,
  runner: RunnerOptions,
): Promise<PlanPlace> {
  const copies: string[] = [];
  for (const each of new Set([entered, directory])) {
    const copy = await workingCopyOf(each, runner);
    if (copy !== undefined) copies.push(copy);
  }
  const inUnit = path.resolve(directory, name);
  const inCopies = copies.map((each) => path.resolve(each, name));
  const file = inCopies.reduce((newest, each) => (savedAt(each) > savedAt(newest) ? each : newest), inUnit);
  const working = copies[inCopies.indexOf(file)] ?? copies[0] ?? directory;
  return { file, directories: [working, directory, path.dirname(file)] };
}

/** The top of the downloaded source that `directory` is in, if it is a working copy of Terragrunt. */
export function cachedSourceOf(directory: string): string | undefined {
  return ancestorsOf(directory).find((each) => path.basename(path.join(each, "..", "..")) === ".terragrunt-cache");
}

function savedAt(file: string): number {
  return existsSync(file) ? statSync(file).mtimeMs : Number.NEGATIVE_INFINITY;
}

async function workingCopyOf(directory: string, runner: RunnerOptions): Promise<string | undefined> {
  // A hook runs in the working copy, which has a copy of the unit's file.
  const file = cachedSourceOf(directory) ? undefined : unitFileIn(directory, runner.env);
  if (file === undefined) return undefined;
  const { value: unit } = await new UnitRunner({ ...runner, ownFile: file }).reader.read(file);
  const working = unit?.source.workingDirectory;
  return working === undefined ? undefined : realPath(working);
}
