// Values for tests, written as expressions. The names below stand for what the language cannot write.
import {
  listOf,
  mapOf,
  mapValue,
  nullValue,
  objectOf,
  string,
  stringValue,
  unknownValue,
  type Value,
  withMark,
} from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Dialect, languageOf } from "@landform/dialect";
import { type Expression, evaluate, parseExpression, type Scope } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import { show } from "../../packages/language/cty/src/testing/test-support.js";
import { formatDiagnostics, tofu } from "../../packages/run/engine/src/testing/engine-fixture.js";

const types = { list: listOf(string), map: mapOf(string), object: objectOf({ a: string }) };

const variables = new Map<string, Value>([
  ["unknown", unknownValue(string)],
  ...Object.entries(types).map(([name, type]) => [`unknown_${name}`, unknownValue(type)] as const),
  ...Object.entries(types).map(([name, type]) => [`null_${name}`, nullValue(type)] as const),
  ["empty_map", mapValue(string, {})],
  ["ephemeral_text", withMark(stringValue("hush"), "ephemeral")],
  ["concealed_text", withMark(stringValue("hush"), "concealed")],
]);

/** Has these names, and the functions of the language. */
export function notationScope(dialect: Dialect = tofu): Scope {
  const language = languageOf(dialect);
  return { variables, dialect: language, functions: functionTable({ dialect: language, baseDirectory: "." }) };
}

const scope = notationScope();

export function expressionOf(source: string, filename = "value"): Expression {
  const { value, diagnostics } = parseExpression(source, filename);
  if (diagnostics.length > 0) throw new Error(formatDiagnostics(diagnostics));
  return value;
}

export function evaluated(source: string): Value {
  const diags = new DiagnosticList();
  const value = evaluate(expressionOf(source), scope, diags);
  if (diags.hasErrors) throw new Error(formatDiagnostics(diags.items));
  return value;
}

/** A value, or that of an expression, as text with all its types and marks. */
export const inFull = (value: Value | string): string => show(typeof value === "string" ? evaluated(value) : value);
