import { realpath } from "node:fs/promises";
import path from "node:path";
import {
  type GitOptions,
  isInnerWorktree,
  type ProcessEnvironment,
  prefetchGitObjects,
  runGit,
} from "@landform/system";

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

/** Runs Git in one directory and returns its output. Rejects with a `GitFailure`. */
export interface Git {
  (args: readonly string[], options?: Pick<GitOptions, "indexFile" | "input">): Promise<string>;
  /** In a partial clone, fetches these objects in one request. */
  readonly prefetch: (listIds: Parameters<typeof prefetchGitObjects>[0]) => Promise<void>;
}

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
  const files = new Set([...tracked.map(({ name }) => name), ...added].map((name) => path.resolve(top, name)));
  return {
    base,
    top,
    files: [...files].filter((file) => !isInnerWorktree(file)),
    deleted: tracked.flatMap(({ status, name }) => (status === "D" ? path.resolve(top, name) : [])),
    untracked: added.map((name) => path.resolve(top, name)),
    async listIgnored() {
      const options = ["--others", "--ignored", "--exclude-standard", "--directory", "--full-name", "-z"];
      return (await git(["ls-files", ...options, "--", ":/"]))
        .split("\0")
        .filter((name) => name !== "" && !workingFiles.test(name) && !installedFiles.test(name))
        .map((name) => path.resolve(top, name))
        .filter((file) => !isInnerWorktree(file));
    },
    textsOf: (name) =>
      Promise.all([start, ...(to === "" ? [] : [to])].map((each) => fileTextAtRevision(git, each, name))),
    async checkOut(patterns, target) {
      await exportFiles(git, start, target, { patterns });
      return path.join(target, "tree", path.relative(top, base));
    },
  };
}

export function gitRunnerFor(directory: string, env: ProcessEnvironment): Git {
  const place = { directory, env: { ...env, GIT_LFS_SKIP_SMUDGE: "1" } };
  const run = async (...[args, options]: Parameters<Git>): Promise<string> => {
    const result = await runGit(args, { ...place, ...options });
    if (result.kind === "notStarted") throw new GitFailure("git could not be started.");
    if (result.exitCode !== 0)
      throw new GitFailure(result.stderr.trim() || "The revisions have no common ancestor here.");
    return result.stdout;
  };
  const prefetch: Git["prefetch"] = (listIds) => prefetchGitObjects(listIds, place);
  return Object.assign(run, { prefetch });
}

/** Write the files of `revision` that match `patterns` into `target/tree`, without submodules and `excluded` paths. */
export async function exportFiles(
  git: Git,
  revision: string,
  target: string,
  { patterns, excluded }: { readonly patterns: readonly string[]; readonly excluded?: RegExp },
): Promise<void> {
  const indexFile = path.join(target, "index");
  await git(["read-tree", "--no-sparse-checkout", "--end-of-options", revision], { indexFile });
  // Git reads the attributes of each file that it writes, so they belong in the same fetch.
  const wanted = [...patterns, ":(top,glob)**/.gitattributes"];
  const listed = await git(["ls-files", "--stage", "-z", "--", ...wanted], { indexFile });
  const files = [...listed.matchAll(/(\d+) (\w+) \d\t([^\0]+)\0/g)].flatMap(([, mode, id = "", name = ""]) =>
    mode === "160000" || excluded?.test(name) ? [] : { id, name },
  );
  await git.prefetch(() => files.map(({ id }) => id));
  const input = files.map(({ name }) => `${name}\0`).join("");
  await git(["checkout-index", "--force", `--prefix=${target}/tree/`, "-z", "--stdin"], { indexFile, input });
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
