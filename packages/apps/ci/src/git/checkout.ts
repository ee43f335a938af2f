import { existsSync, lstatSync } from "node:fs";
import { realpath, rm } from "node:fs/promises";
import path from "node:path";
import type { ForgeSettings } from "@landform/forge";
import { withTemporaryDirectory } from "@landform/installer";
import {
  type FinishedProgram,
  mergeEnvironments,
  type ProcessEnvironment,
  prefetchGitObjects,
  writeInPlace,
} from "@landform/system";
import { pathAndParents } from "../file-index.js";
import { CiFailure, diagnosticOf } from "../job/ci-failure.js";
import { GitRemote } from "./git-remote.js";
import { git, stdoutOrFail } from "./run-git.js";

/** Matches the tracked files that a run may rewrite itself: lock files and local states. */
const workingFiles = /(?:^|\/)(?:\.terraform\.lock\.hcl|[^/]*\.tfstate[^/]*)$/;

/** The Git command that updates submodules after a merge. It skips those that were never checked out. */
const updateSubmodules = ["submodule", "--quiet", "update", "--checkout", "--recursive"];

const identity = ["-c", "user.name=landform", "-c", "user.email=landform@localhost"];

export interface LoggedCommit {
  readonly id: string;
  readonly parents: readonly string[];
  /** The files that the commit changed against its first parent, relative to the repository. */
  readonly files: readonly string[];
}

/** The Git working tree of a job. Its methods reject with a `CiFailure`. */
export class Checkout {
  /** The real path of the job's working directory. `top` is that of the repository. */
  readonly directory: string;
  readonly top: string;
  readonly head: string;
  readonly remote: GitRemote;
  readonly #env: ProcessEnvironment;

  private constructor(place: Pick<Checkout, "directory" | "top" | "head">, env: ProcessEnvironment, remote: GitRemote) {
    ({ directory: this.directory, top: this.top, head: this.head } = place);
    this.#env = env;
    this.remote = remote;
  }

  static async open(given: string, env: ProcessEnvironment, settings: ForgeSettings): Promise<Checkout> {
    const directory = await realpath(given);
    const output = stdoutOrFail(await git(directory, ["rev-parse", "HEAD", "--show-cdup"], env), "read the checkout");
    const [head = "", up = ""] = output.split("\n");
    const top = path.resolve(directory, up);
    return new Checkout({ directory, top, head }, env, new GitRemote(top, env, settings));
  }

  /** The parents of a commit. It reads the commit object, because `git log` hides parents in a shallow clone. */
  async parents(commit = this.head): Promise<readonly string[]> {
    const [header = ""] = stdoutOrFail(await this.#git(["cat-file", "commit", commit]), "read a commit").split("\n\n");
    return Array.from(header.matchAll(/^parent (\w+)$/gm), ([, id = ""]) => id);
  }

  /** The tracked files that differ from `commit`, from the top of the repository. */
  async modifiedFiles(commit = this.head): Promise<readonly string[]> {
    const listed = await this.#git(["diff", "--name-only", "--no-renames", "-z", "--end-of-options", commit, "--"]);
    return stdoutOrFail(listed, "list the modified files")
      .split("\0")
      .filter((name) => name !== "" && !workingFiles.test(name));
  }

  /** Fail if a sparse checkout omits files below the job's directory, because missing roots would look unchanged. */
  async checkNotSparse(): Promise<void> {
    const [absent] = await this.skippedFiles(this.directory);
    if (absent === undefined) return;
    const detail = `It lacks ${path.relative(this.directory, absent)}, so some roots could be missed. Check out everything below the job's directory.`;
    throw new CiFailure("Checkout is sparse", detail);
  }

  /** The absolute paths of the files below `directory` that a sparse checkout has left out. */
  async skippedFiles(directory: string): Promise<readonly string[]> {
    return (await this.#listFiles(directory, ["-t"], /^S /)).filter((file) => !existsSync(file));
  }

  /** The absolute paths of the submodules that are not checked out, at any depth. */
  async emptySubmodules(): Promise<readonly string[]> {
    return (await this.#submodules(this.top)).filter((directory) => !isRepository(directory));
  }

  /** The absolute paths of the files stored in Git LFS, including those in submodules. */
  lfsFiles(): Promise<readonly string[]> {
    return this.#trackedFiles(":(attr:filter=lfs)");
  }

  /** The absolute paths of the tracked files, without those that a filter such as git-crypt may have decrypted. */
  async unfilteredTrackedFiles(): Promise<readonly string[]> {
    return [...(await this.#trackedFiles(":(attr:!filter)")), ...(await this.lfsFiles())];
  }

  async #trackedFiles(pathspec: string): Promise<readonly string[]> {
    const tops = [this.top, ...(await this.#submodules(this.top)).filter(isRepository)];
    return (await Promise.all(tops.map((top) => this.#listFiles(top, ["--", pathspec])))).flat();
  }

  /** A diff of `paths` against `commit` with unlimited context, so that it contains both versions of each text file. */
  async fullContextDiff(commit: string, paths: readonly string[]): Promise<string> {
    const whole = ["diff", "--no-color", "--no-ext-diff", "--no-renames", "--unified=100000", "--end-of-options"];
    // Treat files over 2 MB as binary, which leaves their content out of the diff.
    const bounded = ["-c", "core.bigFileThreshold=2m", ...whole];
    return stdoutOrFail(await this.#git([...bounded, commit, "--", ...paths]), "compare files");
  }

  /** List HEAD and its first-parent ancestors, newest first, up to `count` commits. */
  async log(count: number): Promise<readonly LoggedCommit[]> {
    if (await this.#isShallow()) await this.remote.fetch([`--depth=${count + 1}`], [this.head]);
    const files = ["-m", "--root", "--name-only", "--no-renames", "--ignore-submodules=none", "-z"];
    const command = [
      "log",
      "--first-parent",
      `-${count}`,
      "--no-show-signature",
      "--format=%x00/%H %P",
      ...files,
      this.head,
      "--",
    ];
    // The format starts each commit with NUL and a slash, which cannot be the start of a file name.
    return stdoutOrFail(await this.#git(command), "read the history")
      .split("\0/")
      .slice(1)
      .map((entry) => {
        const [header = "", ...names] = entry.replace("\0\n", "\0").split("\0");
        const [id = "", ...parents] = header.trim().split(" ");
        return { id, parents, files: names.filter((name) => name !== "") };
      });
  }

  /** The text of a file in `commit`. Undefined if it has none. */
  async read(commit: string, file: string): Promise<string | undefined> {
    const { exitCode, stdout } = await this.#git(["cat-file", "blob", `${commit}:${file}`]);
    return exitCode === 0 ? stdout : undefined;
  }

  /** The diff between two commits without line numbers or context, so that it is the same after a rebase. */
  async changedLines(from: string, to: string): Promise<string> {
    const diff = [
      "diff-tree",
      "-r",
      "--patch",
      "--binary",
      "--unified=0",
      "--no-renames",
      "--end-of-options",
      from,
      to,
    ];
    return stdoutOrFail(await this.#git(diff), "compare files").replace(/^(?:@@|index) .*\n/gm, "");
  }

  /** The `changedLines` of the branch at `head` since it forked from `base`. Undefined if `head` cannot be fetched. */
  async changesOfBranch(base: string, head: string): Promise<string | undefined> {
    const start = await this.fetch(head)
      .then(() => this.#mergeBase(base, head))
      .catch((error): undefined => void diagnosticOf(error));
    return start && this.changedLines(start, head);
  }

  /** The files changed on the branch at `head` since it forked from HEAD. Undefined if `head` cannot be fetched. */
  async filesOfBranch(head: string): Promise<readonly string[] | undefined> {
    const start = await this.#mergeBase(head).catch((error): undefined => void diagnosticOf(error));
    if (start === undefined) return undefined;
    const listed = await this.#git([
      "diff",
      "--name-only",
      "--no-renames",
      "-z",
      "--end-of-options",
      start,
      head,
      "--",
    ]);
    return stdoutOrFail(listed, "compare files").split("\0").slice(0, -1);
  }

  /** Fetch `commit` if it is missing, without turning a full clone into a shallow one. */
  async fetch(commit: string): Promise<void> {
    if ((await this.#git(["cat-file", "-e", "--end-of-options", `${commit}^{commit}`])).exitCode === 0) return;
    await this.remote.fetch((await this.#isShallow()) ? ["--depth=1"] : [], [commit]);
  }

  /**
   * Run `work` with `commit` checked out in this directory, so that it sees the untracked files that the pipeline
   * prepared. Afterwards restore HEAD, and delete the untracked files that `work` added.
   */
  async whileCheckedOut<T>(commit: string, work: (checkout: Checkout) => Promise<T>): Promise<T> {
    const listed = await this.#git(["diff", "--name-only", "-z", "HEAD", "--", ":(exclude)*.terraform.lock.hcl"]);
    const modified = stdoutOrFail(listed, "list the modified files").split("\0").slice(0, -1);
    if (modified.length > 0) {
      const detail = `Another commit cannot be checked out, because these files are modified: ${modified.slice(0, 10).join(", ")}. Run this job in a new clone.`;
      throw new CiFailure("Checkout has uncommitted changes", detail);
    }
    await this.fetch(commit);
    const branch = (await this.#git(["symbolic-ref", "--quiet", "--short", "HEAD"])).stdout.trim();
    const prepared = new Set(await this.#untrackedFiles());
    // Run Git in the job's directory, so that Git does not delete that directory if it becomes empty.
    const switchTo = async (...args: readonly string[]): Promise<void> => {
      stdoutOrFail(await git(this.directory, ["checkout", "--quiet", ...args, "--"], this.#env), "switch commits");
      if (this.#hasSubmodules()) stdoutOrFail(await this.#git(updateSubmodules), "update the submodules");
    };
    try {
      await switchTo("--detach", commit);
      const place = { directory: this.directory, top: this.top, head: commit };
      return await work(new Checkout(place, this.#env, this.remote));
    } finally {
      await switchTo("--force", branch || this.head);
      for (const file of await this.#untrackedFiles())
        if (!prepared.has(file)) await rm(file, { recursive: true, force: true });
    }
  }

  /** The untracked files and directories, including ignored ones. */
  async #untrackedFiles(): Promise<readonly string[]> {
    const directories = await this.#listFiles(this.top, ["--others", "--directory"]);
    return [...directories, ...(await this.#listFiles(this.top, ["--others"]))];
  }

  /** Fetch more of the history of a shallow clone. `option` is `--deepen=N` or `--unshallow`. */
  deepen(option: string): Promise<void> {
    return this.remote.fetch([option], [this.head]);
  }

  /** Run `work` while the working tree holds the merge of HEAD and `base`. Nothing is committed. */
  async whileMerged<T>(base: string, work: () => Promise<T>): Promise<T> {
    if ((await this.#mergeBase(base)) === base) return work();
    const merged = await this.#git([...identity, "merge", "--no-commit", "--no-ff", "--end-of-options", base]);
    try {
      if (merged.exitCode === 0) {
        if (this.#hasSubmodules()) stdoutOrFail(await this.#git(updateSubmodules), "update the submodules");
        return await work();
      }
      const detail = `Its plan would not be that of the merged code. Update the branch. Git says: ${`${merged.stdout}\n${merged.stderr}`.trim()}`;
      throw new CiFailure("Pull request cannot be merged with its base branch", detail);
    } finally {
      await this.#git(["merge", "--abort"]);
      if (this.#hasSubmodules()) await this.#git(updateSubmodules);
    }
  }

  /**
   * Run `work` with the tracked files switched to `commit`. Untracked files, modified files and submodules are not
   * touched.
   */
  async whileFilesAt<T>(commit: string, work: () => Promise<T>): Promise<T> {
    const tree = stdoutOrFail(await this.#git(["write-tree"]), "read the index").trim();
    const diff = ["diff", "--name-only", "--no-renames", "--ignore-submodules", "-z"];
    const list = async (...args: readonly string[]): Promise<readonly string[]> =>
      stdoutOrFail(await this.#git([...diff, ...args, "--"]), "compare files")
        .split("\0")
        .slice(0, -1);
    const obstructed = (await list("--diff-filter=D", commit, tree)).filter((name) => !isPathFree(this.top, name));
    const skipped = (await this.skippedFiles(this.top)).map((file) =>
      path.relative(this.top, file).replaceAll(path.sep, "/"),
    );
    const kept = new Set([...(await list()), ...obstructed, ...skipped]);
    const files = (await list(commit, tree)).filter((name) => !kept.has(name));
    if (files.length === 0) return work();
    await this.#prefetchFiles(commit, new Set(files));
    return withTemporaryDirectory(async (directory) => {
      const paths = path.join(directory, "paths");
      await writeInPlace(paths, files.map((name) => `:(top,literal)${name}\0`).join(""));
      const named = [`--pathspec-from-file=${paths}`, "--pathspec-file-nul"];
      const command = ["restore", "--staged", "--worktree", "--ignore-skip-worktree-bits", ...named];
      // Run Git in the job's directory, so that Git does not delete that directory if it becomes empty.
      const restore = async (source: string, env: ProcessEnvironment) =>
        stdoutOrFail(await git(this.directory, [...command, `--source=${source}`], env), "switch files");
      try {
        await restore(commit, mergeEnvironments(this.#env, { GIT_LFS_SKIP_SMUDGE: "1" }));
        return await work();
      } finally {
        await restore(tree, this.#env);
      }
    });
  }

  /** Write the files of `commit` into a new directory below `target`, and return that directory. */
  async export(commit: string, target: string): Promise<string> {
    const env = mergeEnvironments(this.#env, { GIT_LFS_SKIP_SMUDGE: "1" });
    const run = (args: readonly string[]) => git(this.top, args, env, { indexFile: path.join(target, "index") });
    const top = path.join(target, "tree");
    stdoutOrFail(await run(["read-tree", "--no-sparse-checkout", "--end-of-options", commit]), "read a commit");
    await this.#prefetchFiles(commit);
    // Use an empty work tree, so that the pull request's `.gitattributes` cannot affect the exported files.
    const place = [`--work-tree=${target}`, "checkout-index", "--all", "--force", `--prefix=${top}/`];
    stdoutOrFail(await run(place), "export a commit");
    return top;
  }

  /** The Git mode of each committed regular file that is unmodified, by its path in the repository. */
  async committedFiles(): Promise<ReadonlyMap<string, string>> {
    const listed = stdoutOrFail(await this.#git(["ls-tree", "-r", "-z", this.head]), "read a commit");
    const entries = listed.matchAll(/(?:^|\0)(100\d+) [^\t]+\t([^\0]+)/g);
    const modes = new Map(Array.from(entries, ([, mode = "", name = ""]) => [name, mode]));
    for (const name of await this.modifiedFiles()) modes.delete(name);
    return modes;
  }

  /**
   * Create a commit on top of HEAD that replaces the content of `files`, without changing the working tree or any
   * branch.
   */
  async commitFiles(files: ReadonlyMap<string, Uint8Array>, message: (tree: string) => string): Promise<string> {
    const modes = await this.committedFiles();
    return withTemporaryDirectory(async (directory) => {
      const indexFile = path.join(directory, "index");
      const run = async (args: readonly string[], input?: Uint8Array): Promise<string> =>
        stdoutOrFail(await git(this.top, args, this.#env, { indexFile, input }), "make a commit").trim();
      await run(["read-tree", "--no-sparse-checkout", this.head]);
      for (const [name, content] of files) {
        const blob = await run(["hash-object", "-w", "--stdin", `--path=${name}`], content);
        await run(["update-index", "--cacheinfo", `${modes.get(name)},${blob},${name}`]);
      }
      const tree = await run(["write-tree"]);
      return run([...(await this.#commitCommand()), "-p", this.head, "-m", message(tree), tree]);
    });
  }

  /**
   * The `git commit-tree` command, with `-S` if `commit.gpgSign` is set. A signed commit keeps the configured identity,
   * because forges verify a signature only if the committer owns the key.
   */
  async #commitCommand(): Promise<readonly string[]> {
    const setting = async (...args: string[]) => (await this.#git(["config", ...args])).stdout.trim();
    if ((await setting("--type=bool", "commit.gpgSign")) !== "true") return [...identity, "commit-tree"];
    const hasIdentity =
      (await this.#git(["-c", "user.useConfigOnly=true", "var", "GIT_COMMITTER_IDENT"])).exitCode === 0;
    return [...(hasIdentity ? [] : identity), "commit-tree", "-S"];
  }

  async describe(commit: string): Promise<{ readonly tree: string; readonly message: string }> {
    await this.fetch(commit);
    const text = stdoutOrFail(await this.#git(["cat-file", "commit", commit]), "read a commit");
    return { tree: /^tree (\w+)/.exec(text)?.[1] ?? "", message: text.slice(text.indexOf("\n\n") + 2) };
  }

  /**
   * The raw diff of a commit, with the blob hashes before and after. Two commits with the same edits give the same
   * text.
   */
  async rawDiffOf(commit: string): Promise<string> {
    const [parent = commit] = await this.parents(commit);
    await this.fetch(parent);
    return stdoutOrFail(await this.#git(["diff-tree", "-r", "--end-of-options", parent, commit]), "compare files");
  }

  /** Whether `commit` contains the absolute path `file`, or a link or submodule that leads to it. */
  async has(commit: string, file: string): Promise<boolean> {
    if (file === this.top) return true;
    const steps = path.relative(this.top, file).split(path.sep);
    const names = steps.map((_, index) => steps.slice(0, index + 1).join("/"));
    const listed = await this.#git(["--literal-pathspecs", "ls-tree", "-z", "--end-of-options", commit, ...names]);
    return Array.from(stdoutOrFail(listed, "read a commit").matchAll(/(\d+) [^\t]+\t([^\0]+)\0/g)).some(
      ([, mode = "", name = ""]) => name === names.at(-1) || (names.includes(name) && /^1[26]0000$/.test(mode)),
    );
  }

  async #mergeBase(base: string, head = this.head): Promise<string> {
    await this.fetch(base);
    for (const more of ["--deepen=50", "--unshallow", undefined]) {
      const found = await this.#git(["merge-base", "--end-of-options", head, base]);
      if (found.exitCode === 0) return found.stdout.trim();
      if (more === undefined || !(await this.#isShallow())) break;
      await this.remote.fetch([more], [base, head]);
    }
    throw new CiFailure("Pull request has no merge base", "It shares no history with its base branch. Rebase it.");
  }

  /** In a partial clone, fetch the files of `commit`, or only those with these `names`, in one request. */
  #prefetchFiles(commit: string, names?: ReadonlySet<string>): Promise<void> {
    const listIds = async (): Promise<readonly string[]> => {
      const { stdout } = await this.#git(["ls-tree", "-r", "-z", "--end-of-options", commit]);
      const blobs = [...stdout.matchAll(/\d+ blob (\w+)\t([^\0]+)\0/g)];
      return blobs.flatMap(([, id = "", name = ""]) => (names === undefined || names.has(name) ? id : []));
    };
    return prefetchGitObjects(listIds, { directory: this.top, env: this.#env });
  }

  /** Run `git ls-files`, and return the absolute paths from the output lines that start with `prefix`. */
  async #listFiles(directory: string, options: readonly string[], prefix = /^/): Promise<readonly string[]> {
    return stdoutOrFail(await git(directory, ["ls-files", "-z", ...options], this.#env), "list the files")
      .split("\0")
      .flatMap((entry) => (entry !== "" && prefix.test(entry) ? path.join(directory, entry.replace(prefix, "")) : []));
  }

  async #submodules(top: string): Promise<readonly string[]> {
    const own = this.#hasSubmodules(top) ? await this.#listFiles(top, ["--stage"], /^160000 [^\t]+\t/) : [];
    return [...own, ...(await Promise.all(own.filter(isRepository).map((each) => this.#submodules(each)))).flat()];
  }

  #hasSubmodules(top = this.top): boolean {
    return existsSync(path.join(top, ".gitmodules"));
  }

  async #isShallow(): Promise<boolean> {
    return (await this.#git(["rev-parse", "--is-shallow-repository"])).stdout.trim() === "true";
  }

  #git(args: readonly string[]): Promise<FinishedProgram> {
    return git(this.top, args, this.#env);
  }
}

/** Whether a file could be created at `name` without overwriting an existing file or link. */
function isPathFree(top: string, name: string): boolean {
  for (const step of pathAndParents(name).toReversed().slice(1)) {
    const found = lstatSync(path.join(top, step), { throwIfNoEntry: false });
    if (!found?.isDirectory()) return found === undefined;
  }
  return false;
}

function isRepository(directory: string): boolean {
  return existsSync(path.join(directory, ".git"));
}
