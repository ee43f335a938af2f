import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  abbreviatedNameList,
  isAtOrBelow,
  isOutside,
  matchesPatternTypedIn,
  mixedPatternError,
  reachOfPattern,
  rootError,
  stageAdvice,
  stagePrefixesOf,
} from "@landform/repository/roots";
import type { Filter } from "@landform/terragrunt";
import type { AffectedRoots } from "../changes/affected-roots.js";
import { type Root, type RootSet, type RootsRun, rootNamesInWorkingDirectory } from "../root.js";
import { filterRoots, followsDependentsOfChanges, hasGitRange } from "./filter-roots.js";
import { isTargeted } from "./root-addresses.js";
import {
  assumedUnaffectedNotes,
  doubtWarnings,
  emptySelectionNotes,
  exclusionNotes,
  leftInDoubtNotes,
  reasonNotes,
} from "./selection-notes.js";

/** Which roots an operation works on. By default, all at or below the working directory. */
export interface RootSelection {
  /**
   * Paths or patterns that each select the roots at or below them. A leading `=` omits those below, a leading `!`
   * excludes the roots, and a trailing `@NAME` selects one environment.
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
  /** A pattern for stages selects no declared environment, as in a destroy. */
  readonly sparesDeclared?: boolean;
}

interface AffectedSearch {
  /** Further roots that count as changed. */
  readonly also?: readonly string[];
  /** Download the modules that are not installed, to see whether they make a root a dependent. */
  readonly fetchesAllModules?: boolean;
}

export function sparedNote(names: readonly string[]): string {
  return `Left unchanged, because they are permanent environments and -root did not name them: ${abbreviatedNameList(names)}.`;
}

/** The roots that a selection names, without the dependencies and dependents that it adds to those. Undefined after errors. */
export async function matchRoots(
  set: RootSet,
  selection: RootSelection,
  run: RootsRun,
  search: AffectedSearch = {},
): Promise<(AffectedRoots & { readonly leftOut: readonly string[] }) | undefined> {
  const { roots: patterns = [], names: only, changedSince } = selection;
  const filters = [...(selection.filters ?? []), ...(set.storedFilters ?? [])];
  const names = [...set.roots.keys()];
  const changed = await rootsBeforePatterns(set, { ...selection, filters }, run, search);
  const matches = (name: string, pattern: string): boolean => {
    const root = set.roots.get(name);
    if (root === undefined) return false;
    if (pattern.startsWith("=")) return matchesPatternTypedIn(set.directory, root, pattern.slice(1));
    return matchesPatternTypedIn(set.directory, root, pattern, isAtOrBelow);
  };
  const included = patterns.filter((each) => !each.startsWith("!"));
  const excluded = patterns.flatMap((each) => (each.startsWith("!") ? each.slice(1) : []));
  const all = [...set.roots.values()];
  const isDestroy = run.options?.mode === "destroy";
  const isStage = (name: string): boolean => set.roots.get(name)?.settings.isStage === true;
  const forStages = included.filter((each) => reachOfPattern(each, all) === "stages");
  const mixed = included.filter((each) => isDestroy && reachOfPattern(each, all) === "mixed");
  // Stages come and go, so a pattern or an exclusion for them need not match any.
  const allowsStages = (pattern: string): boolean => {
    const [, place, environment = ""] = /^(.*)@([^@/]+)$/.exec(pattern) ?? [];
    const prefixes = stagePrefixesOf(all.filter(({ name }) => matches(name, `${place}@*`)));
    return [...forStages, ...excluded].includes(pattern) && prefixes.some((prefix) => environment.startsWith(prefix));
  };
  // An exact exclusion need not match, because scripts for Terragrunt also exclude directories that have no unit.
  const unmatched = [...included, ...excluded.filter((each) => !each.startsWith("="))]
    .filter((pattern) => !names.some((name) => matches(name, pattern)) && !matchesRemoved(set, pattern))
    .filter((pattern) => !excluded.includes(pattern) || !matchesUnknownStacks(set, pattern))
    .filter((pattern) => !allowsStages(pattern) && !mixed.includes(pattern))
    .map((pattern) => {
      const fromRootsFile = set.past?.naming.shown(pattern) ?? pattern;
      const advice = names.some((name) => matches(name, fromRootsFile))
        ? `Paths start in the current directory. Did you mean "${fromRootsFile}"?`
        : listOfRoots(set);
      return rootError("Root not found", `"${pattern}" matches no root. ${advice}`);
    });
  const problems = [...changed.diagnostics, ...unmatched, ...mixed.map((each) => mixedPatternError(each, all))];
  run.report(undefined, problems);
  if (hasErrors(problems)) return undefined;
  const onlyForStages = isDestroy || selection.sparesDeclared ? forStages.filter(allowsStages) : [];
  // Filters select a root outside the working directory only through dependencies.
  const isIncluded = (name: string): boolean =>
    included.length > 0
      ? included.some((each) => matches(name, each) && (isStage(name) || !onlyForStages.includes(each)))
      : !isOutside(name) || filters.length > 0 || !!only;
  const wanted = new Set(changed.value.names.filter(isIncluded));
  for (const name of wanted)
    for (const other of set.roots.get(name)?.settings.wants ?? [])
      if (!isStage(name) || isStage(other)) wanted.add(other);
  const leftOut = names.filter((name) => excluded.some((each) => matches(name, each)));
  const asked = all.filter(({ name }) => wanted.has(name) && !leftOut.includes(name));
  const runnable = asked.filter((root) => !isExcluded(root, selection));
  const matched = runnable.filter((root) => isTargeted(root, run.options));
  const namesOf = (roots: readonly Root[]): readonly string[] => roots.map(({ name }) => name);
  const steps = {
    changed: changed.value.names.filter((name) => !isOutside(name) || wanted.has(name)),
    included: [...wanted],
    notLeftOut: namesOf(asked),
    notExcluded: namesOf(runnable),
  };
  const whyEmpty =
    forStages.length > 0 && wanted.size === 0 && changedSince === undefined
      ? [`No stage matches ${forStages.join(" or ")}.`]
      : emptySelectionNotes(steps, changedSince, filters.length > 0);
  const spared = names.filter((name) => !isIncluded(name) && onlyForStages.some((each) => matches(name, each)));
  const notes = [
    ...(isDestroy && spared.length > 0 ? [sparedNote(spared)] : []),
    ...(runnable.length < asked.length ? exclusionNotes(asked, set) : []),
    ...(matched.length === 0 ? whyEmpty : []),
  ];
  const { reasons, doubts, isDoubtSelected, assumedUnaffected = [] } = changed.value;
  const isAsked = (name: string): boolean => isIncluded(name) && set.roots.has(name) && !leftOut.includes(name);
  const inDoubt = new Map([...(doubts ?? [])].filter(([name]) => isAsked(name)));
  for (const note of reasonNotes(namesOf(matched), reasons)) run.onSelected?.(note);
  if (isDoubtSelected) run.report(undefined, doubtWarnings(inDoubt));
  else notes.push(...leftInDoubtNotes(inDoubt, namesOf(matched)));
  notes.push(...assumedUnaffectedNotes(assumedUnaffected.filter((name) => isAsked(name) && !wanted.has(name))));
  for (const note of notes) run.onLeftOut?.(note);
  for (const root of asked) if (isExcluded(root, selection)) run.onStage?.(root.name, "excluded");
  for (const { name } of matched) run.onStage?.(name, "selected");
  return { ...changed.value, names: namesOf(matched), leftOut };
}

/**
 * The roots that changes and filters select. The dependents of changed roots are added here, so that a pattern or the
 * working directory cannot hide the root that has changed.
 */
async function rootsBeforePatterns(
  set: RootSet,
  { names: only, changedSince, filters = [], withDependents = false }: RootSelection,
  run: RootsRun,
  { also = [], fetchesAllModules = false }: AffectedSearch,
): Promise<WithDiagnostics<AffectedRoots & { readonly isDoubtSelected?: boolean }>> {
  if (changedSince === undefined)
    return { value: filterRoots(set, filters, { names: only ?? [...set.roots.keys()], removed: [] }), diagnostics: [] };
  const { changedRoots } = await import("../changes/changed-roots.js");
  const isRange = hasGitRange(filters);
  const search = { searchesOuterRoots: withDependents || followsDependentsOfChanges(filters), skipsUntracked: isRange };
  const { value, diagnostics } = await changedRoots(set, changedSince, search);
  // A doubt is a reason to look at a plan. It is none to destroy a root, and Terragrunt's filters know none.
  const followsDoubt = !isRange && run.options?.mode !== "destroy";
  let affected: AffectedRoots = { ...value, names: [...value.names, ...also.filter((name) => set.roots.has(name))] };
  if (withDependents && !isRange) {
    const { withDependentRoots } = await import("../changes/affected-roots.js");
    affected = await withDependentRoots(set, affected, { followsDoubt, fetchesAllModules }, run);
  }
  const names = [...affected.names, ...(followsDoubt ? (affected.doubts?.keys() ?? []) : [])];
  const filtered = filterRoots(set, filters, {
    ...affected,
    names: names.filter((name) => isRange || set.roots.has(name)),
  });
  return { value: { ...filtered, isDoubtSelected: followsDoubt }, diagnostics };
}

export function isExcluded({ unit }: Pick<Root, "unit">, { withExcluded }: RootSelection): boolean {
  return unit?.isExcluded === true && withExcluded !== true;
}

/** Whether a pattern matches a removed root. Pipelines keep naming a directory after its last root is destroyed. */
function matchesRemoved({ directory, past }: RootSet, pattern: string): boolean {
  return (past?.removals ?? []).some(({ from: name }) => {
    const instance = /@([^/@]+)$/.exec(name)?.[1];
    const root = { name, settings: instance === undefined ? {} : { instance } };
    return matchesPatternTypedIn(directory, root, pattern.replace(/^=/, ""), isAtOrBelow);
  });
}

/** An app that is excluded is not run, so none of its stacks may exist. */
function matchesUnknownStacks({ directory, unknownStacks = [] }: RootSet, pattern: string): boolean {
  return unknownStacks.some((name) => matchesPatternTypedIn(directory, { name, settings: {} }, pattern, isAtOrBelow));
}

/** A sentence that names the roots at or below the working directory. */
function listOfRoots(set: RootSet): string {
  const names = rootNamesInWorkingDirectory(set).map((name) => (name === "." ? "the current directory" : name));
  return `The roots are: ${names.join(", ")}.${stageAdvice([...set.roots.values()])}`;
}
