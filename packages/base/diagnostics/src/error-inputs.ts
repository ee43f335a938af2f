import { formatCount } from "./limits.js";

/** The module instances in which an error occurred, and where the user wrote the value. At most 100 groups. */
export interface ErrorInputs {
  readonly groups: readonly InputGroup[];
  /** How many instances are in the groups that are left out. */
  readonly moreInstances?: number;
}

/** Instances whose values come from the same places. */
export interface InputGroup {
  /** At most 100 addresses. None for the root module. */
  readonly instances: readonly string[];
  /** How many are left out. */
  readonly moreInstances?: number;
  /** At most three. None if the value could not be traced with certainty. */
  readonly places: readonly InputPlace[];
}

/** It has either a `filename` and a `line`, or a `source`. It never holds a value. */
export interface InputPlace {
  /**
   * The value is `written` here; or the collection here is `missing` the key `name`, or has it `misspelt`; or the module
   * call here leaves the argument `name` `unset`; or the value only passes `through` this line.
   */
  readonly kind: "written" | "missing" | "misspelt" | "unset" | "through";
  /** As in a `SourceRange`. */
  readonly filename?: string;
  readonly line?: number;
  /** Such as `-var cidr` or `TF_VAR_cidr`. */
  readonly source?: string;
  /** The keys that lead to it, such as `services[1].name`. */
  readonly path?: string;
  /** A number is the index of a missing element. */
  readonly name?: string | number;
}

const mostGroupsShown = 3;

/** The paragraph that ends an error. Its lines are not escaped yet. */
export function inputLines({ groups, moreInstances = 0 }: ErrorInputs): readonly string[] {
  const lines = groups.slice(0, mostGroupsShown).flatMap(groupLines);
  const rest = groups.slice(mostGroupsShown).reduce((sum, group) => sum + instanceCount(group), moreInstances);
  if (rest === 0) return lines;
  return [...lines, `It also fails in ${formatCount(rest)} more ${rest === 1 ? "instance" : "instances"}.`];
}

function instanceCount({ instances, moreInstances = 0 }: InputGroup): number {
  return Math.max(instances.length, 1) + moreInstances;
}

function groupLines(group: InputGroup): readonly string[] {
  const { instances, places } = group;
  const others = instanceCount(group) - 1;
  const where = others > 0 ? `${instances[0]} and ${formatCount(others)} more` : instances[0];
  if (places.length === 0) return where === undefined ? [] : [`It fails in ${where}.`];
  const verb = places.length > 1 && places.every(({ kind }) => kind === "written") ? "is made from" : "comes from";
  const heading = where === undefined ? `The value ${verb}:` : `In ${where}, the value ${verb}:`;
  return [heading, ...places.map(placeLine)];
}

function placeLine(place: InputPlace): string {
  const where = place.source ?? `${place.filename} line ${place.line}`;
  const what = describePlace(place);
  return what === undefined ? `  ${where}` : `  ${where}: ${what}`;
}

export function describePlace({ kind, path, name }: InputPlace): string | undefined {
  const key = typeof name === "number" ? `element ${name}` : JSON.stringify(name);
  switch (kind) {
    case "written":
      return path;
    case "missing":
      return `${path ?? "the value"} has no ${key}`;
    case "misspelt":
      return `${path}, where ${key} is expected`;
    case "unset":
      return `the call does not set ${name}`;
    case "through":
      return "passed on here";
  }
}
