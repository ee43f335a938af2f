import path from "node:path";
import { affectedRoots, fetchModules, type Root, type RootSet, type RootsRun } from "@landform/multi-root";
import type { CiJob } from "../job/ci-job.js";
import { hasNewJobInputs } from "./job-inputs.js";

export type Affected = NonNullable<Awaited<ReturnType<typeof affectedRoots>>> & {
  /** Whether the changes may affect the roots through the job's variables, or through files that the job builds. */
  readonly dependsOnJob: boolean;
};

/**
 * Find the roots affected since a commit. Beyond `affectedRoots`, this considers changes to the pipeline, to built
 * files, and to files that only downloaded modules read.
 */
export async function findAffectedRoots(
  { checkout, say }: CiJob,
  set: RootSet,
  since: string | undefined,
  also: readonly string[],
  run: RootsRun,
): Promise<Affected | undefined> {
  const hasNewInputs = since !== undefined && (await hasNewJobInputs(checkout, since));
  if (hasNewInputs) say("A file that can set the job's variables has changed, which can affect every root.");
  const start = hasNewInputs ? [...set.roots.keys()] : also;
  const reasons = new Set<string>();
  const explaining = { ...run, onSelected: (reason: string) => void reasons.add(reason) };
  const affected = await affectedRoots(set, since, start, explaining);
  const { names = [], uninstalled = [], withBuiltFiles = [] } = affected ?? {};
  const built = withBuiltFiles.filter((name) => !names.includes(name));
  if (built.length > 0) say(`These read files that Git ignores, which may have changed too: ${built.join(", ")}`);
  const unclear = uninstalled.filter((name) => !names.includes(name) && !built.includes(name));
  if (unclear.length > 0)
    say(`Fetching the modules of ${unclear.length} roots, to see whether they read the changed files`);
  const more = [...built, ...(await rootsReadingChangedFiles(unclear, set, since, { ...run, report() {} }))];
  const found = more.length === 0 ? affected : await affectedRoots(set, since, [...start, ...more], explaining);
  for (const reason of reasons) say(reason);
  return found && { ...found, dependsOnJob: hasNewInputs || (found.withBuiltFiles ?? []).length > 0 };
}

/** The roots among `names` whose remote modules read a changed file, or cannot be downloaded. */
async function rootsReadingChangedFiles(
  names: readonly string[],
  set: RootSet,
  since: string | undefined,
  run: RootsRun,
) {
  if (names.length === 0) return [];
  await fetchModules(set, { names }, run);
  const found = await affectedRoots(set, since, [], run);
  const readers = new Set([found?.names ?? names, found?.uninstalled ?? [], found?.withBuiltFiles ?? []].flat());
  return names.filter((name) => readers.has(name));
}

export function directoryOf({ unit, options }: Root): string {
  return path.resolve(unit?.described?.directory ?? options.directory);
}
