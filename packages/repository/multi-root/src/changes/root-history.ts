import { realpath } from "node:fs/promises";
import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { definesRoot } from "@landform/repository/reads";
import {
  parseRootsFile,
  pathOf,
  type RootRemoval,
  type RootsFile,
  splitNameAndCommit,
} from "@landform/repository/roots";
import { withSlashes } from "@landform/system";
import { loadRoot } from "../link/load-root.js";
import type { Root, RootSet, RootsPast } from "../root.js";
import { type CommitCopy, copyOfCommit, linkCachedDataIntoCopy, linkOutsideState } from "./commit-copy.js";
import { type Git, type GitChanges, GitFailure, gitChanges, gitRunnerFor, rangeStartRevision } from "./git-changes.js";

/** A root, or the environments of a directory, as the last commit that had it describes them. */
export interface FormerRoots {
  readonly kind: "found";
  readonly commit: string;
  /** The roots file's directory in the copy of that commit. */
  readonly directory: string;
  readonly roots: readonly Root[];
}

/**
 * The result of a search in Git's history. "absent": no commit has the root. "unknown": the search failed, for
 * `reason`.
 */
export type Search = FormerRoots | { readonly kind: "absent" } | { readonly kind: "unknown"; readonly reason: string };

/** The files changed by one commit, or since one. */
export interface Change {
  /** The commit before the change. */
  readonly before: string;
  /** The top of the repository. */
  readonly top: string;
  /** The absolute paths of the changed files. */
  readonly files: ReadonlySet<string>;
}

/**
 * The most commits to check out in one search. An environment or a stack's unit can only be found by checking out its
 * commit.
 */
const mostCopies = 10;
/** Matches the files from which an edit can remove a root. */
const listsRoots = /(?:terragrunt\.stack\.hcl|\.tfdeploy\.(?:hcl|json))$/;
const stackFiles = ":(glob)**/terragrunt.stack.hcl";

/** Caches each run's `RootHistory`, so that its steps and rounds share their searches. */
const histories = new WeakMap<RootsPast, RootHistory>();

/** Searches Git's history for the roots that have been renamed or removed. */
export class RootHistory {
  readonly #directory: string;
  readonly #past: RootsPast;
  readonly #git: Git;
  readonly #opened = new Map<string, Promise<Search>>();
  readonly #found = new Map<string, Search>();
  readonly #rootDirectories = new Map<string, Promise<ReadonlySet<string>>>();
  readonly #changes = new Map<string, Promise<GitChanges>>();
  readonly #copies = new Map<string, Promise<CommitCopy>>();

  constructor(past: RootsPast) {
    this.#directory = past.naming.base;
    this.#past = past;
    this.#git = gitRunnerFor(this.#directory, past.env);
  }

  /** The history for a set of roots. Undefined if the set was not created by `openRoots`. */
  static of({ past }: Pick<RootSet, "past">): RootHistory | undefined {
    if (past === undefined) return undefined;
    const history = histories.get(past) ?? new RootHistory(past);
    histories.set(past, history);
    return history;
  }

  /** Find a root or directory by its name. With `mayFetch`, a shallow clone that lacks it is deepened. */
  async find(name: string, mayFetch: boolean): Promise<Search> {
    try {
      const fetches = mayFetch ? ["--deepen=50", "--unshallow"] : [];
      for (;;) {
        const found = this.#found.get(name) ?? (await this.#search(name));
        if (found.kind === "found") this.#found.set(name, found);
        if (found.kind !== "absent" || !(await this.#isShallow())) return found;
        const more = fetches.shift();
        const reason = 'This clone is shallow, and lacks the commit that had it. Run "git fetch --unshallow".';
        if (more === undefined || !(await this.#deepen(more))) return { kind: "unknown", reason };
      }
    } catch (error) {
      return failedSearch(error);
    }
  }

  /** The roots that `name` stands for in one commit. */
  at(commit: string, name: string): Promise<Search> {
    const key = `${commit} ${name}`;
    const opening = this.#opened.get(key) ?? this.#open(commit, name).catch(failedSearch);
    this.#opened.set(key, opening);
    return opening;
  }

  /** Deepen a shallow clone until it has `commit`. */
  async reach(commit: string): Promise<void> {
    for (const more of ["--deepen=50", "--unshallow"])
      if ((await this.#commitOf(commit)) === undefined && (await this.#isShallow())) await this.#deepen(more);
  }

  /** The `removed` blocks that the revision `since` already had. */
  async earlierRemovals(): Promise<readonly RootRemoval[]> {
    const start = await this.#startCommit();
    const removals = start ? (await this.#blocksAt(start)).removals : [];
    return removals.map((block) => ({ ...block, from: this.#past.naming.shown(block.from) }));
  }

  /** The parents of the latest few commits that may have removed a root, newest first. */
  async commitsBeforeRemovals(): Promise<readonly string[]> {
    const log = [
      "log",
      "--first-parent",
      "--min-parents=1",
      "-m",
      "-100",
      "--no-show-signature",
      "--format=%x00/%P",
      "--no-renames",
    ];
    await this.#fetchRecentTrees();
    const listed = await this.#tryGit([...log, "--name-status", "--relative", "-z", "HEAD", "--"]);
    const mayRemove = ([, status = "", file = ""]: RegExpMatchArray): boolean =>
      (status === "D" && definesRoot(file)) || file === rootsFileName || listsRoots.test(file);
    const parents = (listed?.split("\0/") ?? []).flatMap((entry) => {
      const [, parent] = /^([\da-f]+)/.exec(entry) ?? [];
      return parent && [...entry.matchAll(/[\0\n]([A-Z])\0([^\0]+)/g)].some(mayRemove) ? parent : [];
    });
    return listed === undefined ? [] : ["HEAD", ...parents.slice(0, 5)];
  }

  /** What differs between a revision and the working tree. Rejects with a `GitFailure`. */
  changesSince(revision: string): Promise<GitChanges> {
    const changes = this.#changes.get(revision) ?? gitChanges(this.#directory, revision, this.#past.env);
    this.#changes.set(revision, changes);
    return changes;
  }

  /** The changes since the revision `since`. Without one: the uncommitted changes and those of the latest commits, newest first. */
  async recentChanges(): Promise<readonly Change[]> {
    const { since } = this.#past;
    const start = since === undefined ? await this.#commitOf("HEAD") : await this.#startCommit();
    const changes = start && (await this.changesSince(since ?? "HEAD").catch(ignoreFailure));
    if (!start || !changes) return [];
    // Git's paths are real, whereas those of the roots may lead through a link.
    const asRootsSpellIt = (file: string): string => path.resolve(this.#directory, path.relative(changes.base, file));
    const top = asRootsSpellIt(changes.top);
    const filesIn = (list = ""): ReadonlySet<string> =>
      new Set(list.split(/[\0\n]/).flatMap((name) => (name ? path.resolve(top, name) : [])));
    const latest = { before: start, top, files: new Set(changes.files.map(asRootsSpellIt)) };
    if (since !== undefined) return [latest];
    const log = [
      "log",
      "--first-parent",
      "--min-parents=1",
      "-m",
      "-100",
      "--no-show-signature",
      "--format=%x00/%P%x00",
      "--name-only",
      "--no-renames",
      "--no-relative",
      "-z",
    ];
    await this.#fetchRecentTrees();
    const commits = ((await this.#tryGit([...log, "HEAD", "--"])) ?? "").split("\0/").flatMap((entry) => {
      const [, before, list] = /^([\da-f]+)[^\0]*\0(.*)$/s.exec(entry) ?? [];
      return before === undefined ? [] : { before, top, files: filesIn(list) };
    });
    return [latest, ...commits];
  }

  /** Whether a commit has the files of a root in the directory with this name. */
  async hadRoot(commit: string, name: string): Promise<boolean> {
    const listing = this.#rootDirectories.get(commit) ?? this.#listRootDirectories(commit);
    this.#rootDirectories.set(commit, listing);
    return (await listing).has(this.#past.naming.inFile(name));
  }

  /** The text of the roots file in a commit. Empty if it had none. */
  async rootsFileAt(commit: string): Promise<string> {
    return (await this.fileAt(commit, path.join(this.#directory, rootsFileName))) ?? "";
  }

  /** The text of the file at an absolute path in a commit. Undefined if it had none. */
  fileAt(commit: string, file: string): Promise<string | undefined> {
    return this.#tryGit(["cat-file", "blob", `${commit}:./${withSlashes(path.relative(this.#directory, file))}`]);
  }

  /** A clone without trees would otherwise make one request for each commit that `git log` compares. */
  #fetchRecentTrees(): Promise<void> {
    const log = ["log", "--first-parent", "-201", "--no-show-signature", "--format=%T", "HEAD", "--"];
    return this.#git.prefetch(async () => (await this.#tryGit(log))?.match(/\w+/g) ?? []);
  }

  async #blocksAt(commit: string): Promise<Pick<RootsFile, "renames" | "removals">> {
    const text = await this.rootsFileAt(commit);
    return parseRootsFile(Buffer.from(text), path.join(this.#directory, rootsFileName), new DiagnosticList());
  }

  async #listRootDirectories(commit: string): Promise<ReadonlySet<string>> {
    const files = (await this.#tryGit(["ls-tree", "-r", "--name-only", "-z", commit])) ?? "";
    return new Set(files.split("\0").filter(definesRoot).map(path.posix.dirname));
  }

  async #search(shown: string): Promise<Search> {
    const { commit: named } = splitNameAndCommit(shown);
    const exact = named && (await this.#commitOf(named));
    if (named !== undefined) return exact ? this.at(exact, shown) : { kind: "absent" };
    const name = this.#past.naming.inFile(shown);
    const directories = [...new Set([name, name.replace(/@[^/]*$/, "")])];
    const isOfStack = name.split("/").includes(".terragrunt-stack");
    const files = directories.map((each) => `:(glob)${each.replace(/[[\]?*\\]/g, "\\$&")}/*`);
    await this.#fetchRecentTrees();
    const last = await this.#lastCommitBeforeBlock(name);
    const log = ["log", "--first-parent", "-200", "--no-show-signature", "--format=%P"];
    const parents = last ? await this.#git([...log, last, "--", ...files, rootsFileName, stackFiles]) : "";
    const commits = [await this.#startCommit(), last, ...parents.split("\n").map((line) => line.split(" ")[0])];
    let copies = 0;
    for (const commit of new Set(commits)) {
      if (!commit || !(isOfStack || (await this.#hasRootFiles(commit, directories)))) continue;
      const found = await this.at(commit, shown);
      if (found.kind !== "absent" || ++copies === mostCopies) return found;
    }
    return { kind: "absent" };
  }

  /** The last commit without a `moved` or `removed` block for `name`, which is the latest that can have that root. */
  async #lastCommitBeforeBlock(name: string): Promise<string | undefined> {
    const head = (await this.#git(["rev-parse", "--verify", "HEAD"])).trim();
    const { renames, removals } = await this.#blocksAt(head);
    if (![...renames, ...removals].some(({ from }) => from === name)) return head;
    const pattern = `from *= *"(\\./)?${name.replace(/[.[(*+?{|^$\\]/g, "\\$&")}/?"`;
    const log = ["log", "--first-parent", "-m", "-1", "--no-show-signature", "--no-patch", "--format=%P"];
    await this.#git.prefetch(async () => {
      const versions = ["log", "--first-parent", "-m", "--format=", "--raw", "--no-abbrev", "--no-renames", head];
      return (await this.#git([...versions, "--", rootsFileName])).match(/\b(?!0+\b)[\da-f]{40,}\b/g) ?? [];
    });
    return /^[\da-f]+/.exec(await this.#git([...log, `-G${pattern}`, head, "--", rootsFileName]))?.[0];
  }

  async #hasRootFiles(commit: string, directories: readonly string[]): Promise<boolean> {
    const inside = directories.map((each) => `${each}/`);
    const listed = await this.#git(["--literal-pathspecs", "ls-tree", "--name-only", "-z", commit, "--", ...inside]);
    return listed.split("\0").some(definesRoot);
  }

  async #open(commit: string, wanted: string): Promise<Search> {
    const { name } = splitNameAndCommit(wanted);
    const base = await realpath(this.#directory);
    const copying = this.#copies.get(commit) ?? copyOfCommit(base, commit, this.#git);
    this.#copies.set(commit, copying);
    const copy = await copying;
    const { directory } = copy;
    const { value, diagnostics } = await this.#past.openCopy(directory, name);
    const error = diagnostics.find(({ severity }) => severity === "error");
    if (error !== undefined)
      return {
        kind: "unknown",
        reason: `Commit ${commit.slice(0, 10)} cannot be read: ${error.summary}. ${error.detail}`,
      };
    const here = path.join(base, this.#past.naming.inFile("."));
    const roots = Array.from(
      value.roots.values(),
      (root): Root => ({ ...root, options: { ...root.options, formerDirectory: path.join(here, pathOf(root)) } }),
    );
    for (const root of roots) {
      await linkCachedDataIntoCopy(root, here);
      const file = (await loadRoot(root, new Set(), "graph")).location?.file;
      if (file !== undefined) await linkOutsideState(file, copy);
    }
    const named =
      name === wanted ? roots : roots.filter((root) => root.name === name).map((root) => withRootName(root, wanted));
    return named.length === 0 ? { kind: "absent" } : { kind: "found", commit, directory, roots: named };
  }

  async #startCommit(): Promise<string | undefined> {
    const { since } = this.#past;
    const start = since && (await rangeStartRevision(this.#git, since).catch(ignoreFailure));
    return start && this.#commitOf(start);
  }

  async #commitOf(revision: string): Promise<string | undefined> {
    return (await this.#tryGit(["rev-parse", "--verify", "--end-of-options", `${revision}^{commit}`]))?.trim();
  }

  async #isShallow(): Promise<boolean> {
    return (await this.#tryGit(["rev-parse", "--is-shallow-repository"]))?.trim() === "true";
  }

  async #deepen(option: string): Promise<boolean> {
    if (this.#past.deepen) return this.#past.deepen(option);
    const head = await this.#git(["rev-parse", "HEAD"]);
    const fetch = ["fetch", "--quiet", "--no-tags", "--no-recurse-submodules", option, "origin"];
    return (await this.#tryGit([...fetch, head.trim()])) !== undefined || (await this.#tryGit(fetch)) !== undefined;
  }

  /** Run Git and return its output, or undefined if it fails. */
  #tryGit(args: readonly string[]): Promise<string | undefined> {
    return this.#git(args).catch(ignoreFailure);
  }
}

/** A copy of `root` with another name. It keeps its options, and therefore its state. */
export function withRootName(root: Root, name: string): Root {
  const { instance: _, ...settings } = root.settings;
  return { ...root, name, settings };
}

function ignoreFailure(error: unknown): undefined {
  if (!(error instanceof GitFailure)) throw error;
}

function failedSearch(error: unknown): Search {
  if (!(error instanceof GitFailure)) throw error;
  return { kind: "unknown", reason: `Git's history cannot be read: ${error.message.replace(/\.?$/, ".")}` };
}
