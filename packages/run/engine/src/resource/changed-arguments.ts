import {
  asList,
  asMap,
  containsMarked,
  formatPath,
  type Path,
  rawEquals,
  type Value,
  withoutMarksDeep,
} from "@landform/cty";
import { type Diagnostic, quoted } from "@landform/diagnostics";
import { type Body, formatValue } from "@landform/hcl";
import { type PathProblem, refinementAllows, sensitiveDifference } from "@landform/schema";
import { errorAt } from "../diagnostics.js";
import { writtenAt } from "../evaluate/written-argument.js";
import { valueAt } from "./value-at.js";

export const argumentChanged = "Argument changed between plan and apply";
export const argumentChangedAdvice =
  "Something that it refers to has changed since, such as the working directory, a file or another resource's result. Create a new plan, and apply it where it was made.";

/** The versions of one block's object. */
export interface Replanned {
  readonly name: string;
  readonly body: Body;
  readonly planned: Value;
  /** The arguments during the apply. */
  readonly config: Value;
  /** What the provider plans for `config`. */
  readonly final: Value;
}

/**
 * An error for each of the `problems` between the two plans that the configuration has caused. A plan does not store
 * arguments, so an argument has changed if the planned object does not have its present value.
 */
export function changedArguments(replanned: Replanned, problems: readonly PathProblem[]): readonly Diagnostic[] {
  const byPlace = new Map(problems.map((problem) => [formatPath(problem.path), problem]));
  return [...byPlace.values()].flatMap((problem) => changedArgument(replanned, problem) ?? []);
}

function changedArgument(replanned: Replanned, { path, message }: PathProblem): Diagnostic | undefined {
  const written = writtenAt(replanned.body, path);
  const [planned, config, final] = [replanned.planned, replanned.config, replanned.final].map((each) =>
    valueAt(each, path),
  );
  if (written === undefined || planned === undefined || config === undefined || final === undefined) return undefined;
  // A null that is not written is the provider's to fill in.
  if (config.kind === "null" && written.part === undefined) return undefined;
  if (!hasChanged(bare(config), bare(planned), bare(final))) return undefined;
  const isSecret = message === sensitiveDifference || [planned, config, final].some(containsMarked);
  const shown = (value: Value): string => (isSecret ? "(sensitive value)" : valueText(value));
  const detail = [
    `The argument ${argumentName(path)} of ${replanned.name} has another value than in the plan:`,
    `  planned: ${shown(planned)}\n  now:     ${shown(final.kind === "unknown" ? config : final)}`,
    argumentChangedAdvice,
  ].join("\n\n");
  return { ...errorAt(written.range, argumentChanged, detail), address: replanned.name };
}

const bare = (value: Value): Value => withoutMarksDeep(value).value;
const argumentName = (path: Path): string => formatPath(path).replace(/^\./, "");

function hasChanged(config: Value, planned: Value, final: Value): boolean {
  if (config.kind === "null") return final.kind === "null";
  // Some providers store a string in a form of their own, such as a hash.
  return !isHeldBy(config, planned) && (config.type.kind === "string" || isHeldBy(config, final));
}

/** Whether `value` has, or may turn out to have, all that `config` sets. */
function isHeldBy(config: Value, value: Value): boolean {
  if (value.kind === "unknown") return refinementAllows(value.refinement, config);
  if (config.kind !== "known" || value.kind === "null" || config.type.kind !== value.type.kind)
    return rawEquals(config, value);
  switch (config.type.kind) {
    case "map":
    case "object": {
      const [wanted, found] = [asMap(config), asMap(value)];
      const holds = ([key, part]: readonly [string, Value]): boolean => {
        const other = found.get(key);
        return other !== undefined && (isUnset(part) || isHeldBy(part, other));
      };
      return wanted.size === found.size && [...wanted].every(holds);
    }
    case "list":
    case "tuple":
    case "set": {
      const [wanted, found] = [asList(config), asList(value)];
      const candidates = (index: number) => (config.type.kind === "set" ? found : found.slice(index, index + 1));
      const holds = (part: Value, index: number): boolean => candidates(index).some((other) => isHeldBy(part, other));
      return wanted.length === found.length && wanted.every(holds);
    }
    default:
      return rawEquals(config, value);
  }
}

/** An absent argument is null, and absent blocks are an empty collection. */
function isUnset(value: Value): boolean {
  const hasBlocks = value.kind === "known" && (value.type.kind === "list" || value.type.kind === "set");
  return value.kind === "null" || (hasBlocks && asList(value).length === 0);
}

/** A value on one line, without its null attributes. */
function valueText(value: Value): string {
  if (value.kind === "null") return "null";
  if (value.kind === "unknown") {
    const { stringPrefix } = value.refinement;
    return `${stringPrefix === undefined ? "" : `${quoted(stringPrefix)} + `}(known after apply)`;
  }
  const { kind } = value.type;
  if (kind === "list" || kind === "tuple" || kind === "set") return `[${asList(value).map(valueText).join(", ")}]`;
  if (kind !== "map" && kind !== "object") return formatValue(value);
  const entries = [...asMap(value)].filter(([, part]) => part.kind !== "null");
  return `{${entries.map(([key, part]) => `${quoted(key)} = ${valueText(part)}`).join(", ")}}`;
}
