import { asList, asMap, attributeStep, getAttribute, type Path, type Value, walkValue } from "@landform/cty";
import { valueAt } from "../../resource/value-at.js";
import { equalAt, unmarked } from "./object-names.js";

/** One object, at four moments. */
interface Versions {
  readonly before: Value;
  /** In the state: as its update has returned it, if one has run. */
  readonly recorded: Value;
  readonly present: Value;
  /** As a new plan would make it. */
  readonly declared: Value;
}

/**
 * Whether the attribute `name` is not as declared only where the object's own update has left it so, as with `timestamp()`.
 * An update also returns the values that it was not to change. It does not explain a loss among those.
 */
export function isLeftByUpdate(name: string, { before, recorded, present, declared }: Versions): boolean {
  return differingPaths(name, present, declared).every(
    (path) => equalAt(path, present, recorded) === true && equalAt(path, before, declared) !== true,
  );
}

/** The innermost paths, because a service changes some parts of a block by itself, such as a revision. */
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

/** Equal for two values whose parts can be compared in pairs. Undefined for a set, and for a value without parts. */
function keysOf(value: Value | undefined): string | number | undefined {
  if (value?.kind !== "known") return undefined;
  const { kind } = value.type;
  if (kind === "object" || kind === "map") return [...asMap(value).keys()].toSorted().join();
  return kind === "list" || kind === "tuple" ? asList(value).length : undefined;
}
