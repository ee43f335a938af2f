import type { Value } from "@landform/cty";
import { groupBy } from "@landform/diagnostics";
import type { DataPlace, Origin } from "@landform/plan";
import type { Compared } from "../origin-roles.js";
import type { FileUse } from "../use.js";
import { differencesOf } from "./data-entries.js";
import { treeOfValue } from "./data-tree.js";
import { isFolderOf } from "./file-reads.js";
import { instanceFindings, type KeyedInstance } from "./instance-findings.js";
import { candidateAt, type Finding, type Selection, selectionsOf, type TreeCache } from "./selections.js";
import { valueCandidates, valueFindings } from "./value-findings.js";

/** What one trace collects for `withDataPlaces`. */
export interface DataTrace {
  /** By the `data` of the origin that stands in for each. */
  readonly uses: Map<DataPlace, FileUse>;
  /** The names of the origins that only choose among values, as a key, a condition or a path does. */
  readonly choices: Set<string>;
  /** The values of the variables among the origins, by their names. */
  readonly variables: Map<string, Value | undefined>;
}

export function createDataTrace(): DataTrace {
  return { uses: new Map(), choices: new Set(), variables: new Map() };
}

export interface DataInput {
  readonly trees: TreeCache;
  readonly compared?: Compared;
  /** Set if the trace is about why this instance comes or goes. */
  readonly instance?: () => KeyedInstance | undefined;
}

/** `origins` with only those places of data files that may account for the change. */
export function withDataPlaces(origins: readonly Origin[], trace: DataTrace, input: DataInput): readonly Origin[] {
  if (trace.uses.size === 0) return origins;
  const uses = [...trace.uses.values()];
  const selections = () => uses.flatMap((use) => selectionsOf(use, input.trees));
  // The folder of a set of files is taken to be the same as before, unless this very command sets it.
  const isFolder = ({ name, setBy }: Origin): boolean =>
    setBy?.kind !== "command-line" && uses.some(({ read }) => isFolderOf(read, trace.variables.get(name)));
  const ends = endsOf(origins).filter((origin) => origin.hasNewValue || !isFolder(origin));
  const explaining = ends.filter(explainsChange);
  const choosing = ends.filter(({ name, role }) => role === "input" && trace.choices.has(name));
  const instance = input.instance?.();
  const findings = instance
    ? instanceFindings(uses, selections, instance)
    : attributeFindings(selections(), input.compared, explaining.length > 0);
  const all = findings.length > 0 || explaining.length > 0 ? findings : uses.map((use) => candidateAt(use));
  const rivals = new Set(all.some(({ evidence }) => evidence) ? [...explaining, ...choosing] : []);
  const distinct = [...groupBy(all, ({ filename, line }) => `${filename}:${line}`).values()].flatMap(
    (alike) => alike.find(({ isCertain }) => isCertain) ?? alike.slice(0, 1),
  );
  const shown = distinct.slice(0, mostPlaces);
  const byUse = groupBy<FileUse | undefined, Finding>(shown, ({ use }) => use);
  const rewrite = (origin: Origin): readonly Origin[] => {
    if (origin.from.length === 0 && !origin.hasNewValue && isFolder(origin)) return [];
    if (origin.data === undefined)
      return [{ ...origin, ...(rivals.has(origin) && { isRival: true }), from: origin.from.flatMap(rewrite) }];
    return (byUse.get(trace.uses.get(origin.data)) ?? []).map(({ use: _, isCertain, ...data }) => ({
      ...origin,
      name: data.filename,
      data,
      ...((!isCertain || rivals.size > 0) && { isUncertain: true }),
    }));
  };
  return origins.flatMap(rewrite);
}

const mostPlaces = 20;

/** Only a constant or an input is a source. Other values end a trace because their origins are listed elsewhere. */
function explainsChange({ hasNewValue, mayBeSecret, role, changes, changedOutside }: Origin): boolean {
  return (
    changes.length > 0 ||
    changedOutside === true ||
    (hasNewValue === true && (mayBeSecret === true || role === "input"))
  );
}

function attributeFindings(
  selections: readonly Selection[],
  compared: Compared | undefined,
  isExplained: boolean,
): readonly Finding[] {
  const differences = differencesOf(treeOfValue(compared?.before), treeOfValue(compared?.after));
  const found = valueFindings(selections, differences);
  if (found.length === 0) return isExplained ? [] : valueCandidates(selections, differences);
  // In `sizes[row.size]`, the line with the new value is as it was if the row has changed.
  const isFound = ({ filename, line }: Finding) =>
    found.some((each) => each.filename === filename && each.line === line);
  const choosing = selections
    .filter(({ use, entry, isAbsent }) => use.isChoice && !isAbsent && entry.tree.kind === "scalar")
    .map(({ use, entry }) => candidateAt(use, entry))
    .filter((each) => !isFound(each));
  if (choosing.length === 0) return found;
  const inOtherFiles = choosing.filter(({ filename }) => !found.some((each) => each.filename === filename));
  return [
    ...found.map((each) => ({ ...each, isCertain: false })),
    ...(choosing.length === 1 ? choosing : inOtherFiles),
  ];
}

/** The origins other than data files at which a trace ends. */
function endsOf(origins: readonly Origin[]): readonly Origin[] {
  return origins.flatMap((origin) => (origin.data ? [] : origin.from.length === 0 ? origin : endsOf(origin.from)));
}
