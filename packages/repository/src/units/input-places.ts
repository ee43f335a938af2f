import path from "node:path";
import { isWhollyKnown } from "@landform/cty";
import { type Environment, withSlashes } from "@landform/system";
import { inputText, type Unit } from "@landform/terragrunt";
import { membersWritten } from "../environments/given-values.js";

interface Place {
  readonly filename: string;
  readonly line: number;
}

/** Where the inputs stand that reach a module through `env`, with paths from the unit's directory. */
export function inputPlaces(
  { inputs, inputExpressions, directory }: Unit,
  env: Environment,
): ReadonlyMap<string, Place> {
  const written = new Map(inputExpressions.flatMap(membersWritten));
  const places = new Map<string, Place>();
  for (const [name, value] of inputs ?? []) {
    const range = written.get(name)?.range ?? inputExpressions.at(-1)?.range;
    const isPassed = isWhollyKnown(value) && env[`TF_VAR_${name}`] === inputText(value);
    if (range === undefined || !isPassed) continue;
    places.set(name, { filename: withSlashes(path.relative(directory, range.filename)), line: range.start.line });
  }
  return places;
}
