// The workspaces that the selected roots have besides their own: stages, and those that no roots file declares.
import { type Backend, defaultWorkspace, stateLocation, statePlace } from "@landform/backends";
import { compareStrings } from "@landform/cty";
import { Limiter } from "@landform/dag";
import { type Diagnostic, invariant } from "@landform/diagnostics";
import { withTarget } from "@landform/dialect";
import { type BackendSettings, type Project, settingsInUse } from "@landform/project";
import { Picture } from "@landform/repository/picture";
import { isAtOrBelow, matchesPatternTypedIn, pathOf, sampleSuffix, stagePrefixesOf } from "@landform/repository/roots";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/match-roots.js";
import { workspacesOfRoot } from "../select/root-workspaces.js";
import { stagesLike } from "./list-stages.js";

/** A state's backend and workspace, without the root's configuration. */
interface StateOfRoot {
  /** Its options select the workspace. */
  readonly source: Root;
  readonly settings: BackendSettings;
  /** The file in which `init` records the backend. */
  readonly record: string;
}

export interface OtherWorkspace<Kept> extends StateOfRoot {
  /** `uncertain`: it is not declared, and may be another configuration's. */
  readonly kind: "stage" | "undeclared" | "uncertain";
  /** The name of the stage, or else of the directory. If its environments have several backends, of one in this backend. */
  readonly root: string;
  readonly kept: Kept;
}

/** Workspaces that could not be listed. */
interface UnlistedWorkspaces {
  readonly kind: "unlisted";
  /** As in `OtherWorkspace`. For stages it is a pattern, such as `app@pr-*`. */
  readonly root: string;
  readonly diagnostics: readonly Diagnostic[];
  /** False if the backend has failed. True if the credentials or the roots file allow no listing. */
  readonly isLasting: boolean;
}

export type FoundWorkspace<Kept> = OtherWorkspace<Kept> | UnlistedWorkspaces;

interface Listing<Kept> {
  readonly directory: string;
  /** The first by name of the selected environments that use this backend. */
  readonly first: StateOfRoot;
  readonly found: Promise<readonly FoundWorkspace<Kept>[]>;
}

/** A workspace may have been frozen before it had a state. */
const listing = { withLocked: true };

/**
 * Finds each state of the selected roots' directories that no root of the set has, once. A root has none if `-root` or
 * `TF_WORKSPACE` names its workspace. This reads no state, creates no workspace, and holds on to no project.
 */
export class WorkspaceFinder<Kept> {
  readonly #set: RootSet;
  readonly #selection: RootSelection;
  readonly #keep: (project: Project, backend: Backend) => Kept;
  readonly #selected: StateOfRoot[] = [];
  readonly #withStages: Root[] = [];
  readonly #listings = new Map<string, Listing<Kept>>();

  /** `keep` says what each workspace gets of the project and the backend through which it was listed. */
  constructor(set: RootSet, selection: RootSelection, keep: (project: Project, backend: Backend) => Kept) {
    this.#set = set;
    this.#selection = selection;
    this.#keep = keep;
  }

  /** Note a selected root, and list its backend unless another environment of its directory has done so. */
  async add(root: Root, project: Project): Promise<void> {
    const own = await stateOfRoot(root, project);
    this.#selected.push(own);
    if (!standsForDirectory(root, project, this.#set, this.#selection)) return;
    if (root.settings.stages?.length) this.#withStages.push(root);
    const directory = pathOf(root);
    const key = JSON.stringify([directory, placeOf(inWorkspace(own, defaultWorkspace))]);
    const { first, found } = this.#listings.get(key) ?? { first: own, found: this.#list(own, project) };
    this.#listings.set(key, { directory, first: byName(own, first) < 0 ? own : first, found });
    await found;
  }

  /** Call when all selected roots have been added. */
  async finish({ rootParallelism }: Pick<RootsRun, "rootParallelism">): Promise<readonly FoundWorkspace<Kept>[]> {
    const taken = new Set(this.#selected.map(placeOf));
    const isOfUnselectedRoot = unselectedOwnerTest(this.#set, this.#selected);
    const found: FoundWorkspace<Kept>[] = [];
    // Stages come first, so that their workspaces are not taken for undeclared ones, even if they are excluded.
    for (const each of [...(await this.#stages(new Limiter(rootParallelism))), ...(await this.#listed())]) {
      if (each.kind !== "unlisted") {
        if (taken.has(placeOf(each)) || (await isOfUnselectedRoot(each))) continue;
        taken.add(placeOf(each));
      }
      if (!isExcludedStage(each.root, this.#set, this.#selection)) found.push(each);
    }
    return found;
  }

  async #list(own: StateOfRoot, project: Project): Promise<readonly FoundWorkspace<Kept>[]> {
    const root = own.source.name;
    const { value, diagnostics, isDenied = false } = await workspacesOfRoot(project, listing);
    if (value === undefined) return [{ kind: "unlisted", root, diagnostics, isLasting: isDenied }];
    const kind = value.mayBeShared ? "uncertain" : "undeclared";
    const kept = this.#keep(project, value.backend);
    return value.names.map((workspace) => ({ ...inWorkspace(own, workspace), kind, root, kept }));
  }

  /** All workspaces of each backend that a directory's environments use, in the order of the roots' names. */
  async #listed(): Promise<readonly FoundWorkspace<Kept>[]> {
    const listings = [...this.#listings.values()].sort((a, b) => byName(a.first, b.first));
    const backendsOf = Map.groupBy(listings, ({ directory }) => directory);
    const named = listings.map(async ({ directory, first, found }) => {
      const root = backendsOf.get(directory)?.length === 1 ? directory : first.source.name;
      return (await found).map((each) =>
        each.kind === "unlisted"
          ? { ...each, root }
          : { ...each, ...inWorkspace(first, each.source.options.workspace), root },
      );
    });
    return (await Promise.all(named)).flat();
  }

  async #stages(limiter: Limiter): Promise<readonly FoundWorkspace<Kept>[]> {
    const { openWithStages } = this.#set;
    if (this.#withStages.length === 0 || openWithStages === undefined) return [];
    const directories = new Set(this.#withStages.map(pathOf).sort(compareStrings));
    // A stage with a made-up name shows in which backend, and under which workspaces, the real ones are.
    const { value, diagnostics } = await openWithStages(
      stagePrefixesOf(this.#withStages).map((prefix) => prefix + sampleSuffix),
    );
    const roots = [...value.roots.values()];
    if (roots.length === 0)
      return [...directories].map((root) => ({ kind: "unlisted", root, diagnostics, isLasting: true }));
    const samples = roots.filter((root) => root.settings.isStage && directories.has(pathOf(root)));
    return (await Promise.all(samples.map((sample) => limiter.run(() => this.#stagesLike(sample, roots))))).flat();
  }

  async #stagesLike(sample: Root, roots: readonly Root[]): Promise<readonly FoundWorkspace<Kept>[]> {
    const { value: stages, diagnostics, source } = await stagesLike(sample, roots, listing);
    const pattern = `${sample.name.slice(0, -sampleSuffix.length)}*`;
    if (source === undefined) return [{ kind: "unlisted", root: pattern, diagnostics, isLasting: true }];
    const lender = await stateOfRoot(source.root, source.project);
    const kept = this.#keep(source.project, source.backend);
    return stages.map(({ name, workspace }) => {
      const dialect = withTarget(source.project.dialect, { chdir: this.#set.chdir, root: name });
      const settings = { ...sample.settings, instance: name.slice(name.lastIndexOf("@") + 1), workspace };
      const stage = { ...source.root, name, settings, options: { ...source.root.options, dialect, workspace } };
      return { ...lender, source: stage, kind: "stage", root: name, kept };
    });
  }
}

/** Whether the root was selected with its whole directory, and not as one environment or workspace. */
function standsForDirectory(root: Root, { env }: Project, set: RootSet, { roots = [] }: RootSelection): boolean {
  if (env.TF_WORKSPACE) return false;
  if (root.settings.instance === undefined) return true;
  const patterns = roots.filter((each) => !each.startsWith("!")).map((each) => each.replace(/@\*$/, "") || "**");
  const directory = { name: pathOf(root), settings: {} };
  if (patterns.some((each) => matches(each, directory, set))) return true;
  // A dependency or a dependent is selected in the same way as the roots that have brought it.
  return !patterns.some((each) => /@[^/]+$/.test(each));
}

function isExcludedStage(name: string, set: RootSet, { roots = [] }: RootSelection): boolean {
  const instance = /@([^/@]+)$/.exec(name)?.[1];
  const excluded = roots.filter((each) => each.startsWith("!"));
  return (
    instance !== undefined && excluded.some((each) => matches(each.slice(1), { name, settings: { instance } }, set))
  );
}

function matches(pattern: string, root: Parameters<typeof pathOf>[0], { directory }: RootSet): boolean {
  if (pattern.startsWith("=")) return matchesPatternTypedIn(directory, root, pattern.slice(1));
  return matchesPatternTypedIn(directory, root, pattern, isAtOrBelow);
}

/** Returns a function that says whether a state is that of a root which is not among `selected`. */
function unselectedOwnerTest(set: RootSet, selected: readonly StateOfRoot[]) {
  const names = new Set(selected.map(({ source }) => source.name));
  const others = [...set.roots.values()].filter(({ name }) => !names.has(name));
  const picture = new Picture(others, { scanner: set.scanner });
  return async (state: StateOfRoot): Promise<boolean> => {
    const location = others.length === 0 ? undefined : stateLocation(addressOf(state));
    if (location !== undefined && (await picture.ownersOf(location)).length > 0) return true;
    // The files do not show where a state is if `init` has got some of the backend's arguments.
    const { directory, workspace } = state.source.options;
    const namesakes = others.filter(
      ({ options }) => options.directory === directory && options.workspace === workspace,
    );
    const states = await Promise.all(namesakes.map(({ name }) => picture.stateOf(name)));
    return states.some(({ kind }) => kind === "unknown");
  };
}

async function stateOfRoot(root: Root, project: Project): Promise<StateOfRoot> {
  const { value: settings } = await settingsInUse(project);
  invariant(settings !== undefined, "the project's backend is resolved");
  const { workspace, env, dataDirectory } = project;
  return {
    source: { ...root, options: { ...root.options, workspace, env } },
    settings,
    record: dataDirectory.backendState,
  };
}

function byName(a: StateOfRoot, b: StateOfRoot): number {
  return compareStrings(a.source.name, b.source.name);
}

function inWorkspace(state: StateOfRoot, workspace: string): StateOfRoot {
  return { ...state, source: { ...state.source, options: { ...state.source.options, workspace } } };
}

function addressOf({ source, settings: { type, config } }: StateOfRoot) {
  const { directory, workspace, env = {} } = source.options;
  return { directory, workspace, env, type: type.name, config };
}

/** A text that is equal for two states only if they are the same. */
function placeOf(state: StateOfRoot): string {
  return statePlace(addressOf(state)) ?? JSON.stringify([state.record, state.source.options.workspace]);
}
