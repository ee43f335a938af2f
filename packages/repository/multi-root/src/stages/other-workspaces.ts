// The workspaces that the selected roots have besides their own: stages, and those that no roots file declares.
import { type Backend, defaultWorkspace, statePlace } from "@landform/backends";
import { Limiter } from "@landform/dag";
import type { Diagnostic } from "@landform/diagnostics";
import { withTarget } from "@landform/dialect";
import { type Project, settingsInUse } from "@landform/project";
import { Picture } from "@landform/repository/picture";
import { isAtOrBelow, matchesPatternTypedIn, pathOf, sampleSuffix, stagePrefixesOf } from "@landform/repository/roots";
import type { Root, RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/match-roots.js";
import { workspacesOfRoot } from "../select/root-workspaces.js";
import { stateLocationOf } from "../state-location-of.js";
import { stagesLike } from "./list-stages.js";

/** A selected root, with its backend resolved. */
export interface RootWithProject {
  readonly root: Root;
  readonly project: Project;
}

export interface OtherWorkspace {
  /** `uncertain`: it is not declared, and may be another configuration's. */
  readonly kind: "stage" | "undeclared" | "uncertain";
  /** The name of the stage, or else of the directory. If its environments have several backends, of one in this backend. */
  readonly root: string;
  /** With this workspace selected. */
  readonly project: Project;
  readonly backend: Backend;
}

/** Workspaces that could not be listed. */
export interface UnlistedWorkspaces {
  readonly kind: "unlisted";
  /** As in `OtherWorkspace`. For stages it is a pattern, such as `app@pr-*`. */
  readonly root: string;
  readonly diagnostics: readonly Diagnostic[];
  /** False if the backend has failed. True if the credentials or the roots file allow no listing. */
  readonly isLasting: boolean;
}

/** A workspace may have been frozen before it had a state. */
const listing = { withLocked: true };

type Found = OtherWorkspace | UnlistedWorkspaces;

/**
 * Find each state of the `selected` roots' directories that no root of `set` has, once. A root has none if `-root` or
 * `TF_WORKSPACE` names its workspace. This reads no state and creates no workspace.
 */
export async function otherWorkspaces(
  set: RootSet,
  selection: RootSelection,
  selected: readonly RootWithProject[],
  { rootParallelism }: Pick<RootsRun, "rootParallelism">,
): Promise<readonly Found[]> {
  const whole = selected.filter((each) => standsForDirectory(each, set, selection));
  const limiter = new Limiter(rootParallelism);
  const lists = await Promise.all([stagesOf(whole, set, limiter), listedWorkspacesOf(whole, limiter)]);
  const taken = new Set(await Promise.all(selected.map(({ project }) => placeOf(project))));
  const isOfUnselectedRoot = unselectedOwnerTest(set, selected);
  const found: Found[] = [];
  // Stages come first, so that their workspaces are not taken for undeclared ones, even if they are excluded.
  for (const each of lists.flat()) {
    if (each.kind !== "unlisted") {
      const place = await placeOf(each.project);
      if (taken.has(place) || (await isOfUnselectedRoot(each.project))) continue;
      taken.add(place);
    }
    if (!isExcludedStage(each.root, set, selection)) found.push(each);
  }
  return found;
}

/** Whether the root was selected with its whole directory, and not as one environment or workspace. */
function standsForDirectory({ root, project }: RootWithProject, set: RootSet, { roots = [] }: RootSelection): boolean {
  if (project.env.TF_WORKSPACE) return false;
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

async function stagesOf(whole: readonly RootWithProject[], set: RootSet, limiter: Limiter): Promise<readonly Found[]> {
  const withStages = whole.map(({ root }) => root).filter(({ settings }) => settings.stages?.length);
  if (withStages.length === 0 || set.openWithStages === undefined) return [];
  const directories = new Set(withStages.map(pathOf));
  // A stage with a made-up name shows in which backend, and under which workspaces, the real ones are.
  const sampled = await set.openWithStages(stagePrefixesOf(withStages).map((prefix) => prefix + sampleSuffix));
  const roots = [...sampled.value.roots.values()];
  if (roots.length === 0)
    return [...directories].map((root) => ({
      kind: "unlisted",
      root,
      diagnostics: sampled.diagnostics,
      isLasting: true,
    }));
  const samples = roots.filter((root) => root.settings.isStage && directories.has(pathOf(root)));
  const list = async (sample: Root): Promise<readonly Found[]> => {
    const { value: stages, diagnostics, source } = await stagesLike(sample, roots, listing);
    const pattern = `${sample.name.slice(0, -sampleSuffix.length)}*`;
    if (source === undefined) return [{ kind: "unlisted", root: pattern, diagnostics, isLasting: true }];
    return stages.map(({ name, workspace }) => {
      const dialect = withTarget(source.project.dialect, { chdir: set.chdir, root: name });
      return { kind: "stage", root: name, project: { ...source.project, dialect, workspace }, backend: source.backend };
    });
  };
  return (await Promise.all(samples.map((sample) => limiter.run(() => list(sample))))).flat();
}

/** All workspaces of each backend that a directory's environments use. */
async function listedWorkspacesOf(whole: readonly RootWithProject[], limiter: Limiter): Promise<readonly Found[]> {
  const byBackend = new Map<string, RootWithProject>();
  for (const each of whole) {
    const key = JSON.stringify([pathOf(each.root), await placeOf({ ...each.project, workspace: defaultWorkspace })]);
    if (!byBackend.has(key)) byBackend.set(key, each);
  }
  const backendsOf = Map.groupBy(byBackend.values(), ({ root }) => pathOf(root));
  const list = async ({ root: own, project }: RootWithProject): Promise<readonly Found[]> => {
    const root = backendsOf.get(pathOf(own))?.length === 1 ? pathOf(own) : own.name;
    const { value, diagnostics, isDenied = false } = await workspacesOfRoot(project, listing);
    if (value === undefined) return [{ kind: "unlisted", root, diagnostics, isLasting: isDenied }];
    const { backend, names, mayBeShared } = value;
    const kind = mayBeShared ? "uncertain" : "undeclared";
    return names.map((workspace) => ({ kind, root, project: { ...project, workspace }, backend }));
  };
  return (await Promise.all([...byBackend.values()].map((each) => limiter.run(() => list(each))))).flat();
}

/** Returns a function that says whether a project's state is that of a root which is not among `selected`. */
function unselectedOwnerTest(set: RootSet, selected: readonly RootWithProject[]) {
  const names = new Set(selected.map(({ root }) => root.name));
  const others = [...set.roots.values()].filter(({ name }) => !names.has(name));
  const picture = new Picture(others, { scanner: set.scanner });
  return async (project: Project): Promise<boolean> => {
    const location = others.length === 0 ? undefined : await stateLocationOf(project);
    if (location !== undefined && (await picture.ownersOf(location)).length > 0) return true;
    // The files do not show where a state is if `init` has got some of the backend's arguments.
    const namesakes = others.filter(
      ({ options }) => options.directory === project.directory && options.workspace === project.workspace,
    );
    const states = await Promise.all(namesakes.map(({ name }) => picture.stateOf(name)));
    return states.some(({ kind }) => kind === "unknown");
  };
}

/** A text that is equal for two projects only if they have the same state. */
async function placeOf(project: Project): Promise<string> {
  const { value: settings } = await settingsInUse(project);
  const place = settings && statePlace({ ...project, type: settings.type.name, config: settings.config });
  return place ?? JSON.stringify([project.dataDirectory.backendState, project.workspace]);
}
