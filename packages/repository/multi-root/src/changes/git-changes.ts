import { realpath } from "node:fs/promises";
import path from "node:path";
import { type ProcessEnvironment, runGit } from "@landform/system";

/** What differs between a revision and the working tree. Paths are absolute and real. */
export interface GitChanges {
  /** The directory for which the changes were requested. */
  readonly base: string;
  /** The top directory of the Git repository. */
  readonly top: string;
  /**
   * The changed files, including uncommitted and untracked ones. A submodule or a link to a directory counts as one
   * file.
   */
  readonly files: readonly string[];
  readonly deleted: readonly string[];
  /** The files among `files` that Git does not track. */
  readonly untracked: readonly string[];
  /**
   * The files and directories that Git ignores, without states, caches and installed packages. Git cannot tell whether
   * they have changed.
   */
  readonly listIgnored: () => Promise<readonly string[]>;
  /** The text of a file in `base` at each end of the revision or range. Empty where the file did not exist. */
  readonly textsOf: (name: string) => Promise<readonly string[]>;
  /**
   * Write the revision's files below `base` that match `patterns` into the empty `directory`. Returns the copy of
   * `base`.
   */
  readonly checkOut: (patterns: readonly string[], directory: string) => Promise<string>;
}

/** Thrown when a Git command fails. The message says why. */
export class GitFailure extends Error {}

/** Matches the files that a run writes itself, such as states and caches, in case Git does not ignore them. */
const workingFiles = /(?:^|\/)(?:\.terraform\/|\.terragrunt-(?:cache|stack)\/|[^/]*\.tfstate[^/]*(?:\/|$))/;
const installedFiles = /(?:^|\/)(?:node_modules\/|\.terraform\.lock\.hcl$)/;

export type Git = (args: readonly string[], options?: { env?: ProcessEnvironment; input?: string }) => Promise<string>;

/** List the changes since `revision`, which may also be a range `A...B` or `A..B`. Rejects with a `GitFailure`. */
export async function gitChanges(directory: string, revision: string, env: ProcessEnvironment): Promise<GitChanges> {
  const base = await realpath(directory);
  const git = gitRunnerFor(base, env);
  const top = path.resolve(base, (await git(["rev-parse", "--show-cdup"])).trim());
  const { to } = rangeEndsOf(revision);
  const start = await rangeStartRevision(git, revision);
  const [untracked, ...differences] = await Promise.all([
    git(["ls-files", "--others", "--exclude-standard", "--full-name", "-z", "--", ":/"]),
    listDifferences(git, [start]),
    ...(to === "" ? [] : [listDifferences(git, [start, to])]),
  ]);
  const tracked = differences.flat();
  const added = untracked.split("\0").filter((name) => name !== "" && !workingFiles.test(name));
  return {
    base,
    top,
    files: [...new Set([...tracked.map(({ name }) => name), ...added].map((name) => path.resolve(top, name)))],
    deleted: tracked.flatMap(({ status, name }) => (status === "D" ? path.resolve(top, name) : [])),
    untracked: added.map((name) => path.resolve(top, name)),
    async listIgnored() {
      const options = ["--others", "--ignored", "--exclude-standard", "--directory", "--full-name", "-z"];
      return (await git(["ls-files", ...options, "--", ":/"]))
        .split("\0")
        .filter((name) => name !== "" && !workingFiles.test(name) && !installedFiles.test(name))
        .map((name) => path.resolve(top, name));
    },
    textsOf: (name) =>
      Promise.all([start, ...(to === "" ? [] : [to])].map((each) => fileTextAtRevision(git, each, name))),
    async checkOut(patterns, target) {
      // Use a temporary index, so that the repository's own index is not changed.
      const own = { GIT_INDEX_FILE: path.join(target, "index"), GIT_LFS_SKIP_SMUDGE: "1" };
      await git(["read-tree", "--no-sparse-checkout", "--end-of-options", start], { env: own });
      const input = await git(["ls-files", "-z", "--", ...patterns], { env: own });
      await git(["checkout-index", "--force", `--prefix=${target}/tree/`, "-z", "--stdin"], { env: own, input });
      return path.join(target, "tree", path.relative(top, base));
    },
  };
}

/** A function that runs Git in `directory`, and rejects with a `GitFailure`. */
export function gitRunnerFor(directory: string, env: ProcessEnvironment): Git {
  return async (args, options) => {
    const result = await runGit(args, { directory, input: options?.input, env: { ...env, ...options?.env } });
    if (result.kind === "notStarted") throw new GitFailure("git could not be started.");
    if (result.exitCode !== 0)
      throw new GitFailure(result.stderr.trim() || "The revisions have no common ancestor here.");
    return result.stdout;
  };
}

/** The revision at which a range starts. */
export async function rangeStartRevision(git: Git, revision: string): Promise<string> {
  const { from, dots, to } = rangeEndsOf(revision);
  return dots === "..." ? (await git(["merge-base", "--end-of-options", from, to || "HEAD"])).trim() : from;
}

function rangeEndsOf(revision: string) {
  const [, from = revision, dots, to = ""] = /^(.*?)(\.\.\.?)(.*)$/.exec(revision) ?? [];
  return { from: from || "HEAD", dots, to };
}

async function fileTextAtRevision(git: Git, revision: string, name: string): Promise<string> {
  const [, , blob] = (await git(["ls-tree", "--end-of-options", revision, name])).split(/\s/);
  return blob === undefined ? "" : git(["cat-file", "blob", blob]);
}

async function listDifferences(git: Git, revisions: readonly string[]) {
  const options = ["--name-status", "--no-renames", "--no-relative", "--ignore-submodules=none", "-z"];
  const listed = await git(["diff", ...options, "--end-of-options", ...revisions, "--"]);
  return Array.from(listed.matchAll(/([^\0]+)\0([^\0]+)\0/g), ([, status = "", name = ""]) => ({ status, name }));
}
