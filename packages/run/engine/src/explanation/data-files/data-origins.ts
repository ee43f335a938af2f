import type { Value } from "@landform/cty";
import type { DataPlace, Origin } from "@landform/plan";
import type { Compared } from "../origin-roles.js";
import type { FileUse } from "../use.js";
import { differencesOf } from "./data-entries.js";
import { treeOfValue } from "./data-tree.js";
import { isFolderOf } from "./file-reads.js";
import { instanceFindings, type KeyedInstance } from "./instance-findings.js";
import type { TreeCache } from "./parse-tree.js";
import { candidateAt, type Finding, reachedBy, type Selection } from "./selections.js";
import { valueCandidates, valueFindings } from "./value-findings.js";
import { stepsPerNode, stepsPerText, type WorkBudget } from "./work-budget.js";

/** What one trace collects for `withDataPlaces`. */
export interface DataTrace {
  /** By the `data` of the origin that stands in for each. */
  readonly uses: Map<DataPlace, FileUse>;
  /** The names of the origins that only choose among values, as a key, a condition or a path does. */
  readonly choices: Set<string>;
  /** The names of the origins that take precedence over a fallback. */
  readonly overrides: Set<string>;
  /** The values of the variables among the origins, by their names. */
  readonly variables: Map<string, Value | undefined>;
}

export function createDataTrace(): DataTrace {
  return { uses: new Map(), choices: new Set(), overrides: new Set(), variables: new Map() };
}

export interface DataInput {
  readonly trees: TreeCache;
  readonly searchBudget: WorkBudget;
  readonly compared?: Compared | undefined;
  /** Set if the trace is about why this instance comes or goes. */
  readonly instance?: () => KeyedInstance | undefined;
}

/** `origins` with only those places of data files that may account for the change. */
export function withDataPlaces(origins: readonly Origin[], trace: DataTrace, input: DataInput): readonly Origin[] {
  if (trace.uses.size === 0) return origins;
  const uses = [...trace.uses.values()];
  // The folder of a set of files is taken to be the same as before, unless this very command sets it.
  const isFolder = ({ name, setBy }: Origin): boolean =>
    setBy?.kind !== "command-line" && uses.some(({ read }) => isFolderOf(read, trace.variables.get(name)));
  const ends = endsOf(origins).filter((origin) => origin.hasNewValue || !isFolder(origin));
  const explaining = ends.filter(explainsChange);
  const choosing = ends.filter(({ name, role }) => role === "input" && trace.choices.has(name));
  const findings = search(uses, input, explaining.length > 0);
  const own = findings.length > 0 || explaining.length > 0 ? findings : uses.map((use) => candidateAt(use));
  const hasFallback = own.some(({ use }) => use.isFallback) || explaining.some(({ isFallback }) => isFallback);
  const all = hasFallback ? [...own, ...overridingFiles(uses, own)] : own;
  const overriding = ends.filter(
    ({ name, setBy }) => hasFallback && trace.overrides.has(name) && setBy?.kind === "file",
  );
  const rivals = new Set(all.some(({ evidence }) => evidence) ? [...explaining, ...choosing, ...overriding] : []);
  const distinct = [...Map.groupBy(all, placeOf).values()].flatMap(
    (alike) => alike.find(({ isCertain }) => isCertain) ?? alike.slice(0, 1),
  );
  const byUse = Map.groupBy(distinct, ({ use }) => use);
  const ranks = new Map(Array.from(byUse.keys(), (use, rank) => [use, rank]));
  const useOf = ({ data }: Origin): FileUse | undefined => data && trace.uses.get(data);
  const rankOf = (use: FileUse | undefined): number => (use && ranks.get(use)) ?? ranks.size;
  const rewriteAll = (siblings: readonly Origin[]): readonly Origin[] =>
    siblings.toSorted((a, b) => rankOf(useOf(a)) - rankOf(useOf(b))).flatMap(rewrite);
  const rewrite = (origin: Origin): readonly Origin[] => {
    if (origin.from.length === 0 && !origin.hasNewValue && isFolder(origin)) return [];
    const use = useOf(origin);
    if (use === undefined)
      return [{ ...origin, ...(rivals.has(origin) && { isRival: true }), from: rewriteAll(origin.from) }];
    return (byUse.get(use) ?? []).map(({ use: _, isCertain, ...data }) => ({
      ...origin,
      name: data.filename,
      data,
      ...((!isCertain || rivals.size > 0) && { isUncertain: true }),
    }));
  };
  return rewriteAll(origins);
}

/** The places that may account for the change, likeliest first. Only the files, if that takes more than the budget. */
function search(uses: readonly FileUse[], input: DataInput, isExplained: boolean): readonly Finding[] {
  const { searchBudget: budget, trees } = input;
  budget.startSearch();
  const affordableSelections = (stepsEach: number): readonly Selection[] => {
    const reached = uses.map((use) => ({ use, ...reachedBy(use, trees) }));
    if (!budget.spend(reached.reduce((sum, { nodes }) => sum + nodes * stepsEach, 0))) return [];
    return reached.flatMap(({ use, parts }) => parts.map(({ entry, isAbsent }) => ({ use, entry, isAbsent })));
  };
  const instance = input.instance?.();
  const findings = instance
    ? instanceFindings(uses, () => affordableSelections(stepsPerText), instance)
    : attributeFindings(affordableSelections(stepsPerNode), input, isExplained);
  return budget.isExhausted ? uses.map((use) => candidateAt(use)) : findings;
}

/** More files than this are parts of one collection rather than layers, and naming them all would tell nothing. */
const mostLayers = 3;

/** The files that may have lost an override. A deleted line has no number. */
function overridingFiles(uses: readonly FileUse[], found: readonly Finding[]): readonly Finding[] {
  const named = new Set(found.map(({ filename }) => filename));
  const overriding = uses.filter(({ isOverride, read }) => isOverride && read.kind === "file" && !named.has(read.path));
  const paths = new Set(overriding.map(({ read }) => read.path));
  return paths.size > mostLayers ? [] : overriding.map((use) => candidateAt(use));
}

/** Only a constant or an input is a source. Other values end a trace because their origins are listed elsewhere. */
function explainsChange({ hasNewValue, mayBeSecret, isBoolLiteral, role, changes, changedOutside }: Origin): boolean {
  return (
    changes.length > 0 ||
    changedOutside === true ||
    (hasNewValue === true && (mayBeSecret === true || isBoolLiteral === true || role === "input"))
  );
}

function attributeFindings(
  selections: readonly Selection[],
  { compared, trees, searchBudget }: DataInput,
  isExplained: boolean,
): readonly Finding[] {
  if (selections.length === 0) return [];
  const differences = differencesOf(treeOfValue(compared?.before), treeOfValue(compared?.after), trees);
  const found = valueFindings(selections, differences, searchBudget);
  if (found.length === 0) return isExplained ? [] : valueCandidates(selections, differences);
  // In `sizes[row.size]`, the line with the new value is as it was if the row has changed.
  const places = new Set(found.map(placeOf));
  const choosing = selections
    .filter(({ use, entry, isAbsent }) => use.isChoice && !isAbsent && entry.tree.kind === "scalar")
    .map(({ use, entry }) => candidateAt(use, entry))
    .filter((each) => !places.has(placeOf(each)));
  if (choosing.length === 0) return found;
  const inOtherFiles = choosing.filter(({ filename }) => !found.some((each) => each.filename === filename));
  return [
    ...found.map((each) => ({ ...each, isCertain: false })),
    ...(choosing.length === 1 ? choosing : inOtherFiles),
  ];
}

function placeOf({ filename, line }: Finding): string {
  return `${filename}:${line}`;
}

/** The origins other than data files at which a trace ends. */
function endsOf(origins: readonly Origin[]): readonly Origin[] {
  return origins.flatMap((origin) => (origin.data ? [] : origin.from.length === 0 ? origin : endsOf(origin.from)));
}
