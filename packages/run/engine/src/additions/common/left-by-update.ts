import { asList, asMap, attributeStep, getAttribute, type Path, type Value, walkValue } from "@landform/cty";
import { valueAt } from "../../resource/value-at.js";
import { equalAt, unmarked } from "./object-names.js";

/** The values of one object at four points: before the apply, in the state, as just read, and as configured. */
interface Versions {
  readonly before: Value;
  /** The value in the state. If the apply has updated the object, this is what the update returned. */
  readonly recorded: Value;
  readonly present: Value;
  /** The value that a new plan would give the object. */
  readonly declared: Value;
}

/**
 * Whether every difference between the attribute `name` and its configuration is explained by the object's own update,
 * and so is no damage. For example, an argument set to `timestamp()` differs again right after each update.
 *
 * A part that the update was not meant to change is never explained this way, even though the update's result includes
 * it.
 */
export function isLeftByUpdate(name: string, { before, recorded, present, declared }: Versions): boolean {
  return differingPaths(name, present, declared).every(
    (path) => equalAt(path, present, recorded) === true && equalAt(path, before, declared) !== true,
  );
}

/**
 * The deepest paths within the attribute `name` at which the two objects differ. The parts are compared separately,
 * because a service changes some parts of a nested block by itself, such as a revision number.
 */
function differingPaths(name: string, present: Value, declared: Value): readonly Path[] {
  const paths: Path[] = [];
  walkValue(getAttribute(present, name), (steps, part) => {
    const path = [attributeStep(name), ...steps];
    if (equalAt(path, present, declared) !== false) return false;
    const keys = keysOf(part);
    if (keys !== undefined && keys === keysOf(valueAt(unmarked(declared), path))) return true;
    paths.push(path);
    return false;
  });
  return paths;
}

/**
 * The sorted keys of a map or object, or the length of a list. If this is equal for two values, their elements can be
 * compared one by one. Undefined for a set or a primitive value.
 */
function keysOf(value: Value | undefined): string | number | undefined {
  if (value?.kind !== "known") return undefined;
  const { kind } = value.type;
  if (kind === "object" || kind === "map") return [...asMap(value).keys()].toSorted().join();
  return kind === "list" || kind === "tuple" ? asList(value).length : undefined;
}
