import {
  argumentError,
  asList,
  asString,
  type CtyFunction,
  checkLength,
  dynamic,
  type FunctionError,
  functionError,
  isFunctionError,
  isKnown,
  isNull,
  isWhollyKnown,
  lengthOf,
  listOf,
  listValue,
  type Parameter,
  safePrefix,
  string,
  stringValue,
  unknownValue,
  type Value,
} from "@landform/cty";
import { languageHas, withoutLowerBound } from "@landform/dialect";
import type { Dialect } from "@landform/hcl";
import { argument, defineFunction, isError } from "./define.js";
import { formatText } from "./format.js";
import { isSequence } from "./sequence-types.js";

const formatParameter: Parameter = {
  name: "format",
  type: string,
  description: 'Text with verbs such as "%s" or "%5.2f".',
};

/** OpenTofu formats a null of no certain type (`%v` gives "null"); for Terraform its type has to be known first. */
function valuesParameter(dialect: Dialect, description: string): Parameter {
  return {
    name: "args",
    type: dynamic,
    description,
    allowNull: true,
    allowUnknown: true,
    allowDynamic: formatsUntypedNull(dialect),
  };
}

function formatsUntypedNull(dialect: Dialect): boolean {
  return languageHas(dialect, "formatUntypedNull") || !languageHas(dialect, "refinedUnknowns");
}

/** A later release rejects `format("%s", null)`, which is only unknown in an earlier one. A lower bound must not reject it. */
export function withoutLaterErrors(fn: CtyFunction, dialect: Dialect): CtyFunction {
  if (formatsUntypedNull(dialect) === formatsUntypedNull(withoutLowerBound(dialect))) return fn;
  return {
    ...fn,
    call(args, type) {
      const result = fn.call(args, type);
      const hasUntypedValue = args.some((each) => each.type.kind === "dynamic");
      return isFunctionError(result) && hasUntypedValue ? unknownValue(type) : result;
    },
  };
}

export function formatFunction(dialect: Dialect): CtyFunction {
  return defineFunction({
    description: "Puts values into a text, each formatted as a verb tells.",
    parameters: [formatParameter],
    variadic: valuesParameter(dialect, "The values, in the order of the verbs."),
    returns: string,
    call(args) {
      const format = asString(argument(args, 0));
      const values = args.slice(1);
      if (!values.every(isWhollyKnown)) {
        const verb = format.indexOf("%");
        return unknownValue(string, verb > 0 ? { notNull: true, stringPrefix: safePrefix(format.slice(0, verb)) } : {});
      }
      const text = formatText(format, values);
      return typeof text === "string" ? stringValue(text) : text;
    },
  });
}

export function formatlistFunction(dialect: Dialect): CtyFunction {
  return defineFunction({
    description: "As format, once for each element of the given lists.",
    parameters: [formatParameter],
    variadic: valuesParameter(dialect, "Lists of one length, and single values that count for each element."),
    returns: listOf(string),
    call(args, type) {
      const format = asString(argument(args, 0));
      const values = args.slice(1);
      const length = commonLength(values);
      if (isError(length)) return length;
      if (!values.every(canIterateOver)) return unknownValue(type);
      const columns = values.map((value) => (isIterated(value) ? asList(value) : undefined));
      const texts: Value[] = [];
      let totalLength = 0;
      for (let row = 0; row < (length ?? 1); row++) {
        const text = formatRow(format, rowOf(values, columns, row));
        if (isError(text)) {
          return values.length === 0
            ? text
            : { ...functionError(`for element ${row}, ${text.message}`), ...(text.isRefusal && { isRefusal: true }) };
        }
        totalLength += isKnown(text) ? asString(text).length : 0;
        checkLength(totalLength);
        texts.push(text);
      }
      return listValue(string, texts);
    },
  });
}

function isIterated(value: Value): boolean {
  return isSequence(value.type) && !isNull(value);
}

/** False where it is not known yet how many values there are. */
function canIterateOver(value: Value): boolean {
  if (!isIterated(value)) return value.kind !== "unknown" || value.type.kind !== "dynamic";
  return isKnown(value) && (value.type.kind !== "set" || lengthOf(value) < 2 || isWhollyKnown(value));
}

/** The length of all lists whose length is known; `undefined` where there is none. */
function commonLength(values: readonly Value[]): number | undefined | FunctionError {
  let first: { readonly position: number; readonly length: number } | undefined;
  for (const [index, value] of values.entries()) {
    if (!isIterated(value) || (value.type.kind !== "tuple" && !canIterateOver(value))) continue;
    const length = value.type.kind === "tuple" ? value.type.elements.length : lengthOf(value);
    first ??= { position: index + 1, length };
    if (length === first.length) continue;
    const other = `but argument ${first.position} has length ${first.length}`;
    return argumentError(index + 1, `argument ${index + 1} has length ${length}, ${other}`);
  }
  return first?.length;
}

function rowOf(
  values: readonly Value[],
  columns: readonly (readonly Value[] | undefined)[],
  row: number,
): readonly Value[] {
  return values.map((value, index) => columns[index]?.[row] ?? value);
}

function formatRow(format: string, values: readonly Value[]): Value | FunctionError {
  if (!values.every(isWhollyKnown)) return unknownValue(string, { notNull: true });
  const text = formatText(format, values);
  return typeof text === "string" ? stringValue(text) : text;
}
