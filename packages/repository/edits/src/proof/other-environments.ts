import { existsSync } from "node:fs";
import path from "node:path";
import { memoize } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import {
  type EnvironmentsBeside,
  type EnvironmentVariant,
  findSiblingEnvironments,
  formatRootBlock,
  type Repository,
  repositoryTop,
} from "@landform/repository";
import { ancestorsOf, isWithin, withSlashes } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { inspectBackend } from "./backend-facts.js";
import { type Candidate, type FileUse, FileUses } from "./file-uses.js";
import { directoryOf, explicitVariableFiles, invocationOf, type RunSetting } from "./planned.js";
import { type Reached, withoutRepeats } from "./reached.js";
import { type EnvironmentOptions, RepositoryView } from "./repository-view.js";

/** An environment that the command itself plans with its state, as opposed to those that it only evaluates. */
export interface OwnRun {
  /** The root's name. Undefined if the command runs on a single root. */
  readonly name: string | undefined;
  /** The project and variables of the environment before any edit. */
  readonly first: RunSetting;
}

/** What is known below one top directory. */
interface Search<Run> {
  readonly before: RepositoryView;
  readonly after: RepositoryView;
  readonly uses: FileUses;
  /** Each run as a variant of an environment of the picture, and the environments in its directory. */
  readonly places: ReadonlyMap<Run, EnvironmentsBeside & { readonly own: Candidate }>;
}

/** An unplanned environment that uses some of the files in question. */
interface User {
  readonly candidate: Candidate;
  readonly uses: ReadonlyMap<string, FileUse>;
  /** The files that it reads only under the command's own value of an environment variable. */
  readonly unread: readonly string[];
}

/** A changed environment. `outputs` are those that may have changed, by default all. */
type Change = Reached & { readonly candidate?: Candidate; readonly outputs?: readonly string[] };

const environmentsElsewhere: Reached = { name: "environments outside this repository" };

/**
 * Finds the other environments that an edit would change. The picture says which ones use the edited files, and those are
 * evaluated before and after. Where that cannot show the effect, they count as changed.
 */
export class OtherEnvironments<Run extends OwnRun> {
  readonly #runs: readonly Run[];
  readonly #base: Draft;
  readonly #options: EnvironmentOptions;
  readonly #searches = new Map<string, Promise<Search<Run>>>();
  readonly #backendOf = memoize((run: Run) => inspectBackend(run.first.project));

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
    const search = owners.length === this.#runs.length ? undefined : await this.#searchFor(files, owners);
    return [...new Set([...owners, ...(search ? await runsUsing(search, files) : [])])];
  }

  /**
   * The environments that may differ between two drafts without that showing in the command's plans. The search stops
   * after `most`. With `withReaders`, the environments that read their outputs are listed too.
   */
  async environmentsChangedBetween(
    from: Draft,
    to: Draft,
    owners: readonly Run[],
    { most = Infinity, withReaders = false } = {},
  ): Promise<readonly Reached[]> {
    const files = to.filesChangedSince(from);
    if (files.length === 0) return [];
    const search = await this.#searchFor(files, owners);
    const dialect = owners[0]?.first.project.dialect;
    if (search === undefined || dialect === undefined) return [environmentsElsewhere];
    const changes: Change[] = [
      ...missingEnvironments(search, owners),
      ...(await unexplainedFiles(search, files, owners)),
      ...(await opaqueRuns(search, files, owners)),
    ];
    const withoutFiles = memoize((unread: readonly string[]) => ({ files: withFilesOf(from, unread, to) }));
    for (const user of await unplannedUsers(search, files, owners)) {
      if (changes.length >= most) break;
      search.before.show(from);
      search.after.show(user.unread.length > 0 ? withoutFiles(user.unread) : to);
      const change = await changeOf(user, search, dialect);
      if (change !== undefined) changes.push(change);
    }
    const readers: Reached[] = [];
    for (const { candidate, outputs } of withReaders ? changes : [])
      if (candidate !== undefined) readers.push(...(await search.uses.usersOfOutputs(candidate, outputs)));
    const own = owners.flatMap((run) => search.places.get(run)?.covered ?? []);
    return withoutRepeats([...changes, ...readers.filter(({ name }) => !own.includes(name))]);
  }

  /** The unplanned environments that use one of `files`, or could. `owners` are the planned runs that use them. */
  async using(files: readonly string[], owners: readonly Run[]): Promise<readonly Reached[]> {
    const search = await this.#searchFor(files, owners);
    if (search === undefined) return [environmentsElsewhere];
    const users = (await unplannedUsers(search, files, owners)).map(({ candidate, uses }) => {
      const all = [...uses.values()];
      return reachedBy(candidate, all.find((use) => use.kind !== "opaque") ?? all[0]);
    });
    return withoutRepeats([...missingEnvironments(search, owners), ...users]);
  }

  /** The names of all other environments, planned or not, that share `file` with `owner`. */
  async sharing(file: string, owner: Run): Promise<readonly string[]> {
    const search = await this.#searchFor([file], [owner]);
    if (search === undefined) return [];
    const runs = (await runsUsing(search, [file])).filter((run) => run !== owner);
    const others = (await unplannedUsers(search, [file], [owner])).map(({ candidate }) => candidate);
    return [...new Set([...runs, ...others].flatMap(({ name }) => name ?? []))];
  }

  /** The other environments that may read one of the named outputs of `run`. */
  async readersOfOutputs(run: Run, outputs: readonly string[]): Promise<readonly Reached[]> {
    const { uses, places } = await this.#searchIn(this.#topFor([], [run]) ?? directoryOf(run.first));
    const own = places.get(run)?.own;
    return own ? uses.usersOfOutputs(own, outputs) : [];
  }

  async #searchFor(files: readonly string[], owners: readonly Run[]): Promise<Search<Run> | undefined> {
    const top = this.#topFor(files, owners);
    return top === undefined ? undefined : this.#searchIn(top);
  }

  #searchIn(top: string): Promise<Search<Run>> {
    const search = this.#searches.get(top) ?? this.#openSearch(top);
    this.#searches.set(top, search);
    return search;
  }

  async #openSearch(top: string): Promise<Search<Run>> {
    const [before, after] = [new RepositoryView(top, this.#options), new RepositoryView(top, this.#options)];
    before.show(this.#base);
    const places = new Map<Run, EnvironmentsBeside & { readonly own: Candidate }>();
    for (const run of this.#runs.filter(({ first }) => isWithin(directoryOf(first), top))) {
      const beside = await this.#findSiblingEnvironments(run, before.repository);
      const { project, variables } = run.first;
      const files = explicitVariableFiles(run.first);
      const own = { name: run.name ?? ".", base: beside.base ?? "", workspace: project.workspace, files, variables };
      places.set(run, { ...beside, own });
    }
    const variants = [...places.values()].flatMap(({ own, others }) => [own, ...others]);
    const uses = await FileUses.open(top, before.repository, variants, this.#options.sharedFiles);
    return { before, after, uses, places };
  }

  /** Find the other environments in the directory of `run`, except the workspaces that the command plans itself. */
  async #findSiblingEnvironments(run: Run, repository: Repository): Promise<EnvironmentsBeside> {
    const invocation = invocationOf(run.first, this.#options.env);
    const beside = await findSiblingEnvironments(invocation, await this.#backendOf(run), repository);
    const alike = this.#runs
      .map(({ first }) => invocationOf(first, invocation.env))
      .filter(({ directory, instance }) => directory === invocation.directory && instance === invocation.instance);
    const isPlanned = ({ workspace, files = [] }: EnvironmentVariant): boolean =>
      workspace !== invocation.workspace &&
      alike.some((each) => each.workspace === workspace && files.every((file) => each.variableFiles.includes(file)));
    // With several roots, a name such as "workspace prod" is ambiguous, and gets its root's name as a prefix.
    const isAmbiguous = alike.length < this.#runs.length && run.name !== undefined;
    const unplanned = beside.others.filter((each) => each.unreadFiles !== undefined || !isPlanned(each));
    return {
      ...beside,
      others: unplanned.map((each) => (isAmbiguous ? { ...each, name: `${run.name} (${each.name})` } : each)),
    };
  }

  /**
   * The top directory to search for other environments. Outside a Git checkout it also covers the runs' variable files,
   * since those of other environments are usually next to them.
   */
  #topFor(files: readonly string[], runs: readonly Run[]): string | undefined {
    const { directory } = this.#options;
    const places = [
      ...runs.map(({ first }) => directoryOf(first)),
      ...files.map((file) => path.dirname(file)),
      ...(directory === undefined ? [] : [directory]),
    ];
    const top = commonTopDirectory(places);
    const beside = runs.flatMap(({ first }) => explicitVariableFiles(first)).map((file) => path.dirname(file));
    return top && (commonTopDirectory([...places, ...beside]) ?? top);
  }
}

async function runsUsing<Run>({ uses, places }: Search<Run>, files: readonly string[]): Promise<readonly Run[]> {
  const users = await Promise.all(files.map((file) => uses.usersOf(file)));
  return [...places].filter(([, { own }]) => users.some((each) => each.has(own))).map(([run]) => run);
}

/** The users of `files` that the command does not plan: first those beside its runs, and then those of the picture. */
async function unplannedUsers<Run>(search: Search<Run>, files: readonly string[], owners: readonly Run[]) {
  const places = [...search.places.values()];
  const covered = new Set(places.flatMap((place) => place.covered));
  const siblings = [...new Set([...owners, ...search.places.keys()])].flatMap(
    (run) => search.places.get(run)?.others ?? [],
  );
  const users: User[] = [];
  for (const candidate of [...siblings, ...search.uses.listed.filter(({ name }) => !covered.has(name))]) {
    const unread = candidate.unreadFiles ?? places.flatMap(({ unreadBy }) => unreadBy?.get(candidate.name) ?? []);
    const uses = new Map<string, FileUse>();
    for (const file of files.filter((each) => !unread.includes(each))) {
      const use = (await search.uses.usersOf(file)).get(candidate);
      if (use !== undefined) uses.set(file, use);
    }
    if (uses.size > 0) users.push({ candidate, uses, unread });
  }
  return users;
}

/** Compare an environment in the two views. Undefined if it is shown to be the same. */
async function changeOf<Run>(
  { candidate, uses }: User,
  { before, after, uses: picture }: Search<Run>,
  dialect: Dialect,
): Promise<Change | undefined> {
  const source = await picture.sourceOf(candidate);
  const opaque = [...uses.values()].find((use) => use.kind === "opaque");
  const inDoubt = (doubt: string): Change => ({ ...reachedBy(candidate, { kind: "opaque", doubt }), candidate });
  if (opaque && source?.whyNotLoaded !== undefined) return { ...reachedBy(candidate, opaque), candidate };
  const old = source && (await before.evaluate(candidate, source, dialect));
  const edited = source && (await after.evaluate(candidate, source, dialect));
  if (old === undefined || edited === undefined) return inDoubt("it cannot be evaluated");
  if (old.digest !== edited.digest) {
    const outputs = [...old.outputs].filter(([name, text]) => text === undefined || text !== edited.outputs.get(name));
    return { ...reachedBy(candidate), candidate, outputs: outputs.map(([name]) => name) };
  }
  if (opaque) return { ...reachedBy(candidate, opaque), candidate };
  const unseen = [...uses].find(
    ([file, { kind }]) => kind === "evaluated" && !old.hasRead(file) && !edited.hasRead(file),
  );
  if (unseen) return inDoubt(`how it uses ${path.basename(unseen[0])} is not known before planning`);
  const hasUnknownInput = await after.mayChangeThroughUnknownInput(candidate, [...uses.keys()]);
  return hasUnknownInput ? inDoubt("some of its inputs are not known before planning") : undefined;
}

/** A variant's own doubt comes first, because it is about whether that environment exists at all. */
function reachedBy({ name, variable, doubt, rootBlocks }: Candidate, use?: FileUse): Reached {
  if (doubt !== undefined || use?.kind !== "opaque") return { name, variable, doubt, rootBlocks };
  return { name, variable, doubt: use.doubt, rootBlocks: use.rootBlocks };
}

/** If the picture lacks a root that the command runs, it may lack others too. */
function missingEnvironments<Run extends OwnRun>({ places }: Search<Run>, owners: readonly Run[]): readonly Reached[] {
  return owners
    .filter((run) => places.get(run)?.base === undefined)
    .map(({ first }) => {
      const directory = directoryOf(first);
      const name = withSlashes(path.relative(repositoryTop(directory), directory)) || ".";
      const unknown = { name: "other environments", isUnexplained: true };
      if (first.project.deployment) return { ...unknown, doubt: "edits cannot be checked in a Terraform Stack" };
      const doubt = `the search for roots does not find ${name}`;
      return { ...unknown, doubt, rootBlocks: [formatRootBlock(directory, {})] };
    });
}

/** If the picture does not show that the command's own environment uses an edited file, it may miss other users too. */
async function unexplainedFiles<Run extends OwnRun>(
  search: Search<Run>,
  files: readonly string[],
  owners: readonly Run[],
): Promise<readonly Reached[]> {
  const directories = owners.map(({ first }) => directoryOf(first));
  const [directory] = directories;
  // A root has the files in its own directory, including new ones. A unit also copies those below it.
  const isOwn = (file: string): boolean =>
    directories.includes(path.dirname(file)) ||
    owners.some(({ first }) => first.unitFile !== undefined && isWithin(file, directoryOf(first)));
  for (const file of files.filter((each) => !isOwn(each))) {
    if (directory === undefined || (await runsUsing(search, [file])).some((run) => owners.includes(run))) continue;
    const name = withSlashes(path.relative(directory, file));
    const doubt = `the files of this root do not show that it reads ${name}`;
    const rootBlocks = [formatRootBlock(directory, { reads: [name] })];
    return [{ name: "other environments", doubt, rootBlocks, isUnexplained: true }];
  }
  return [];
}

/** The runs whose providers or programs read a file that is edited for another run. They see the disk, and not the draft. */
async function opaqueRuns<Run>(search: Search<Run>, files: readonly string[], owners: readonly Run[]) {
  const reached: Reached[] = [];
  for (const file of files) {
    const users = await search.uses.usersOf(file);
    const editors = (await runsUsing(search, [file])).filter((run) => owners.includes(run));
    for (const [run, { own }] of search.places) {
      const use = users.get(own);
      if (use?.kind === "opaque" && editors.some((editor) => editor !== run)) reached.push(reachedBy(own, use));
    }
  }
  return reached;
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
