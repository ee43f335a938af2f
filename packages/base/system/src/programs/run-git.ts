import path from "node:path";
import { mergeEnvironments, type ProcessEnvironment } from "../environment.js";
import { findGitTop } from "../files/find-git-top.js";
import { isWithin } from "../is-within.js";
import { type FinishedProgram, type RunOptions, runProgram } from "./run-program.js";
import type { NotStarted } from "./start-failure.js";

export interface GitOptions extends RunOptions {
  /** An index file to use in place of the repository's own, which then stays unchanged. */
  readonly indexFile?: string | undefined;
}

/** Git gives these to its hooks. They describe one repository, as seen from the directory where the hook starts. */
const repositoryVariables = [
  "GIT_DIR",
  "GIT_WORK_TREE",
  "GIT_IMPLICIT_WORK_TREE",
  "GIT_COMMON_DIR",
  "GIT_INDEX_FILE",
  "GIT_PREFIX",
  "GIT_OBJECT_DIRECTORY",
  "GIT_ALTERNATE_OBJECT_DIRECTORIES",
  "GIT_QUARANTINE_PATH",
  "GIT_GRAFT_FILE",
  "GIT_SHALLOW_FILE",
  "GIT_NAMESPACE",
];

/** A hook also inherits these from options such as `git --literal-pathspecs commit`, which editors use. */
const pathspecVariables = ["LITERAL", "GLOB", "NOGLOB", "ICASE"].map((kind) => `GIT_${kind}_PATHSPECS`);

/**
 * Run Git in the checkout that contains `options.directory`, even from within a hook. It starts none of the
 * repository's hooks, and never asks for a password.
 */
export function runGit(args: readonly string[], given: GitOptions): Promise<FinishedProgram | NotStarted> {
  const { indexFile, ...options } = given;
  const inherited = isFoundByDirectory(options)
    ? withoutGitRepository(options.env)
    : without(options.env, pathspecVariables);
  const env = mergeEnvironments(inherited, {
    GIT_TERMINAL_PROMPT: "0",
    ...(indexFile && { GIT_INDEX_FILE: indexFile }),
  });
  return runProgram("git", ["-c", "core.hooksPath=/dev/null", ...args], { ...options, env });
}

/** `env` without the variables that tie Git to one repository. Settings and credentials remain. */
export function withoutGitRepository(env: ProcessEnvironment): ProcessEnvironment {
  return without(env, [...repositoryVariables, ...pathspecVariables]);
}

/**
 * In a partial clone, fetch the missing ones of these objects in one request. Most Git commands would make a request
 * for each. A failure is left to the command that needs the objects.
 */
export async function prefetchGitObjects(
  listIds: () => Promise<readonly string[]> | readonly string[],
  options: Pick<GitOptions, "directory" | "env">,
): Promise<void> {
  const promisors = await runGit(["config", "--get-regexp", partialCloneSettings], options);
  if (promisors.kind === "notStarted" || promisors.exitCode !== 0) return;
  const input = [...new Set(await listIds())].map((id) => `${id}\n`).join("");
  // This command fetches all that it lacks at once, from whichever remote has promised it. The pack is not needed.
  const pack = ["pack-objects", "--quiet", "--stdout", "--window=0", "--compression=0"];
  await runGit(pack, { ...options, input, onOutput() {} });
}

const partialCloneSettings = String.raw`^(remote\..*\.promisor|extensions\.partialclone)$`;

/** False for a work tree without a `.git`, whose repository only the variables can name. */
function isFoundByDirectory({ directory = ".", env }: RunOptions): boolean {
  const top = findGitTop(directory);
  if (top === undefined) return false;
  const { GIT_DIR, GIT_WORK_TREE: workTree = "" } = env;
  const isInNamedTree = !!GIT_DIR && path.isAbsolute(workTree) && isWithin(path.resolve(directory), workTree);
  return !isInNamedTree || isWithin(top, workTree);
}

function without(env: ProcessEnvironment, names: readonly string[]): ProcessEnvironment {
  return mergeEnvironments(env, Object.fromEntries(names.map((name) => [name, undefined])));
}
