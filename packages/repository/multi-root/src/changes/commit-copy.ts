import { existsSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { copyFile, link, symlink } from "node:fs/promises";
import path from "node:path";
import { codeOf, fileProblem } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { definesRoot } from "@landform/repository/reads";
import { pathOf } from "@landform/repository/roots";
import { argumentsRecordBeside } from "@landform/repository/states";
import { comparablePath, isWithin, linkDirectory, writeInPlace } from "@landform/system";
import type { Root } from "../root.js";
import { exportFiles, type Git, GitFailure } from "./git-changes.js";

const caches = /^\.(?:git|terraform|terragrunt-cache|terragrunt-stack)$/;
const stateFiles = /\.tfstate[^/]*(?:\/|$)/;

/** The files of an earlier commit. All paths are absolute. */
export interface CommitCopy {
  /** The path in the copy that corresponds to the set's directory. */
  readonly directory: string;
  /** The top of the copy, which corresponds to `original`, a directory above the repository. */
  readonly home: string;
  readonly original: string;
}

/**
 * Export `commit` below the `.terraform` directory of `base`, unless it is already there. Untracked files, such as
 * local states, are linked from the working tree, so that old roots reach their states. Rejects with a `GitFailure`.
 */
export async function copyOfCommit(base: string, commit: string, git: Git): Promise<CommitCopy> {
  const top = path.resolve(base, (await git(["rev-parse", "--show-cdup"])).trim());
  const home = path.join(base, ".terraform", "former-roots", commit.slice(0, 12));
  // Also mirror the directories above the repository: state keys often use its name, and local states may lie outside
  // it.
  const original = path.resolve(top, "../../..");
  const copy = path.join(home, path.relative(original, top));
  try {
    if (!existsSync(copy)) await exportCommit(commit, home, copy, git);
    const list = async (...options: readonly string[]) =>
      (await git(["ls-files", "--full-name", "-z", ...options, "--", ":/"])).split("\0").slice(0, -1);
    const kept = (await list("--stage")).flatMap((entry) =>
      isSubmodule(entry) || stateFiles.test(entry) ? entry.slice(entry.indexOf("\t") + 1) : [],
    );
    for (const name of [...(await list("--others", "--directory")), ...kept])
      if (!name.split("/").some((step) => caches.test(step)))
        await linkUntrackedFiles(path.resolve(top, name), path.resolve(copy, name));
  } catch (error) {
    throw asGitFailure(error, home);
  }
  return { directory: path.join(copy, path.relative(top, base)), home, original };
}

/** Link a local state outside the repository into the copy, so that a relative path to it still works. */
export async function linkOutsideState(file: string, { home, original }: CommitCopy): Promise<void> {
  if (existsSync(file) || !isWithin(file, comparablePath(home))) return;
  const steps = path.relative(comparablePath(home), file).split(path.sep);
  const missing = steps
    .map((_, index) => path.join(...steps.slice(0, index + 1)))
    .find((each) => !existsSync(path.join(home, each)));
  if (missing === undefined || !existsSync(path.join(original, ...steps))) return;
  await linkUntrackedFiles(path.join(original, missing), path.join(home, missing)).catch((error) => {
    throw asGitFailure(error, home);
  });
}

/** Export a commit atomically, so that an interrupted or concurrent command never sees a partial copy. */
async function exportCommit(commit: string, home: string, copy: string, git: Git): Promise<void> {
  mkdirSync(path.dirname(copy), { recursive: true });
  await writeInPlace(path.join(home, "..", ".gitignore"), "*\n");
  const staging = mkdtempSync(path.join(home, "staging-"));
  try {
    // Leave out committed state files, which are outdated in an old commit.
    await exportFiles(git, commit, staging, { patterns: [":/"], excluded: stateFiles });
    // Create an empty `.git`, so that `get_repo_root()` finds the top of the copy.
    mkdirSync(path.join(staging, "tree", ".git"), { recursive: true });
    renameSync(path.join(staging, "tree"), copy);
  } catch (error) {
    if (!existsSync(copy)) throw error;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

function isSubmodule(indexEntry: string): boolean {
  return indexEntry.startsWith("160000 ");
}

/** Link an untracked file or directory of the working tree into the copy, unless it is configuration. */
async function linkUntrackedFiles(original: string, place: string): Promise<void> {
  const name = path.basename(original);
  const found = statSync(original, { throwIfNoEntry: false });
  if (found === undefined || caches.test(name) || definesRoot(name) || name === rootsFileName) return;
  const present = lstatSync(place, { throwIfNoEntry: false });
  if (present?.isDirectory() && found.isDirectory())
    for (const entry of readdirSync(original))
      await linkUntrackedFiles(path.join(original, entry), path.join(place, entry));
  if (present !== undefined) return;
  mkdirSync(path.dirname(place), { recursive: true });
  // On Windows, only links to directories can be symbolic without a privilege.
  const linking = found.isDirectory()
    ? linkDirectory(original, place)
    : symlink(original, place).catch(() => link(original, place));
  await linking.catch((error) => {
    if (codeOf(error) !== "EEXIST") throw error;
  });
}

/**
 * Give a root in a commit's copy the cached data from its old directory: its `init` backend arguments, and a unit's
 * local state. Rejects with a `GitFailure`.
 */
export async function linkCachedDataIntoCopy(root: Root, base: string): Promise<void> {
  const original = path.join(base, pathOf(root));
  const unit = root.unit?.described;
  const entriesOf = (directory: string): readonly string[] =>
    existsSync(directory) && statSync(directory).isDirectory()
      ? readdirSync(directory).map((name) => path.join(directory, name))
      : [];
  try {
    if (unit === undefined) return await copyBackendRecord(original, root);
    const { copyDirectory, workingDirectory } = unit.source;
    const cached = entriesOf(path.join(original, ".terragrunt-cache"))
      .flatMap(entriesOf)
      .map((each) => path.join(each, path.relative(copyDirectory, workingDirectory)));
    const places = [[original, unit.directory] as const, ...cached.map((each) => [each, workingDirectory] as const)];
    for (const [from, to] of places)
      for (const file of entriesOf(from).filter((each) => stateFiles.test(path.basename(each))))
        await linkUntrackedFiles(file, path.join(to, path.basename(file)));
  } catch (error) {
    throw asGitFailure(error, root.options.directory);
  }
}

async function copyBackendRecord(original: string, { options, backendConfig = [] }: Root): Promise<void> {
  const record = path.join(options.env?.TF_DATA_DIR || ".terraform", "terraform.tfstate");
  const from = path.join(original, record);
  const to = path.join(options.directory, record);
  // If today's roots file has set the backend's arguments, they are not those of the earlier commit, so copy nothing.
  if (existsSync(argumentsRecordBeside(from))) return;
  if (backendConfig.length > 0 || !existsSync(from) || existsSync(to)) return;
  mkdirSync(path.dirname(to), { recursive: true });
  await copyFile(from, to);
}

function asGitFailure(error: unknown, directory: string): unknown {
  if (codeOf(error) === undefined) return error;
  return new GitFailure(`The files of an earlier commit cannot be put into ${directory}: ${fileProblem(error)}.`);
}
