import { existsSync } from "node:fs";
import path from "node:path";
import { memoize } from "@landform/diagnostics";
import { type EnvironmentVariant, environmentsBeside, repositoryTop } from "@landform/repository";
import { ancestorsOf, isWithin } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { otherWorkspaces } from "./other-workspaces.js";
import { directoryOf, invocationOf, namedFiles, type RunSetting } from "./planned.js";
import { type EnvironmentOptions, RepositoryView } from "./repository-view.js";

/** An environment that the command plans. */
export interface OwnRun {
  /** Set for one of many roots. */
  readonly name: string | undefined;
  /** How it is run without the edits. */
  readonly first: RunSetting;
}

const outsideReaders = "its readers outside this repository";

/** Finds the environments that edits reach, by evaluating the readers of the edited files with and without them. */
export class OtherEnvironments<Run extends OwnRun> {
  readonly #runs: readonly Run[];
  readonly #base: Draft;
  readonly #options: EnvironmentOptions;
  readonly #views = new Map<string, Readonly<Record<"before" | "after", RepositoryView>>>();
  readonly #sharing = new Map<string, readonly string[]>();
  readonly #workspacesOf = memoize((run: Run) => otherWorkspaces(run.first.project));

  constructor(runs: readonly Run[], base: Draft, options: EnvironmentOptions) {
    this.#runs = runs;
    this.#base = base;
    this.#options = options;
  }

  /** `owners`, for whose sake `files` are edited, and the further runs of the command that read one of the files. */
  async runsReading(files: readonly string[], owners: readonly Run[]): Promise<readonly Run[]> {
    const top = this.#topOfFiles(files, owners);
    if (top === undefined || owners.length === this.#runs.length) return owners;
    return [...owners, ...(await this.#readersOf(files, owners, top)).runs];
  }

  /** The names of at most `most` environments that the command does not plan, and that may differ between two drafts. */
  async changedBetween(from: Draft, to: Draft, owners: readonly Run[], most = Infinity): Promise<readonly string[]> {
    const files = to.filesChangedSince(from);
    if (files.length === 0) return [];
    const top = this.#topOfFiles(files, owners);
    const dialect = owners[0]?.first.project.dialect;
    if (top === undefined || dialect === undefined) return [outsideReaders];
    const { others } = await this.#readersOf(files, owners, top);
    const { before, after } = this.#viewsOf(top);
    before.show(from);
    after.show(to);
    const names = new Set<string>();
    for (const other of others) {
      if (names.size >= most) break;
      const differs = (await before.digestOf(other, dialect)) !== (await after.digestOf(other, dialect));
      if (differs || (await after.hidesChange(other, files))) names.add(other.name);
    }
    return [...names];
  }

  /** The names of the other environments that read a file of `owner`. */
  async sharing(file: string, owner: Run): Promise<readonly string[]> {
    const key = `${this.#runs.indexOf(owner)} ${file}`;
    const top = this.#topOfFiles([file], [owner]);
    if (top !== undefined && !this.#sharing.has(key)) {
      const { others, runs } = await this.#readersOf([file], [owner], top);
      this.#sharing.set(key, [...new Set([...runs, ...others].flatMap(({ name }) => name ?? []))]);
    }
    return this.#sharing.get(key) ?? [];
  }

  /** The files of other roots that may read one of these outputs. */
  readersOfOutputs(run: Run, outputs: readonly string[]): Promise<readonly string[]> {
    const directory = directoryOf(run.first);
    const top = this.#topOf([directory], [run]) ?? directory;
    return this.#viewsOf(top).before.mentionsOf(outputs, directory);
  }

  /** The readers of `files` besides `owners`: the further runs of the command, and the environments that it does not plan. */
  async #readersOf(files: readonly string[], owners: readonly Run[], top: string) {
    const { before } = this.#viewsOf(top);
    const readers = await before.readersOf(files);
    const others = new Map(
      readers.map(({ name, workspace }): [string, EnvironmentVariant] => [name, { name, base: name, workspace }]),
    );
    const runs: Run[] = [];
    const siblings: EnvironmentVariant[] = [];
    for (const run of this.#runs.filter(({ first }) => isWithin(directoryOf(first), top))) {
      const found = await environmentsBeside(invocationOf(run.first), await this.#workspacesOf(run), before.repository);
      const readsFile = found.covered.filter((name) => others.delete(name)).length > 0;
      if (readsFile && !owners.includes(run)) runs.push(run);
      if (readsFile || owners.includes(run)) siblings.push(...found.others);
    }
    return { runs, others: [...siblings, ...others.values()] };
  }

  #topOfFiles(files: readonly string[], owners: readonly Run[]): string | undefined {
    const places = [...owners.map(({ first }) => directoryOf(first)), ...files.map((file) => path.dirname(file))];
    return this.#topOf(places, owners);
  }

  /** Without a checkout, the search also covers the runs' variable files, beside which those of other environments are. */
  #topOf(directories: readonly string[], runs: readonly Run[]): string | undefined {
    const places = [...directories, ...(this.#options.directory === undefined ? [] : [this.#options.directory])];
    const top = topOf(places);
    const beside = runs.flatMap(({ first }) => namedFiles(first)).map((file) => path.dirname(file));
    return top && (topOf([...places, ...beside]) ?? top);
  }

  #viewsOf(top: string): Readonly<Record<"before" | "after", RepositoryView>> {
    const known = this.#views.get(top);
    if (known !== undefined) return known;
    const views = { before: new RepositoryView(top, this.#options), after: new RepositoryView(top, this.#options) };
    this.#views.set(top, views);
    views.before.show(this.#base);
    return views;
  }
}

/** The checkout of these directories. Without one, the directory that has them all. Undefined if they are in several. */
function topOf(directories: readonly string[]): string | undefined {
  const tops = directories.map(repositoryTop);
  const common = ancestorsOf(tops[0] ?? ".").find((each) => tops.every((top) => isWithin(top, each)));
  const leavesCheckout = tops.some((top) => top !== common && existsSync(path.join(top, ".git")));
  return common === undefined || leavesCheckout || path.dirname(common) === common ? undefined : common;
}
