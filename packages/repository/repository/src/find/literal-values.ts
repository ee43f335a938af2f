import path from "node:path";
import { isStacksFile } from "@landform/config";
import {
  asBool,
  asList,
  asMap,
  asString,
  bool,
  convert,
  isConversionError,
  isWhollyKnown,
  listOf,
  string,
  type Type,
  type Value,
  withMarks,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Attribute, evaluate, type Scope } from "@landform/hcl";
import { rootError } from "../root.js";

// The values of arguments that are evaluated before any root is loaded. Each is undefined if it is absent or invalid.

export function textOf(
  attribute: Attribute | undefined,
  scope: Scope | undefined,
  diags: DiagnosticSink,
): string | undefined {
  const value = attribute && evaluateAsType(attribute, string, scope, diags);
  return value && asString(value);
}

export function textsOf(
  attribute: Attribute | undefined,
  scope: Scope | undefined,
  diags: DiagnosticSink,
): readonly string[] | undefined {
  const value = attribute && evaluateAsType(attribute, listOf(string), scope, diags);
  return value && asList(value).map(asString);
}

export function isTrue(attribute: Attribute | undefined, scope: Scope, diags: DiagnosticSink): boolean {
  const value = attribute && evaluateAsType(attribute, bool, scope, diags);
  return value !== undefined && asBool(value);
}

/** Each member keeps its marks, and gets those of the object. */
export function membersOf(
  attribute: Attribute,
  scope: Scope,
  diags: DiagnosticSink,
): ReadonlyMap<string, Value> | undefined {
  const value = markedValue(attribute, scope, diags);
  if (value === undefined) return undefined;
  return isMapOrObject(value)
    ? markedMembers(value)
    : reportInvalid(attribute, "an object, such as { name = value }", diags);
}

export function markedMembers(object: Value): ReadonlyMap<string, Value> {
  const { value, marks } = withoutMarks(object);
  return new Map(Array.from(asMap(value), ([name, member]) => [name, withMarks(member, marks)]));
}

export function isMapOrObject(value: Value): boolean {
  return value.kind === "known" && (value.type.kind === "object" || value.type.kind === "map");
}

/** The value with its marks, so that a secret is still one when it reaches a variable. */
export function markedValue(attribute: Attribute, scope: Scope | undefined, diags: DiagnosticSink): Value | undefined {
  const found = new DiagnosticList();
  const value = evaluate(attribute.expression, scope, found);
  for (const diagnostic of found.items) diags.add(diagnostic);
  if (found.hasErrors) return undefined;
  return isWhollyKnown(value) ? value : reportInvalid(attribute, "the same in every run", diags);
}

function evaluateAsType(
  attribute: Attribute,
  type: Type,
  scope: Scope | undefined,
  diags: DiagnosticSink,
): Value | undefined {
  const given = markedValue(attribute, scope, diags);
  if (given === undefined) return undefined;
  const value = convert(withoutMarksDeep(given).value, type);
  if (!isConversionError(value) && value.kind === "known") {
    if (type.kind !== "list" || asList(value).every(({ kind }) => kind === "known")) return value;
  }
  let wanted = "a string";
  if (type.kind === "list") wanted = "a list of strings";
  if (type.kind === "bool") wanted = "true or false";
  return reportInvalid(attribute, wanted, diags);
}

function reportInvalid({ name, expression }: Attribute, wanted: string, diags: DiagnosticSink): undefined {
  const file = isStacksFile(path.basename(expression.range.filename)) ? "a deployment file" : "the roots file";
  diags.add(rootError(`Invalid value in ${file}`, `"${name}" must be ${wanted}.`, expression.range));
  return undefined;
}
