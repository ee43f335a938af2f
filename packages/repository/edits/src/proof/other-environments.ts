import { existsSync } from "node:fs";
import path from "node:path";
import { memoize } from "@landform/diagnostics";
import {
  type EnvironmentsBeside,
  type EnvironmentVariant,
  findSiblingEnvironments,
  type Repository,
  repositoryTop,
} from "@landform/repository";
import { ancestorsOf, isWithin } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { inspectBackend } from "./backend-facts.js";
import { directoryOf, explicitVariableFiles, invocationOf, type RunSetting } from "./planned.js";
import { type EnvironmentOptions, RepositoryView } from "./repository-view.js";

/** An environment that the command itself plans with its state, as opposed to those that it only evaluates. */
export interface OwnRun {
  /** The root's name. Undefined if the command runs on a single root. */
  readonly name: string | undefined;
  /** The project and variables of the environment before any edit. */
  readonly first: RunSetting;
}

const environmentsElsewhere = "environments outside this repository";

/**
 * Finds the other environments that an edit would change, by evaluating every user of the edited files before and
 * after.
 */
export class OtherEnvironments<Run extends OwnRun> {
  readonly #runs: readonly Run[];
  readonly #base: Draft;
  readonly #options: EnvironmentOptions;
  readonly #views = new Map<string, Readonly<Record<"before" | "after", RepositoryView>>>();
  readonly #sharing = new Map<string, readonly string[]>();
  readonly #backendOf = memoize((run: Run) => inspectBackend(run.first.project));
  readonly #variables = new Map<string, string>();
  readonly #beside = new Map<Run, Promise<EnvironmentsBeside>>();

  constructor(runs: readonly Run[], base: Draft, options: EnvironmentOptions) {
    this.#runs = runs;
    this.#base = base;
    this.#options = options;
  }

  /**
   * The runs to plan after an edit of `files`: the `owners` that it was made for, and any other run that uses those
   * files.
   */
  async runsUsingFiles(files: readonly string[], owners: readonly Run[]): Promise<readonly Run[]> {
    const top = this.#searchDirectoryForFiles(files, owners);
    if (top === undefined || owners.length === this.#runs.length) return owners;
    return [...owners, ...(await this.#environmentsUsing(files, owners, top)).runs];
  }

  /** The names of up to `most` unplanned environments whose configuration may differ between two drafts. */
  async environmentsChangedBetween(
    from: Draft,
    to: Draft,
    owners: readonly Run[],
    most = Infinity,
  ): Promise<readonly string[]> {
    const files = to.filesChangedSince(from);
    if (files.length === 0) return [];
    const top = this.#searchDirectoryForFiles(files, owners);
    const dialect = owners[0]?.first.project.dialect;
    if (top === undefined || dialect === undefined) return [environmentsElsewhere];
    const { others } = await this.#environmentsUsing(files, owners, top);
    const { before, after } = this.#beforeAndAfterViews(top);
    before.show(from);
    const withoutFiles = memoize((unread: readonly string[]) => ({ files: withFilesOf(from, unread, to) }));
    const names = new Set<string>();
    for (const other of others) {
      if (names.size >= most) break;
      after.show(other.unreadFiles ? withoutFiles(other.unreadFiles) : to);
      const read = files.filter((file) => !other.unreadFiles?.includes(file));
      const differs = (await before.digestOf(other, dialect)) !== (await after.digestOf(other, dialect));
      if (differs || (await after.mayChangeThroughUnknownInput(other, read))) names.add(other.name);
    }
    return [...names];
  }

  /** The names of the unplanned environments that use one of `files`. `owners` are the planned runs that use them. */
  async using(files: readonly string[], owners: readonly Run[]): Promise<readonly string[]> {
    const top = this.#searchDirectoryForFiles(files, owners);
    if (top === undefined) return [environmentsElsewhere];
    const { others } = await this.#environmentsUsing(files, owners, top);
    const users = others.filter(({ unreadFiles = [] }) => files.some((file) => !unreadFiles.includes(file)));
    return [...new Set(users.map(({ name }) => name))];
  }

  /** The names of all other environments, planned or not, that share `file` with `owner`. */
  async sharing(file: string, owner: Run): Promise<readonly string[]> {
    const key = `${this.#runs.indexOf(owner)} ${file}`;
    const top = this.#searchDirectoryForFiles([file], [owner]);
    if (top !== undefined && !this.#sharing.has(key)) {
      const { others, runs } = await this.#environmentsUsing([file], [owner], top);
      this.#sharing.set(key, [...new Set([...runs, ...others].flatMap(({ name }) => name ?? []))]);
    }
    return this.#sharing.get(key) ?? [];
  }

  /**
   * For a placeholder environment that stands for other values of an environment variable such as `STAGE`, the name of
   * that variable.
   */
  selectorVariableOf(name: string): string | undefined {
    return this.#variables.get(name);
  }

  /** The names of the other environments that may read one of the named outputs of `run`. */
  async readersOfOutputs(run: Run, outputs: readonly string[]): Promise<readonly string[]> {
    const directory = directoryOf(run.first);
    const { before } = this.#beforeAndAfterViews(this.#searchDirectory([directory], [run]) ?? directory);
    const { covered } = await this.#siblingsOf(run, before.repository);
    return [...new Set((await Promise.all(covered.map((name) => before.usersOfOutputs(name, outputs)))).flat())];
  }

  #siblingsOf(run: Run, repository: Repository): Promise<EnvironmentsBeside> {
    const finding = this.#beside.get(run) ?? this.#findSiblingEnvironments(run, repository);
    this.#beside.set(run, finding);
    return finding;
  }

  /** The users of `files` other than `owners`, split into the command's own runs and the unplanned environments. */
  async #environmentsUsing(files: readonly string[], owners: readonly Run[], top: string) {
    const { before } = this.#beforeAndAfterViews(top);
    const readers = await before.readersOf(files);
    const others = new Map(
      readers.map(({ name, workspace }): [string, EnvironmentVariant] => [name, { name, base: name, workspace }]),
    );
    const runs: Run[] = [];
    const siblings: EnvironmentVariant[] = [];
    for (const run of this.#runs.filter(({ first }) => isWithin(directoryOf(first), top))) {
      const found = await this.#siblingsOf(run, before.repository);
      for (const name of found.covered) others.delete(name);
      const readsFile = readers.some(({ name }) => found.covered.includes(name));
      for (const { name, variable, unreadFiles = [] } of found.others) {
        if (variable === undefined) continue;
        this.#variables.set(name, variable);
        for (const reader of readers.filter((each) => this.#pathSuggestsOtherValue(each.directory, variable, run))) {
          const other = others.get(reader.name);
          if (other) others.set(reader.name, { ...other, unreadFiles: [...(other.unreadFiles ?? []), ...unreadFiles] });
        }
      }
      if (readsFile && !owners.includes(run)) runs.push(run);
      if (readsFile || owners.includes(run)) siblings.push(...found.others);
    }
    return { runs, others: [...siblings, ...others.values()] };
  }

  /**
   * Whether the unit in `directory` probably runs with another value of `variable`: the value is part of the path of
   * `run`, as "prod" is in `env/prod/app`, but not of `directory`.
   */
  #pathSuggestsOtherValue(directory: string, variable: string, run: Run): boolean {
    const hasValue = (place: string): boolean =>
      place.split(/[\\/]/).some((step) => step === this.#options.env[variable]);
    return hasValue(directoryOf(run.first)) && !hasValue(directory);
  }

  /** Find the other environments in the directory of `run`, except the workspaces that the command plans itself. */
  async #findSiblingEnvironments(run: Run, repository: Repository): Promise<EnvironmentsBeside> {
    const invocation = invocationOf(run.first, this.#options.env);
    const { covered, others } = await findSiblingEnvironments(invocation, await this.#backendOf(run), repository);
    const alike = this.#runs
      .map(({ first }) => invocationOf(first, invocation.env))
      .filter(({ directory, instance }) => directory === invocation.directory && instance === invocation.instance);
    const isPlanned = ({ workspace, files = [] }: EnvironmentVariant): boolean =>
      workspace !== invocation.workspace &&
      alike.some((each) => each.workspace === workspace && files.every((file) => each.variableFiles.includes(file)));
    // With several roots, a name such as "workspace prod" is ambiguous, and gets its root's name as a prefix.
    const isAmbiguous = alike.length < this.#runs.length && run.name !== undefined;
    const unplanned = others.filter((each) => each.unreadFiles !== undefined || !isPlanned(each));
    return {
      covered,
      others: unplanned.map((each) => (isAmbiguous ? { ...each, name: `${run.name} (${each.name})` } : each)),
    };
  }

  #searchDirectoryForFiles(files: readonly string[], owners: readonly Run[]): string | undefined {
    const places = [...owners.map(({ first }) => directoryOf(first)), ...files.map((file) => path.dirname(file))];
    return this.#searchDirectory(places, owners);
  }

  /**
   * The top directory to search for other environments. Outside a Git checkout it also covers the runs' variable files,
   * since those of other environments are usually next to them.
   */
  #searchDirectory(directories: readonly string[], runs: readonly Run[]): string | undefined {
    const places = [...directories, ...(this.#options.directory === undefined ? [] : [this.#options.directory])];
    const top = commonTopDirectory(places);
    const beside = runs.flatMap(({ first }) => explicitVariableFiles(first)).map((file) => path.dirname(file));
    return top && (commonTopDirectory([...places, ...beside]) ?? top);
  }

  #beforeAndAfterViews(top: string): Readonly<Record<"before" | "after", RepositoryView>> {
    const known = this.#views.get(top);
    if (known !== undefined) return known;
    const views = { before: new RepositoryView(top, this.#options), after: new RepositoryView(top, this.#options) };
    this.#views.set(top, views);
    views.before.show(this.#base);
    return views;
  }
}

/** The edited files of `draft`, with the content of `files` taken from `other` instead. */
function withFilesOf(other: Draft, files: readonly string[], draft: Draft): Draft["files"] {
  const isTaken = ([file]: readonly [string, Uint8Array]): boolean => files.includes(file);
  return new Map([...[...draft.files].filter((each) => !isTaken(each)), ...[...other.files].filter(isTaken)]);
}

/**
 * The Git checkout that contains `directories`, or else their common parent. Undefined if they are in several
 * checkouts.
 */
function commonTopDirectory(directories: readonly string[]): string | undefined {
  const tops = directories.map(repositoryTop);
  const common = ancestorsOf(tops[0] ?? ".").find((each) => tops.every((top) => isWithin(top, each)));
  const leavesCheckout = tops.some((top) => top !== common && existsSync(path.join(top, ".git")));
  return common === undefined || leavesCheckout || path.dirname(common) === common ? undefined : common;
}
