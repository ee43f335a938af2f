import path from "node:path";
import { affectedRoots, initRoots, type Root, type RootSet, type RootsRun } from "@landform/stacks";
import { CiFailure } from "./ci-failure.js";
import type { CiJob } from "./ci-job.js";

const pipelineFiles = [".github/workflows", ".gitea/workflows", ".forgejo/workflows", ".gitlab-ci.yml", ".gitlab"];
/** What gives the roots of a job other values. */
const jobInput = /\bTF_(?:VAR_|WORKSPACE|CLI_ARGS)|\bTG_[A-Z]|\s["']?--?var(?:-file)?[= ]/;

/** Like `affectedRoots`, but also for changes to the pipeline, and to files that only a downloaded module reads. */
export async function findAffected(
  { checkout, say }: CiJob,
  set: RootSet,
  since: string | undefined,
  also: readonly string[],
  run: RootsRun,
): ReturnType<typeof affectedRoots> {
  const hasNewInputs = since !== undefined && (await checkout.hasChangeIn(since, pipelineFiles, jobInput));
  if (hasNewInputs) say("A pipeline that sets variables has changed, which can affect every root.");
  const start = hasNewInputs ? [...set.roots.keys()] : also;
  const affected = await affectedRoots(set, since, start, run);
  const { names = [], uninstalled = [] } = affected ?? {};
  const unclear = uninstalled.filter((name) => !names.includes(name));
  if (unclear.length === 0) return affected;
  say(`Fetching the modules of ${unclear.length} roots, to see whether they read the changed files`);
  const quiet = { ...run, report() {} };
  await initRoots(set, { names: unclear }, { onlyIfNeeded: true }, quiet);
  const { names: readers = [], uninstalled: failed = [] } = (await affectedRoots(set, since, [], quiet)) ?? {};
  const more = unclear.filter((name) => readers.includes(name) || failed.includes(name));
  return more.length === 0 ? affected : affectedRoots(set, since, [...start, ...more], run);
}

export function directoryOf({ unit, options }: Root): string {
  return path.resolve(unit?.described?.directory ?? options.directory);
}

/** An empty directory is a valid module, and its plan would destroy all that the real one has. */
export async function checkSubmodules({ checkout }: CiJob, roots: readonly Root[]): Promise<void> {
  const used = new Set(roots.flatMap(({ modules }) => modules));
  const empty = (await checkout.emptySubmodules()).find((submodule) =>
    [...used].some((module) => (module + path.sep).startsWith(submodule + path.sep)),
  );
  if (empty === undefined) return;
  const detail = `A root calls a module in ${path.relative(checkout.top, empty)}, which is empty. Run git submodule update --init --recursive first.`;
  throw new CiFailure("Submodule is not checked out", detail);
}
