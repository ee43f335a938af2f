import path from "node:path";
import { affectedRoots, fetchModules, type Root, type RootSet, type RootsRun } from "@landform/stacks";
import type { CiJob } from "./ci-job.js";
import { hasNewJobInputs } from "./job-inputs.js";

type Affected = NonNullable<Awaited<ReturnType<typeof affectedRoots>>> & { readonly hasNewInputs: boolean };

/** Like `affectedRoots`, but also for changes to the pipeline, to built files, and to what only a downloaded module reads. */
export async function findAffected(
  { checkout, say }: CiJob,
  set: RootSet,
  since: string | undefined,
  also: readonly string[],
  run: RootsRun,
): Promise<Affected | undefined> {
  const hasNewInputs = since !== undefined && (await hasNewJobInputs(checkout, since));
  if (hasNewInputs) say("A file that can set the job's variables has changed, which can affect every root.");
  const start = hasNewInputs ? [...set.roots.keys()] : also;
  const affected = await affectedRoots(set, since, start, run);
  const { names = [], uninstalled = [], withBuiltFiles = [] } = affected ?? {};
  const built = withBuiltFiles.filter((name) => !names.includes(name));
  if (built.length > 0) say(`These read files that Git ignores, which may have changed too: ${built.join(", ")}`);
  const unclear = uninstalled.filter((name) => !names.includes(name) && !built.includes(name));
  if (unclear.length > 0)
    say(`Fetching the modules of ${unclear.length} roots, to see whether they read the changed files`);
  const more = [...built, ...(await readersAmong(unclear, set, since, { ...run, report() {} }))];
  const all = more.length === 0 ? affected : await affectedRoots(set, since, [...start, ...more], run);
  return all && { ...all, hasNewInputs, otherFiles: await committedAmong(all.otherFiles ?? [], checkout, since) };
}

/** Without the files that the job's other steps have left in the checkout. */
async function committedAmong(files: readonly string[], checkout: CiJob["checkout"], since: string | undefined) {
  if (files.length === 0) return [];
  const changed = new Set((await checkout.modifiedFiles(since)).map((file) => path.resolve(checkout.top, file)));
  return files.filter((file) => changed.has(path.resolve(checkout.directory, file)));
}

/** Those of the roots whose downloaded modules read a changed file, or cannot be fetched. */
async function readersAmong(names: readonly string[], set: RootSet, since: string | undefined, run: RootsRun) {
  if (names.length === 0) return [];
  await fetchModules(set, { names }, run);
  const found = await affectedRoots(set, since, [], run);
  const readers = new Set([found?.names ?? names, found?.uninstalled ?? [], found?.withBuiltFiles ?? []].flat());
  return names.filter((name) => readers.has(name));
}

export function directoryOf({ unit, options }: Root): string {
  return path.resolve(unit?.described?.directory ?? options.directory);
}
