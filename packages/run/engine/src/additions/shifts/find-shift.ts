// Detects that the items of a `count` list have changed position, as when the first is removed. An item has shifted if
// the plan gives one index the values, such as the name, that now identify the object at another index.
import { attributeStep, formatPath, type Path, type Value } from "@landform/cty";
import { leavesOf, type ResourceInstanceChange } from "@landform/plan";
import { writtenAt } from "../../evaluate/written-argument.js";
import { valueAt } from "../../resource/value-at.js";
import { equalAt, namesOf, unmarked } from "../common/object-names.js";
import { altersObject, type CountedList, type Series, type Shift } from "./counted-lists.js";

/** Map the old index of each shifted item of `list` to its new index. The result is empty if no item has shifted. */
export function findShift(list: CountedList): Shift {
  return longest(Array.from(list.series.values(), shiftIn));
}

/**
 * Find the shifted items among the instances of one resource. An item is recognized by its name, or by the arguments
 * that force its replacement. If neither moves between indexes, all arguments are compared, but only a shift of an
 * object that the plan would destroy is reported.
 */
function shiftIn(series: Series): Shift {
  const changes = [...series.changes.values()];
  if (changes.length < 2 || !changes.some(altersObject)) return new Map();
  const names = namePaths(series);
  const forcing = changes.flatMap(({ requiredReplace }) => requiredReplace);
  const identifying = distinct([...names, ...forcing]).filter((path) => passesOn(series, path));
  if (identifying.length > 0) {
    // Also try with the arguments that do not change. In a list of pairs, such as roles with policies, the value that
    // moves may not be unique by itself.
    const constant = argumentPaths(series).filter((path) => !changes.some((each) => mayChangeAt(path, each)));
    const attempts = [identifying, [...identifying, ...constant], names];
    return longest(attempts.map((paths) => matchItems(series, paths, names)));
  }
  const isDestroyed = (index: number): boolean => series.changes.get(index)?.change.action === "delete";
  if (![...series.changes.keys()].some(isDestroyed)) return new Map();
  const passedOn = argumentPaths(series).filter((path) => passesOn(series, path));
  const shift = matchItems(series, passedOn, names);
  return [...shift.keys()].some(isDestroyed) ? shift : new Map();
}

/**
 * The paths of the name arguments that the configuration sets. A name that the provider generates is left out, because
 * it says nothing about the list's items.
 */
export function namePaths({ block, schema, changes }: Series): readonly Path[] {
  const stored = [...changes.values()].find(({ change }) => change.before.kind !== "null");
  const names = stored === undefined ? [] : namesOf(stored.change.before, schema);
  return names.map(({ path }) => path).filter((path) => writtenAt(block.body, path) !== undefined);
}

/** The paths of the arguments and nested blocks that the configuration sets in the resource block. */
export function argumentPaths({ block, schema }: Series): readonly Path[] {
  return [...schema.attributes.keys(), ...schema.blockTypes.keys()]
    .map((name) => [attributeStep(name)])
    .filter((path) => writtenAt(block.body, path) !== undefined);
}

/** Whether the plan gives some instance the value at `path` that an existing instance has now. */
function passesOn({ changes }: Series, path: Path): boolean {
  const receivers = [...changes.values()].filter((each) => each.change.action === "create" || mayChangeAt(path, each));
  if (receivers.length === 0) return false;
  const stored = new Set(Array.from(changes.values(), ({ change }) => signatureOf(change.before, [path])));
  const isHeld = (signature: string | undefined): boolean => signature !== undefined && stored.has(signature);
  // An argument that is the same in all instances is no sign of a shift, even though a new instance gets that value
  // too.
  const isConstant = stored.size - Number(stored.has(undefined)) === 1 && !receivers.some(altersObject);
  return !isConstant && receivers.some(({ change }) => isHeld(signatureOf(change.after, [path])));
}

function mayChangeAt(path: Path, planned: ResourceInstanceChange): boolean {
  return altersObject(planned) && equalAt(path, planned.change.before, planned.change.after) !== true;
}

/**
 * Pair each old index with the new index that gets its values at `paths`. A pair counts only if no other index has
 * those values, and if the objects' `names` do not differ.
 */
function matchItems({ changes }: Series, paths: readonly Path[], names: readonly Path[]): Shift {
  const olds = Map.groupBy(changes, ([, { change }]) => signatureOf(change.before, paths));
  const news = Map.groupBy(changes, ([, { change }]) => signatureOf(change.after, paths));
  const shift = new Map<number, number>();
  for (const [signature, [old, ...otherOlds]] of olds) {
    const [fresh, ...otherNews] = news.get(signature) ?? [];
    if (signature === undefined || old === undefined || fresh === undefined) continue;
    const [[from, source], [to, target]] = [old, fresh];
    if (from === to || otherOlds.length + otherNews.length > 0) continue;
    if (!names.some((path) => equalAt(path, source.change.before, target.change.after) === false)) shift.set(from, to);
  }
  return shift;
}

/**
 * The values of `object` at `paths`, as one string for comparison. Undefined if any of them is unknown, or if all are
 * empty.
 */
function signatureOf(object: Value, paths: readonly Path[]): string | undefined {
  if (object.kind !== "known") return undefined;
  const parts = paths.map((path) => valueAt(unmarked(object), path)).map((value) => value && leavesOf(value));
  if (parts.some((part) => part !== undefined && part.unknown.length > 0)) return undefined;
  const texts = parts.map((part) => [...(part?.known.keys() ?? [])].sort());
  return texts.some(({ length }) => length > 0) ? JSON.stringify(texts) : undefined;
}

function distinct(paths: readonly Path[]): readonly Path[] {
  return [...new Map(paths.map((path) => [formatPath(path), path])).values()];
}

function longest(shifts: readonly Shift[]): Shift {
  return shifts.reduce<Shift>((best, each) => (each.size > best.size ? each : best), new Map());
}
