import { realpath } from "node:fs/promises";
import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import { parseRootsFile, type RootRemoval, rootsFileName } from "@landform/repository";
import { loadRoot } from "../link/load-root.js";
import type { Root, RootSet, RootsPast } from "../root.js";
import { type CommitCopy, copyOfCommit, linkOutsideState, linkOwnStates } from "./commit-copy.js";
import { type Git, GitFailure, gitIn, startOf } from "./git-changes.js";
import { definesRoot } from "./removed-roots.js";

/** A root, or the instances of a directory, as the last commit that had it describes them. */
export interface FormerRoots {
  readonly kind: "found";
  readonly commit: string;
  /** The set's directory in the copy of that commit. */
  readonly directory: string;
  readonly roots: readonly Root[];
}

/** `absent`: the whole history has no such root. Otherwise `reason` is a sentence. */
export type Search = FormerRoots | { readonly kind: "absent" } | { readonly kind: "unknown"; readonly reason: string };

/** A commit has to be copied to see whether it has an instance or a unit of a stack, so the search is bounded. */
const mostCopies = 10;
const stackFiles = ":(glob)**/terragrunt.stack.hcl";

/** The steps and rounds of one run share what they have found. `includeRemoved` gives each run a `RootsPast` of its own. */
const histories = new WeakMap<RootsPast, RootHistory>();

/** Finds the roots that a set no longer has in Git's history. */
export class RootHistory {
  readonly #directory: string;
  readonly #past: RootsPast;
  readonly #git: Git;
  readonly #opened = new Map<string, Promise<Search>>();
  readonly #found = new Map<string, Search>();
  readonly #copies = new Map<string, Promise<CommitCopy>>();

  constructor(directory: string, past: RootsPast) {
    this.#directory = directory;
    this.#past = past;
    this.#git = gitIn(directory, past.env);
  }

  /** Undefined for a set that has been put together without `openRoots`. */
  static of({ directory, past }: Pick<RootSet, "directory" | "past">): RootHistory | undefined {
    if (past === undefined) return undefined;
    const history = histories.get(past) ?? new RootHistory(path.resolve(directory), past);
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
      return failed(error);
    }
  }

  /** The roots that `name` stands for in one commit. */
  at(commit: string, name: string): Promise<Search> {
    const key = `${commit} ${name}`;
    const opening = this.#opened.get(key) ?? this.#open(commit, name).catch(failed);
    this.#opened.set(key, opening);
    return opening;
  }

  /** Fetch what a shallow clone lacks to have `commit`. */
  async reach(commit: string): Promise<void> {
    for (const more of ["--deepen=50", "--unshallow"])
      if ((await this.#commitOf(commit)) === undefined && (await this.#isShallow())) await this.#deepen(more);
  }

  /** The `removed` blocks that the revision `since` already had. */
  async earlierRemovals(): Promise<readonly RootRemoval[]> {
    const start = await this.#start();
    const text = start && (await this.#try(["cat-file", "blob", `${start}:./${rootsFileName}`]));
    const file = path.join(this.#directory, rootsFileName);
    return text ? parseRootsFile(Buffer.from(text), file, new DiagnosticList()).removals : [];
  }

  /** The commits just before the latest few that may have removed a root, newest first. */
  async beforeRemovals(): Promise<readonly string[]> {
    const log = ["log", "--first-parent", "-m", "-100", "--no-show-signature", "--format=%x00/%P", "--no-renames"];
    const listed = await this.#try([...log, "--name-status", "--relative", "-z", "HEAD", "--"]);
    const mayRemove = ([, status = "", file = ""]: RegExpMatchArray): boolean =>
      (status === "D" && definesRoot(file)) || file === rootsFileName || file.endsWith("terragrunt.stack.hcl");
    const parents = (listed?.split("\0/") ?? []).flatMap((entry) => {
      const [, parent] = /^([\da-f]+)/.exec(entry) ?? [];
      return parent && [...entry.matchAll(/[\0\n]([A-Z])\0([^\0]+)/g)].some(mayRemove) ? parent : [];
    });
    return listed === undefined ? [] : ["HEAD", ...parents.slice(0, 5)];
  }

  async #search(name: string): Promise<Search> {
    const directories = [...new Set([name, name.replace(/@[^/]*$/, "")])];
    const isOfStack = name.split("/").includes(".terragrunt-stack");
    const files = directories.map((each) => `:(glob)${each.replace(/[[\]?*\\]/g, "\\$&")}/*`);
    const last = await this.#beforeBlock(name);
    const log = ["log", "--first-parent", "-200", "--no-show-signature", "--format=%P"];
    const parents = last ? await this.#git([...log, last, "--", ...files, rootsFileName, stackFiles]) : "";
    const commits = [await this.#start(), last, ...parents.split("\n").map((line) => line.split(" ")[0])];
    let copies = 0;
    for (const commit of new Set(commits)) {
      if (!commit || !(isOfStack || (await this.#hasRootFiles(commit, directories)))) continue;
      const found = await this.at(commit, name);
      if (found.kind !== "absent" || ++copies === mostCopies) return found;
    }
    return { kind: "absent" };
  }

  /** The last commit without a block for `name`, after which that cannot have been a root. Undefined if there is none. */
  async #beforeBlock(name: string): Promise<string | undefined> {
    const head = (await this.#git(["rev-parse", "--verify", "HEAD"])).trim();
    const pattern = `from *= *"(\\./)?${name.replace(/[.[(*+?{|^$\\]/g, "\\$&")}/?"`;
    if ((await this.#try(["grep", "--quiet", "-E", "-e", pattern, head, "--", rootsFileName])) === undefined)
      return head;
    const log = ["log", "--first-parent", "-m", "-1", "--no-show-signature", "--no-patch", "--format=%P"];
    return /^[\da-f]+/.exec(await this.#git([...log, `-G${pattern}`, head, "--", rootsFileName]))?.[0];
  }

  async #hasRootFiles(commit: string, directories: readonly string[]): Promise<boolean> {
    const inside = directories.map((each) => `${each}/`);
    const listed = await this.#git(["--literal-pathspecs", "ls-tree", "--name-only", "-z", commit, "--", ...inside]);
    return listed.split("\0").some(definesRoot);
  }

  async #open(commit: string, name: string): Promise<Search> {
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
    const roots = [...value.roots.values()];
    for (const root of roots) {
      await linkOwnStates(root, base);
      const file = (await loadRoot(root, new Set(), "graph")).location?.file;
      if (file !== undefined) await linkOutsideState(file, copy);
    }
    return roots.length === 0 ? { kind: "absent" } : { kind: "found", commit, directory, roots };
  }

  async #start(): Promise<string | undefined> {
    const { since } = this.#past;
    const start = since && (await startOf(this.#git, since).catch(ignoreFailure));
    return start && this.#commitOf(start);
  }

  async #commitOf(revision: string): Promise<string | undefined> {
    return (await this.#try(["rev-parse", "--verify", "--end-of-options", `${revision}^{commit}`]))?.trim();
  }

  async #isShallow(): Promise<boolean> {
    return (await this.#try(["rev-parse", "--is-shallow-repository"]))?.trim() === "true";
  }

  async #deepen(option: string): Promise<boolean> {
    if (this.#past.deepen) return this.#past.deepen(option);
    const head = await this.#git(["rev-parse", "HEAD"]);
    const fetch = ["fetch", "--quiet", "--no-tags", "--no-recurse-submodules", option, "origin"];
    return (await this.#try([...fetch, head.trim()])) !== undefined || (await this.#try(fetch)) !== undefined;
  }

  /** Undefined if Git fails. */
  #try(args: readonly string[]): Promise<string | undefined> {
    return this.#git(args).catch(ignoreFailure);
  }
}

function ignoreFailure(error: unknown): undefined {
  if (!(error instanceof GitFailure)) throw error;
}

function failed(error: unknown): Search {
  if (!(error instanceof GitFailure)) throw error;
  return { kind: "unknown", reason: `Git's history cannot be read: ${error.message.replace(/\.?$/, ".")}` };
}
