import {
  asList,
  asMap,
  deepMarksOf,
  dynamicNull,
  isSecret,
  isWhollyKnown,
  rawEquals,
  type Value,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";

/** A path into an object, as attribute names, map keys and list indexes. */
export type Path = readonly string[];

/**
 * Whether a new value that is known at plan time causes the change. False if only unknown values cause it, such as the
 * ID of another object that is being replaced.
 */
export function hasKnownCause({ change: { action, before, after }, requiredReplace }: ResourceInstanceChange): boolean {
  const forcing = new Set(requiredReplace.map(([first]) => first?.kind === "attribute" && first.name));
  return findDifferences({ before, after, config: dynamicNull }).some(
    ({ path: [name = ""], isKnown }) => isKnown && (!isReplace(action) || forcing.has(name)),
  );
}

/** The values at one path in the old object, in the planned object and in the configuration. */
interface Sides {
  readonly before: Value;
  readonly after: Value;
  readonly config: Value;
}

export interface Difference {
  readonly path: Path;
  readonly isHidden: boolean;
  readonly isKnown: boolean;
}

/**
 * List the deepest paths at which the planned value differs from the old one. A set or a secret value is compared as a
 * whole.
 */
export function findDifferences(sides: Sides, path: Path = []): readonly Difference[] {
  const { before, config } = sides;
  // An unknown value that the configuration does not set is computed by the provider, so it is not a change that the
  // user asked for.
  if (sides.after.kind === "unknown" && config.kind === "null") return [];
  const after = sides.after.kind === "unknown" ? config : sides.after;
  if (rawEquals(withoutMarksDeep(before).value, withoutMarksDeep(after).value)) return [];
  const all = [before, sides.after, config];
  const [old, planned, configured] = [partsOf(before), partsOf(after), partsOf(config)];
  if (old === undefined || planned === undefined || all.some(({ marks }) => isSecret(marks)))
    return [{ path, isHidden: all.some((side) => isSecret(deepMarksOf(side))), isKnown: isWhollyKnown(after) }];
  return [...new Set([...old.keys(), ...planned.keys()])].flatMap((key) => {
    const at = (parts: ReadonlyMap<string, Value> | undefined) => parts?.get(key) ?? dynamicNull;
    return findDifferences({ before: at(old), after: at(planned), config: at(configured) }, [...path, key]);
  });
}

/**
 * The elements or attributes of a value, by key or index. Undefined for a null, unknown or primitive value, and for a
 * set, whose elements have no keys.
 */
export function partsOf(marked: Value): ReadonlyMap<string, Value> | undefined {
  const { value } = withoutMarks(marked);
  if (value.kind !== "known") return undefined;
  const { kind } = value.type;
  if (kind === "object" || kind === "map") return asMap(value);
  if (kind !== "list" && kind !== "tuple") return undefined;
  return new Map(asList(value).map((element, index) => [String(index), element]));
}
