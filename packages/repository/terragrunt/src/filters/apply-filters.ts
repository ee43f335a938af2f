import path from "node:path";
import { addToGroup } from "@landform/diagnostics";
import { isWithin, matchesGlob, matchesName, withSlashes } from "@landform/system";
import { pinsReleaseBefore } from "../pinned-release.js";
import type { Direction, Filter, FilterTarget, FilterTerm } from "./parse-filter.js";

/** What filters choose from: a unit, a stack, another root or a file. */
export interface Filterable {
  readonly name: string;
  /** From the base directory, with forward slashes. It starts with `..` if the item is external. */
  readonly path: string;
  readonly type?: "unit" | "stack";
  /** The names of other items. */
  readonly dependencies?: readonly string[];
  /** The files that its Terragrunt configuration reads, as absolute paths. */
  readonly reading?: () => readonly string[];
  readonly source?: string | undefined;
  /** Whether the unit differs from the Git revision that the filters name. */
  readonly hasChanged?: boolean;
}

/**
 * The items that `filters` select, in their order. `base` is an absolute path. The result is the union of the filters,
 * minus the matches of each filter whose terms all start with `!` (before Terragrunt 1.1: whose first term does).
 * External items are selected only through dependencies or dependents.
 */
export function applyFilters<Item extends Filterable>(
  filters: readonly Filter[],
  items: readonly Item[],
  base: string,
): readonly Item[] {
  const edges = edgesOf(items);
  const own = items.filter((item) => !isExternal(item.path));
  const paths = new Map(items.map((item) => [item.name, item.path]));
  const reach = (start: readonly string[], term: FilterTerm, direction: Direction): ReadonlySet<string> => {
    const boundary = term.boundaries[direction];
    const isInside = (name: string): boolean =>
      boundary === undefined || isWithin(path.resolve(base, paths.get(name) ?? name), path.resolve(base, boundary));
    return namesReachableFrom(start, (name) => edges[direction].get(name)?.filter(isInside) ?? [], term[direction]);
  };
  const reachedByExternalChanges = (term: FilterTerm): readonly string[] => {
    const changed = items.filter((item) => item.hasChanged && isExternal(item.path)).map(({ name }) => name);
    const reached = reach(changed, term, "dependents");
    return own.map(({ name }) => name).filter((name) => reached.has(name));
  };
  const named = (term: FilterTerm): ReadonlySet<string> => {
    const start = (followsEdges(term) ? own : items).filter((item) => matches(item, term.target, base));
    const names = start.map(({ name }) => name);
    return new Set([
      ...(term.omitsTarget ? [] : names),
      ...reach(names, term, "dependencies"),
      ...reach(names, term, "dependents"),
      ...(term.target.kind === "changes" ? reachedByExternalChanges(term) : []),
    ]);
  };
  const intersect = (filter: Filter): readonly Item[] =>
    filter.reduce<readonly Item[]>(
      (left, term) => {
        const names = named(term);
        return left.filter(({ name }) => names.has(name) !== term.isNegated);
      },
      followsEdges(filter[0]) ? items : own,
    );
  const { adding, negations } = splitFilters(filters, base);
  const added = new Set(adding.length === 0 ? own : adding.flatMap(intersect));
  const taken = new Set(negations.flatMap((term) => [...named(term)]));
  return items.filter((item) => added.has(item) && !taken.has(item.name));
}

/**
 * Patterns as for `-root` that select at least what `filters` do, whatever the items are. Only paths narrow them, and without
 * a pattern that includes something, anything may be selected.
 */
export function reachOfFilters(filters: readonly Filter[], base: string): readonly string[] {
  const { adding, negations } = splitFilters(filters, base);
  const pathsOf = (term: FilterTerm): readonly string[] =>
    term.target.kind === "path" && !followsEdges(term) ? [relativePath(base, term.target.pattern)] : [];
  const included = adding.map((terms) => terms.filter((term) => !term.isNegated).flatMap(pathsOf)[0]);
  const excluded = negations.flatMap(pathsOf).filter((pattern) => pattern.endsWith("/**"));
  return [...(included.every((each) => each !== undefined) ? included : []), ...excluded.map((each) => `!${each}`)];
}

/** The filters that add items, and the terms that take some away again. */
function splitFilters(filters: readonly Filter[], base: string) {
  const takesAway = (filter: Filter): boolean =>
    filter.every(isNegated) || (filter[0].isNegated && pinsReleaseBefore(base, [1, 1]) === true);
  return {
    adding: filters.filter((filter) => !takesAway(filter)),
    negations: filters.filter(takesAway).flatMap((terms) => terms.filter(isNegated)),
  };
}

/** Whether a stack file in `directory` is generated. As in Terragrunt, only the filters with `type=stack` decide that. */
export function selectsStack(filters: readonly Filter[], directory: string, base: string): boolean {
  const isAboutStacks = ({ target, isNegated }: FilterTerm): boolean =>
    target.kind === "type" && target.pattern === (isNegated ? "unit" : "stack");
  const name = relativePath(base, directory);
  const stack: Filterable = { name, path: name, type: "stack", hasChanged: true };
  const deciding = filters.filter((terms) => terms.some(isAboutStacks));
  return deciding.length === 0 || applyFilters(deciding, [stack], base).length > 0;
}

/** Whether a filter uses the dependencies, the source or the files of units, which only evaluating them shows. */
export function needsEvaluatedUnits(filters: readonly Filter[]): boolean {
  return filters.flat().some((term) => followsEdges(term) || ["reading", "source"].includes(term.target.kind));
}

function isExternal(relative: string): boolean {
  return relative === ".." || relative.startsWith("../");
}

/** The path from `base` with forward slashes, or `.`. */
export function relativePath(base: string, file: string): string {
  return withSlashes(path.relative(base, path.resolve(base, file))) || ".";
}

function matches(item: Filterable, target: FilterTarget, base: string): boolean {
  if (target.kind === "changes") return item.hasChanged === true;
  const { pattern } = target;
  switch (target.kind) {
    case "name":
      return matchesName(path.basename(path.resolve(base, item.path)), pattern);
    case "path": {
      const wanted = relativePath(base, pattern);
      return isExternal(item.path) === isExternal(wanted) && matchesPath(item.path, wanted);
    }
    case "reading":
      return (item.reading?.() ?? []).some((file) =>
        matchesPath(relativePath(base, file), relativePath(base, pattern)),
      );
    case "source":
      return item.source !== undefined && matchesGlob(item.source, pattern);
    case "type":
      return item.type === pattern;
    case "external":
      return String(isExternal(item.path)) === pattern;
  }
}

/** At the start or the end of a longer pattern, `**` stands for at least one step. */
function matchesPath(file: string, pattern: string): boolean {
  return matchesGlob(file, pattern.replace(/\/\*\*$/, "/*/**").replace(/^\*\*\//, "*/**/"));
}

function isNegated(term: FilterTerm): boolean {
  return term.isNegated;
}

function followsEdges({ dependencies, dependents }: FilterTerm): boolean {
  return dependencies > 0 || dependents > 0;
}

function edgesOf(items: readonly Filterable[]) {
  const dependents = new Map<string, string[]>();
  for (const { name, dependencies = [] } of items) for (const each of dependencies) addToGroup(dependents, each, name);
  return { dependencies: new Map(items.map(({ name, dependencies = [] }) => [name, dependencies])), dependents };
}

/** The names that at least one and at most `depth` edges lead to. */
function namesReachableFrom(
  start: readonly string[],
  neighboursOf: (name: string) => readonly string[],
  depth: number,
): Set<string> {
  const found = new Set<string>();
  for (let front = start, steps = 0; steps < depth && front.length > 0; steps++) {
    front = [...new Set(front.flatMap((name) => neighboursOf(name)))].filter((name) => !found.has(name));
    for (const name of front) found.add(name);
  }
  return found;
}
