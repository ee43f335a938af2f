import path from "node:path";
import { type Diagnostic, hasErrors, type SourceLookup } from "@landform/diagnostics";
import { sharedStateErrors, sharedStateWarnings } from "@landform/repository/picture";
import { abbreviatedNameList } from "@landform/repository/roots";
import type { AffectedRoots } from "../changes/affected-roots.js";
import type { LinkedRoot, LinkedRoots } from "../link/link-roots.js";
import type { Purpose } from "../link/load-root.js";
import { RootLoader } from "../link/root-loader.js";
import type { RootSet, RootsRun } from "../root.js";
import { withPreparedUnits } from "../units/unit-runs.js";
import { isExcluded, matchRoots, type RootSelection, sparedNote } from "./match-roots.js";
import { dependenciesOfRoots, dependentsOfRoots } from "./related-roots.js";
import { addressErrorsInRoot, isTargeted, rootNameProblems } from "./root-addresses.js";
import { cycleErrors, inDependencyOrder } from "./root-conflicts.js";
import { sharedDirectoryErrors } from "./shared-programs.js";
import { foreignFileErrors } from "./variable-files.js";

export type { RootSelection };

export interface SelectedRoots extends LinkedRoots {
  /** The names of the selected roots, in dependency order. */
  readonly selected: readonly string[];
  /** The roots that only `withDependencies` has brought into the selection. */
  readonly addedDependencies: readonly string[];
  /** The declared roots that only a dependency links to the selection of a stage. A plan leaves them out. */
  readonly addedToStages: readonly string[];
  /** The roots that have been removed since the revision of `changedSince`. */
  readonly removed?: readonly string[];
  /**
   * The unselected roots whose dependencies could not be resolved. Set by a caller that has searched for dependents
   * itself.
   */
  readonly unlinked?: readonly string[];
  /** The unselected roots whose dependencies could not be resolved. Empty unless the selection follows changes. */
  readonly findUnlinked: () => Promise<readonly string[]>;
}

/**
 * Select roots, and load them with the other roots that their dependency graph needs. Undefined after reporting errors.
 * Problems are errors only in selected roots, and not even there if `purpose` is "graph".
 */
export async function selectRoots(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  purpose: Purpose = "run",
): Promise<SelectedRoots | undefined> {
  const {
    names: matched,
    removed = [],
    uninstalled = [],
    leftOut = [],
  } = (await matchRoots(set, selection, run)) ?? {};
  if (matched === undefined) return undefined;
  const needed = includesDependenciesOrDependents(selection)
    ? new Set(await (await import("./linked-units.js")).rootsToInitialize(set, matched, selection, run))
    : matched;
  const loader = await RootLoader.open(await withPreparedUnits(set, needed, run), { ...run, purpose });
  const { picture } = loader;
  const { wanted, dependencies } = await loadSelection(loader, matched, selection);
  const chosen = new Set([...wanted, ...dependencies]);
  for (const name of chosen) {
    const root = set.roots.get(name);
    if (root === undefined || isExcluded(root, selection) || leftOut.includes(name)) chosen.delete(name);
  }
  const addedToStages = declaredRootsAddedToStages(set, matched, chosen);
  // A stage runs a branch's code, which must not reach a declared root. Commands such as `init` still need those roots.
  const spared = purpose === "run" || run.options?.mode === "destroy" ? addedToStages : [];
  for (const name of spared) chosen.delete(name);
  if (spared.length > 0) run.onLeftOut?.(sparedNote(spared));
  const undeclared = await loader.undeclaredVariables([...chosen]);
  run.report(undefined, undeclared, set.sources);
  if (hasErrors(undeclared)) return undefined;
  const sharedStates = await sharedStateErrors(picture, chosen);
  const possiblyShared = purpose === "run" ? await sharedStateWarnings(picture, chosen) : [];
  const linked = await loader.link();
  const { roots } = linked;
  let hasFailed = false;
  const report: RootsRun["report"] = (root, found, sources) => {
    hasFailed ||= purpose === "run" && hasErrors(found);
    run.report(root, purpose === "run" ? found : found.map((each) => ({ ...each, severity: "warning" })), sources);
  };
  const members = [...roots.values()].filter(({ name }) => chosen.has(name));
  for (const [root, found] of problemsOf(members, run))
    report(root.name, found, withFallbackSources(root.project.lookup, set.sources));
  report(undefined, [
    ...unloadableRootWarnings([...roots.values()].filter(({ name }) => !chosen.has(name))),
    ...uninstalledModuleWarnings(uninstalled.filter((name) => !chosen.has(name))),
    ...sharedStates,
    ...possiblyShared,
    ...cycleErrors(linked, chosen),
    ...(purpose === "run" ? [...sharedDirectoryErrors(members), ...variableFileErrorsOf(members, set)] : []),
    ...rootNameProblems(set, chosen, run.options),
  ]);
  const selected = inDependencyOrder(linked).filter((name) => chosen.has(name));
  const hasTargets = (run.options?.targets ?? []).length > 0;
  const addedDependencies = members
    .filter((root) => !wanted.has(root.name) && !(hasTargets && isTargeted(root, run.options)))
    .map(({ name }) => name);
  const followsChanges = selection.changedSince !== undefined || selection.withDependents === true;
  const findUnlinked = async () =>
    followsChanges
      ? (await picture.withUnknownUpstream()).filter((name) => !chosen.has(name) && loader.isMember(name))
      : [];
  return hasFailed ? undefined : { ...linked, selected, addedDependencies, addedToStages, removed, findUnlinked };
}

/** Load the `matched` roots, and those that the selection adds. `wanted` has the matched ones and the added dependents. */
async function loadSelection(
  loader: RootLoader,
  matched: readonly string[],
  { withDependencies, withDependents }: RootSelection,
): Promise<{ readonly wanted: ReadonlySet<string>; readonly dependencies: readonly string[] }> {
  // Load them first, so that the picture needs no outlines of them.
  await loader.loadWithDependencies(matched);
  const dependents = withDependents ? await dependentsOfRoots(loader.picture, matched) : [];
  await loader.loadWithDependencies(dependents);
  const dependencies = withDependencies ? await dependenciesOfRoots(loader.picture, matched) : [];
  return { wanted: new Set([...matched, ...dependents]), dependencies };
}

/** The declared roots that are `chosen` only as dependencies or dependents, if a stage is among the `matched` roots. */
function declaredRootsAddedToStages(
  { roots }: RootSet,
  matched: readonly string[],
  chosen: ReadonlySet<string>,
): readonly string[] {
  const isStage = (name: string): boolean => roots.get(name)?.settings.isStage === true;
  return matched.some(isStage) ? [...chosen].filter((name) => !isStage(name) && !matched.includes(name)) : [];
}

/** Errors for the environments that a `-var-file` for all roots gives the file of another. */
function variableFileErrorsOf(roots: readonly LinkedRoot[], { past }: RootSet): readonly Diagnostic[] {
  return roots.flatMap(({ name, settings, former, options: { directory, variables = [] } }) =>
    past && !former ? foreignFileErrors({ name, directory, settings, variables }, past.naming) : [],
  );
}

/**
 * The problems of each root. A mistake in a shared file, or a warning that several roots have word for word, is listed for the
 * first, and names the others.
 */
function problemsOf(roots: readonly LinkedRoot[], run: RootsRun): ReadonlyMap<LinkedRoot, readonly Diagnostic[]> {
  const all = roots.flatMap((root) =>
    [...root.diagnostics, ...addressErrorsInRoot(root, run.options)].map((problem) => ({ root, problem })),
  );
  const same = Map.groupBy(all, ({ root, problem: { severity, summary, detail, subject } }) => {
    if (subject) return JSON.stringify([summary, detail, path.resolve(subject.filename), subject.start.byte]);
    return JSON.stringify([summary, detail, severity === "error" && root.name]);
  });
  const problems = new Map(roots.map((root): [LinkedRoot, Diagnostic[]] => [root, []]));
  for (const [first, ...rest] of same.values()) {
    if (first === undefined) continue;
    const { root, problem } = first;
    const others = [...new Set(rest.flatMap((each) => (each.root === root ? [] : each.root.name)))];
    const detail = `${problem.detail}\n\nThe same holds for ${abbreviatedNameList(others)}.`;
    problems.get(root)?.push(others.length === 0 ? problem : { ...problem, detail });
  }
  return problems;
}

export function withFallbackSources(own: SourceLookup, other: SourceLookup): SourceLookup {
  return { ...own, source: (file) => own.source(file) ?? other.source(file) };
}

/** The names of the selected roots. It also chooses their dialects. The roots need not be initialized. */
export async function selectNames(set: RootSet, selection: RootSelection, run: RootsRun) {
  const names = await matchNames(set, selection, run);
  await chooseDialects(set, names ?? []);
  return names;
}

/**
 * Like `selectNames`, for a caller that does not run the roots. They are loaded only if dependencies or dependents are
 * selected too.
 */
export async function matchNames(set: RootSet, selection: RootSelection, run: RootsRun) {
  if (!includesDependenciesOrDependents(selection)) return (await matchRoots(set, selection, run))?.names;
  // Pass on only errors about the whole set, because the command reports each root's own problems later.
  const report: RootsRun["report"] = (root, ...found) => root === undefined && run.report(root, ...found);
  return (await selectRoots(set, selection, { ...run, report }, "graph"))?.selected;
}

/**
 * The roots changed since a revision, or all without one, plus those in `also`, plus their dependents at or below the
 * working directory. No root is initialized. Returns undefined after reporting errors.
 */
export function affectedRoots(
  set: RootSet,
  changedSince: string | undefined,
  also: readonly string[],
  run: RootsRun,
): Promise<AffectedRoots | undefined> {
  return matchRoots(set, { changedSince, withDependents: true }, run, { also, fetchesAllModules: true });
}

async function chooseDialects({ roots }: RootSet, names: readonly string[]): Promise<void> {
  await Promise.all(names.map(async (name) => roots.get(name)?.chooseDialect?.()));
}

function includesDependenciesOrDependents({ withDependencies, withDependents }: RootSelection): boolean {
  return withDependencies === true || withDependents === true;
}

function uninstalledModuleWarnings(names: readonly string[]): readonly Diagnostic[] {
  if (names.length === 0) return [];
  const detail = `These roots are not selected, but call modules that are not installed and could read a changed file: ${abbreviatedNameList(names)}. Run init -all to include them.`;
  return [{ severity: "warning", summary: "Modules are not searched", detail }];
}

/**
 * A warning about the unselected roots that cannot be loaded, so that their dependencies are unknown. A root that only
 * lacks `init` is not listed.
 */
function unloadableRootWarnings(others: readonly LinkedRoot[]): readonly Diagnostic[] {
  const names = others
    .filter(
      ({ diagnostics, location, project }) =>
        hasErrors(diagnostics) && (location === undefined || project.rootErrors.length > 0),
    )
    .map(({ name }) => name);
  if (names.length === 0) return [];
  const detail = `These roots are not selected and cannot be loaded, so their relation to the selected roots is unknown: ${names.join(", ")}. Initialize or validate them to see why.`;
  return [{ severity: "warning", summary: "Root is ignored", detail }];
}
