import { existsSync } from "node:fs";
import path from "node:path";
import { repositoryTop } from "@landform/repository";
import { ancestorsOf, isWithin } from "@landform/system";
import type { Draft } from "../../files/draft.js";
import { directoryOf, namedFiles, type Planned } from "../planned.js";
import { type EnvironmentOptions, RepositoryView } from "./repository-view.js";
import { type OtherRun, siblingsOf } from "./sibling-runs.js";

/** A root that the command plans. */
export interface OwnRun {
  /** Set for one of many roots. */
  readonly name: string | undefined;
  readonly first: Planned;
  /** The other workspaces of its backend. */
  readonly workspaces: () => Promise<readonly string[]>;
}

export interface Reached<Run> {
  /** The names of the environments that an edit may change, and that the command does not plan. */
  readonly names: readonly string[];
  /** The further runs whose plans may change. */
  readonly runs: readonly Run[];
}

/** Finds the environments that edits reach, by evaluating the readers of the edited files with and without them. */
export class OtherEnvironments<Run extends OwnRun> {
  readonly #runs: readonly Run[];
  readonly #base: Draft;
  readonly #options: EnvironmentOptions;
  readonly #views = new Map<string, Readonly<Record<"before" | "after", RepositoryView>>>();
  readonly #sharing = new Map<string, readonly string[]>();

  constructor(runs: readonly Run[], base: Draft, options: EnvironmentOptions) {
    this.#runs = runs;
    this.#base = base;
    this.#options = options;
  }

  /** `files` have been edited for the sake of `owners`, which are planned in any case. At most `most` names are found. */
  async reachedBy(draft: Draft, files: readonly string[], owners: readonly Run[], most: number): Promise<Reached<Run>> {
    const top = this.#topOfFiles(files, owners);
    const dialect = owners[0]?.first.project.dialect;
    if (top === undefined || dialect === undefined) return { names: ["its readers outside this repository"], runs: [] };
    const { before, after } = this.#viewsOf(top);
    after.show(draft);
    const { others, runs } = await this.#readersOf(files, owners, top);
    const names: string[] = [];
    for (const other of others) {
      if (names.length >= most) break;
      const differs = (await before.digestOf(other, dialect)) !== (await after.digestOf(other, dialect));
      if (differs || (await after.hidesChange(other, files))) names.push(other.name);
    }
    return { names: [...new Set(names)], runs };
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
      readers.map(({ name, workspace }): [string, OtherRun] => [name, { name, base: name, workspace }]),
    );
    const [runs, siblings]: [Run[], OtherRun[]] = [[], []];
    for (const run of this.#runs.filter(({ first }) => isWithin(directoryOf(first), top))) {
      const found = await siblingsOf(run.first, await run.workspaces(), before.repository);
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
    const views = this.#views.get(top) ?? {
      before: new RepositoryView(top, this.#options),
      after: new RepositoryView(top, this.#options),
    };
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
