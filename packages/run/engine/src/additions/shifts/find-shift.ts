// An item has shifted if the plan gives one index the values that identify the object at another.
import { attributeStep, formatPath, type Path, type Value } from "@landform/cty";
import { leavesOf, type ResourceInstanceChange } from "@landform/plan";
import { writtenAt } from "../../evaluate/written-argument.js";
import { valueAt } from "../../resource/value-at.js";
import { equalAt, namesOf, unmarked } from "../common/object-names.js";
import { altersObject, type CountedList, type Series, type Shift } from "./counted-lists.js";

/** The shift that the objects of `list` show. It is empty if there is none. */
export function findShift(list: CountedList): Shift {
  return longest(Array.from(list.series.values(), shiftIn));
}

/**
 * An object is known by its name, or else by the arguments that force its replacement. If the plan would destroy an object
 * that has neither, all of its arguments count.
 */
function shiftIn(series: Series): Shift {
  const changes = [...series.changes.values()];
  if (changes.length < 2 || !changes.some(altersObject)) return new Map();
  const names = namePaths(series);
  const forcing = changes.flatMap(({ requiredReplace }) => requiredReplace);
  const identifying = distinct([...names, ...forcing]).filter((path) => passesOn(series, path));
  if (identifying.length > 0) {
    // In a list of pairs, such as roles with policies, the part that stays in place tells the items apart.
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

/** Where the block sets the names of its objects. A generated name says nothing about the list. */
export function namePaths({ block, schema, changes }: Series): readonly Path[] {
  const stored = [...changes.values()].find(({ change }) => change.before.kind !== "null");
  const names = stored === undefined ? [] : namesOf(stored.change.before, schema);
  return names.map(({ path }) => path).filter((path) => writtenAt(block.body, path) !== undefined);
}

/** The arguments and nested blocks that the block sets. */
export function argumentPaths({ block, schema }: Series): readonly Path[] {
  return [...schema.attributes.keys(), ...schema.blockTypes.keys()]
    .map((name) => [attributeStep(name)])
    .filter((path) => writtenAt(block.body, path) !== undefined);
}

/** Whether the plan gives an index the value at `path` that another one has. */
function passesOn({ changes }: Series, path: Path): boolean {
  const receivers = [...changes.values()].filter((each) => each.change.action === "create" || mayChangeAt(path, each));
  if (receivers.length === 0) return false;
  const stored = new Set(Array.from(changes.values(), ({ change }) => signatureOf(change.before, [path])));
  const isHeld = (signature: string | undefined): boolean => signature !== undefined && stored.has(signature);
  // A new object shares the constant arguments with all others.
  const isConstant = stored.size - Number(stored.has(undefined)) === 1 && !receivers.some(altersObject);
  return !isConstant && receivers.some(({ change }) => isHeld(signatureOf(change.after, [path])));
}

function mayChangeAt(path: Path, planned: ResourceInstanceChange): boolean {
  return altersObject(planned) && equalAt(path, planned.change.before, planned.change.after) !== true;
}

/** Pair the old and the new indexes that alone have some values at `paths`, unless their `names` differ. */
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

/** A text that is equal for objects with equal values at `paths`. Undefined if one is unknown, or if all are empty. */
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
