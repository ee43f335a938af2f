import path from "node:path";
import { reachable } from "@landform/dag";
import { type Diagnostic, groupBy, hasErrors, type SourceLookup } from "@landform/diagnostics";
import { isAtOrBelow, isOutside, matchesPatternTypedIn } from "@landform/repository/roots";
import type { Filter } from "@landform/terragrunt";
import type { ChangedRoots } from "../changes/changed-roots.js";
import type { Dependents } from "../changes/find-dependents.js";
import type { LinkedRoot, LinkedRoots } from "../link/link-roots.js";
import type { Purpose } from "../link/load-root.js";
import { inDependencyOrder, sharedStateAndCycleErrors } from "../link/root-conflicts.js";
import { RootLoader } from "../link/root-loader.js";
import {
  abbreviatedNameList,
  declaredDependencies,
  type Root,
  type RootSet,
  type RootsRun,
  rootError,
  rootNamesInWorkingDirectory,
} from "../root.js";
import { withPreparedUnits } from "../units/unit-runs.js";
import { filterRoots } from "./filter-roots.js";
import { addressErrorsInRoot, isTargeted, rootNameProblems } from "./root-addresses.js";
import { emptySelectionNotes, exclusionNotes } from "./selection-notes.js";
import { sharedDirectoryErrors } from "./shared-programs.js";

/** Which roots an operation works on. By default, all at or below the working directory. */
export interface RootSelection {
  /**
   * Paths or patterns that each select the roots at or below them. A leading `=` omits those below, a leading `!`
   * excludes the roots, and a trailing `@NAME` selects one instance.
   */
  readonly roots?: readonly string[] | undefined;
  /** Terragrunt's filters, which narrow the selection further. If they have Git ranges, `changedSince` is the revision of those. */
  readonly filters?: readonly Filter[] | undefined;
  /** Select exactly the roots with these names, instead of using `changedSince`. */
  readonly names?: readonly string[] | undefined;
  /** Keep only the roots that have changed since this Git revision. */
  readonly changedSince?: string | undefined;
  /** Add what the selected roots depend on. */
  readonly withDependencies?: boolean | undefined;
  /** Add what depends on the selected roots. */
  readonly withDependents?: boolean | undefined;
  /** Keep the units that `skip` or an `exclude` block leaves out. */
  readonly withExcluded?: boolean | undefined;
}

export interface SelectedRoots extends LinkedRoots {
  /** The names of the selected roots, in dependency order. */
  readonly selected: readonly string[];
  /** The roots that have been removed since the revision of `changedSince`. */
  readonly removed?: readonly string[];
  /**
   * The unselected roots whose dependencies could not be resolved. Set by a caller that has searched for dependents
   * itself.
   */
  readonly unlinked?: readonly string[];
  /** Load the roots that may depend on a selected one. Only the notes on a plan need them. */
  readonly loadDependents: (name: string, depth: "direct" | "all") => Promise<WithDependents>;
}

export interface WithDependents {
  readonly roots: readonly Pick<LinkedRoot, "name" | "dependsOn" | "reads">[];
  /** The unselected roots whose dependencies could not be resolved. Set only for a selection by changes. */
  readonly unlinked: readonly string[];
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
  const loader = new RootLoader(await withPreparedUnits(set, needed, run), run, purpose);
  const chosen = await loadSelection(loader, matched, selection);
  const undeclared = await loader.undeclaredVariables([...chosen]);
  run.report(undefined, undeclared, set.sources);
  if (hasErrors(undeclared)) return undefined;
  const linked = loader.link();
  const { roots } = linked;
  for (const root of roots.values())
    if (isExcluded(root, selection) || leftOut.includes(root.name)) chosen.delete(root.name);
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
    ...sharedStateAndCycleErrors(linked, chosen),
    ...(purpose === "run" ? sharedDirectoryErrors(members) : []),
    ...rootNameProblems(set, chosen, run.options),
  ]);
  const selected = inDependencyOrder(linked).filter((name) => chosen.has(name));
  const followsChanges = selection.changedSince !== undefined || selection.withDependents === true;
  const loadDependents: SelectedRoots["loadDependents"] = async (name, depth) => {
    await loader.loadDependents([name], depth);
    const unlinked = followsChanges ? loader.namesWithUnknownLinks().filter((other) => !chosen.has(other)) : [];
    const units = (await set.unevaluated?.open()) ?? [];
    const ofUnits = units.map((unit) => ({ name: unit.name, dependsOn: declaredDependencies(unit), reads: [] }));
    return { roots: [...loader.link().roots.values(), ...ofUnits], unlinked };
  };
  return hasFailed ? undefined : { ...linked, selected, removed, loadDependents };
}

/**
 * Load the `matched` roots, and return their names plus any dependencies and dependents that the selection asks for.
 */
async function loadSelection(
  loader: RootLoader,
  matched: readonly string[],
  { withDependencies, withDependents }: RootSelection,
): Promise<Set<string>> {
  let dependents: Iterable<string> = [];
  if (withDependents) {
    await loader.loadDependents(matched, "all");
    dependents = reachable(loader.link().graph, matched, "dependents");
  }
  await loader.loadWithDependencies([...matched, ...dependents]);
  const dependencies = withDependencies ? reachable(loader.link().graph, matched, "dependencies") : [];
  return new Set([...matched, ...dependencies, ...dependents]);
}

/**
 * The problems of each root. A mistake in a shared file, or a warning that several roots have word for word, is listed for the
 * first, and names the others.
 */
function problemsOf(roots: readonly LinkedRoot[], run: RootsRun): ReadonlyMap<LinkedRoot, readonly Diagnostic[]> {
  const all = roots.flatMap((root) =>
    [...root.diagnostics, ...addressErrorsInRoot(root, run.options)].map((problem) => ({ root, problem })),
  );
  const same = groupBy(all, ({ root, problem: { severity, summary, detail, subject } }) => {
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
export async function affectedRoots(
  set: RootSet,
  changedSince: string | undefined,
  also: readonly string[],
  run: RootsRun,
): Promise<(ChangedRoots & Partial<Pick<Dependents, "unlinked">>) | undefined> {
  const changed = await matchRoots(set, { changedSince }, run);
  const start = [...(changed?.names ?? []), ...also.filter((name) => set.roots.has(name) && !isOutside(name))];
  if (changed === undefined || changedSince === undefined || start.length === 0) return changed;
  const { findDependents } = await import("../changes/find-dependents.js");
  const { names, ...others } = await findDependents(set, start, changed.searched, run);
  const matched = await matchRoots(set, { names: names.filter((name) => !isOutside(name)) }, run);
  return matched && { ...changed, names: matched.names, ...others };
}

async function chooseDialects({ roots }: RootSet, names: readonly string[]): Promise<void> {
  await Promise.all(names.map(async (name) => roots.get(name)?.chooseDialect?.()));
}

export function includesDependenciesOrDependents({ withDependencies, withDependents }: RootSelection): boolean {
  return withDependencies === true || withDependents === true;
}

function isExcluded({ unit }: Pick<Root, "unit">, { withExcluded }: RootSelection): boolean {
  return unit?.isExcluded === true && withExcluded !== true;
}

async function matchRoots(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
): Promise<(ChangedRoots & { readonly leftOut: readonly string[] }) | undefined> {
  const { roots: patterns = [], names: only, changedSince } = selection;
  const filters = [...(selection.filters ?? []), ...(set.storedFilters ?? [])];
  const names = [...set.roots.keys()];
  const unfiltered =
    changedSince === undefined
      ? { value: { names: only ?? names, removed: [] }, diagnostics: [] }
      : await (await import("../changes/changed-roots.js")).changedRoots(set, changedSince);
  const changed =
    filters.length === 0 ? unfiltered : { ...unfiltered, value: filterRoots(set, filters, unfiltered.value) };
  const matches = (name: string, pattern: string): boolean => {
    const root = set.roots.get(name);
    if (root === undefined) return false;
    if (pattern.startsWith("=")) return matchesPatternTypedIn(set.directory, root, pattern.slice(1));
    return matchesPatternTypedIn(set.directory, root, pattern, isAtOrBelow);
  };
  const included = patterns.filter((each) => !each.startsWith("!"));
  const excluded = patterns.flatMap((each) => (each.startsWith("!") ? each.slice(1) : []));
  // An exact exclusion need not match, because scripts for Terragrunt also exclude directories that have no unit.
  const unmatched = [...included, ...excluded.filter((each) => !each.startsWith("="))]
    .filter((pattern) => !names.some((name) => matches(name, pattern)) && !matchesRemoved(set, pattern))
    .map((pattern) => {
      const fromRootsFile = set.past?.naming.shown(pattern) ?? pattern;
      const advice = names.some((name) => matches(name, fromRootsFile))
        ? `Paths start in the current directory. Did you mean "${fromRootsFile}"?`
        : listOfRoots(set);
      return rootError("Root not found", `"${pattern}" matches no root. ${advice}`);
    });
  const problems = [...changed.diagnostics, ...unmatched];
  run.report(undefined, problems);
  if (hasErrors(problems)) return undefined;
  // Filters select a root outside the working directory only through dependencies.
  const isIncluded = (name: string): boolean =>
    included.length > 0
      ? included.some((each) => matches(name, each))
      : !isOutside(name) || filters.length > 0 || !!only;
  const wanted = new Set(changed.value.names.filter(isIncluded));
  for (const name of wanted) for (const other of set.roots.get(name)?.settings.wants ?? []) wanted.add(other);
  const leftOut = names.filter((name) => excluded.some((each) => matches(name, each)));
  const asked = [...set.roots.values()].filter(({ name }) => wanted.has(name) && !leftOut.includes(name));
  const runnable = asked.filter((root) => !isExcluded(root, selection));
  const matched = runnable.filter((root) => isTargeted(root, run.options));
  const namesOf = (roots: readonly Root[]): readonly string[] => roots.map(({ name }) => name);
  const steps = {
    changed: changed.value.names.filter((name) => !isOutside(name) || wanted.has(name)),
    included: [...wanted],
    notLeftOut: namesOf(asked),
    notExcluded: namesOf(runnable),
  };
  const notes = [
    ...(runnable.length < asked.length ? exclusionNotes(asked, set) : []),
    ...(matched.length === 0 ? emptySelectionNotes(steps, changedSince, filters.length > 0) : []),
  ];
  for (const note of notes) run.onLeftOut?.(note);
  for (const root of asked) if (isExcluded(root, selection)) run.onStage?.(root.name, "excluded");
  for (const { name } of matched) run.onStage?.(name, "selected");
  return { ...changed.value, names: namesOf(matched), leftOut };
}

/** Whether a pattern matches a removed root. Pipelines keep naming a directory after its last root is destroyed. */
function matchesRemoved({ directory, past }: RootSet, pattern: string): boolean {
  return (past?.removals ?? []).some(({ from: name }) => {
    const instance = /@([^/@]+)$/.exec(name)?.[1];
    const root = { name, settings: instance === undefined ? {} : { instance } };
    return matchesPatternTypedIn(directory, root, pattern.replace(/^=/, ""), isAtOrBelow);
  });
}

function uninstalledModuleWarnings(names: readonly string[]): readonly Diagnostic[] {
  if (names.length === 0) return [];
  const detail = `These are not selected, but call modules that are not installed and could read a changed file: ${abbreviatedNameList(names)}. Run init -all to include them.`;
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
  const detail = `These are not selected and cannot be loaded, so their relation to the selected roots is unknown: ${names.join(", ")}. Initialize or validate them to see why.`;
  return [{ severity: "warning", summary: "Root is ignored", detail }];
}

/** A sentence that names the roots at or below the working directory. */
function listOfRoots(set: RootSet): string {
  const names = rootNamesInWorkingDirectory(set).map((name) => (name === "." ? "the current directory" : name));
  return `The roots are: ${names.join(", ")}.`;
}
