import { type GivenValue, type SourceFile, variablesIn } from "@landform/analysis";
import { isAutoVariablesFile } from "@landform/config";
import { dynamicUnknown, stringValue, type Value } from "@landform/cty";
import { addToGroup, DiagnosticList, memoize, type SourceRange } from "@landform/diagnostics";
import { type Expression, evaluate } from "@landform/hcl";
import type { ProcessEnvironment } from "@landform/system";
import { type FileReader, rangeWithCanonicalPath } from "../file-reader.js";
import { type InputRanges, literallyNamedMembers } from "../units/input-places.js";

/** The values that one source, such as a variable file, gives. */
export interface ValueSource {
  readonly values: readonly (readonly [string, GivenValue])[];
  /** Whether the source may also set variables that are not listed. */
  readonly isOpen?: boolean;
}

/** Merge value sources, given in rising precedence. A source with `isOpen` makes all earlier values unknown. */
export function combineSources(sources: readonly ValueSource[]) {
  const values = new Map<string, GivenValue[]>();
  for (const source of sources) {
    if (source.isOpen) for (const given of values.values()) given.push(valueWithoutRange(dynamicUnknown));
    for (const [name, given] of source.values) addToGroup(values, name, given);
  }
  return { values, maySetAnyVariable: sources.some(({ isOpen }) => isOpen === true) };
}

/** The values in a variable file. A file with a syntax error is assumed to set any variable. */
export const fileSource = memoize((file: SourceFile): ValueSource => {
  const isOpen = file.syntaxProblems.some(({ severity }) => severity === "error");
  const values = [...variablesIn(file)].map(([name, { expression, nameRange }]) => {
    const problems = new DiagnosticList();
    const value = evaluate(expression, undefined, problems);
    return [name, { value: problems.hasErrors ? dynamicUnknown : value, nameRange, range: expression.range }] as const;
  });
  return { values, isOpen };
});

/** The `TF_VAR_` variables among `env`. */
export function valuesFromTfVarVariables(env: ProcessEnvironment, range?: SourceRange): ValueSource {
  const values = Object.entries(env).flatMap(([name, text]) =>
    name.startsWith("TF_VAR_") && text !== undefined
      ? [[name.slice("TF_VAR_".length), textValue(text, range)] as const]
      : [],
  );
  return { values };
}

export function textValue(text: string, range: SourceRange | undefined): GivenValue {
  return { value: stringValue(text), passedAs: { text }, nameRange: undefined, range };
}

export function valueWithoutRange(value: Value): GivenValue {
  return { value, nameRange: undefined, range: undefined };
}

/**
 * The variable values from an object such as `inputs`. `given` is the result of merging `expressions`. Overridden
 * members get unknown values. With `isOpen`, `given` may lack some members.
 */
export function valuesFromObject(
  given: ReadonlyMap<string, Pick<GivenValue, "value" | "passedAs">>,
  expressions: readonly Expression[],
  files: FileReader,
  isOpen = false,
): ValueSource {
  const spelled = (range: SourceRange | undefined) => range && rangeWithCanonicalPath(range, files);
  const places = new Map<string, InputRanges[]>();
  for (const [name, place] of expressions.flatMap(literallyNamedMembers))
    addToGroup(places, name, { nameRange: spelled(place.nameRange), range: spelled(place.range) });
  const whole = { nameRange: undefined, range: spelled(expressions.at(-1)?.range) };
  const unknown = isOpen ? [...places.keys()].map((name) => [name, { value: dynamicUnknown }] as const) : [];
  const values = [...new Map<string, Pick<GivenValue, "value">>([...unknown, ...given])].flatMap(([name, value]) =>
    (places.get(name) ?? [whole]).map(
      (place, index, all) =>
        [name, { ...place, ...(index === all.length - 1 ? value : { value: dynamicUnknown }) }] as const,
    ),
  );
  return { values, isOpen };
}

/** The variable files among a directory's `names` that a plan loads automatically, in rising precedence. */
export function autoLoadedVariableFiles(names: readonly string[]): readonly string[] {
  const standard = ["terraform.tfvars", "terraform.tfvars.json"].filter((name) => names.includes(name));
  return [...standard, ...names.filter(isAutoVariablesFile).sort()];
}
