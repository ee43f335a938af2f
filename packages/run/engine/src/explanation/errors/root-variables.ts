import type { VariableConfig } from "@landform/config";
import type { Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import type { VariablePlace, VariableSource } from "@landform/plan";
import type { Selector } from "../../evaluate/selector.js";
import { sourceOfPart } from "../../evaluate/variable-sources.js";
import type { InputValues, OperationContext } from "../../operation.js";
import { treeOfValue } from "../data-files/data-tree.js";
import { isOwnFile, placeOfInput } from "./own-files.js";
import { lineOf, nameless, type Source, select, sourceAt, treeOfExpression, type Way } from "./source.js";

/** What the root module was given. */
export interface RootInputs {
  readonly variables: InputValues;
  readonly environmentPlaces?: ReadonlyMap<string, VariablePlace> | undefined;
  /** What a plan has recorded, for its apply. */
  readonly variableSources?: ReadonlyMap<string, VariableSource> | undefined;
}

const knownTree = memoize((value: Value) => treeOfValue(value));

/** Where a part of a variable of the root module was set. Validation has no `inputs`. */
export function rootVariableSources(
  variable: VariableConfig,
  selector: Selector,
  way: Way,
  { inputs, context }: { readonly inputs: RootInputs | undefined; readonly context: OperationContext },
): readonly Source[] {
  if (inputs === undefined) return nameless(way);
  const { name } = variable;
  const given = inputs.variables.get(name);
  const inFile = (written: Expression) =>
    select(sourceAt(treeOfExpression(written), { ...way, place: lineOf(written.range), path: [name] }), selector);
  if (given === undefined) {
    const { defaultExpression } = variable;
    if (defaultExpression === undefined) return nameless(way);
    return isOwnFile(defaultExpression.range.filename, context) ? inFile(defaultExpression) : [];
  }
  const { expression, source, range, value } = given;
  if (expression !== undefined) {
    return isOwnFile(expression.range.filename, context) ? inFile(expression) : nameless(way);
  }
  const inValue = (place: NonNullable<Source["place"]>, path: Selector) =>
    select(sourceAt(knownTree(value), { ...way, place, path }), selector);
  const recorded = inputs.variableSources?.get(name);
  if (recorded?.kind === "file") {
    if (!isOwnFile(recorded.filename, context)) return nameless(way);
    return inValue(recorded, [name]).map((found) => {
      const part = sourceOfPart(recorded, found.path?.slice(1) ?? []);
      return part.kind === "file" ? { ...found, place: part } : found;
    });
  }
  const kind = recorded?.kind ?? source;
  const inUnit = recorded?.kind === "environment" ? recorded.place : inputs.environmentPlaces?.get(name);
  if (kind === "environment" && inUnit !== undefined) return inValue(placeOfInput(inUnit, context), ["inputs", name]);
  if (kind === "environment") return inValue({ source: `TF_VAR_${name}` }, [name]);
  if (kind === "command-line") return inValue({ source: `-var ${name}` }, [name]);
  // A test gives an expression, which is not kept.
  const isPassed = range !== undefined && !way.isDoubtful && isOwnFile(range.filename, context);
  return nameless(isPassed ? { ...way, trail: [...way.trail, lineOf(range)] } : way);
}
