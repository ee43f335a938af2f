import {
  asBool,
  asList,
  asMap,
  asString,
  convert,
  dynamicUnknown,
  friendlyName,
  isConversionError,
  isWhollyKnown,
  type Value,
  withMarks,
  withoutMarks,
  withoutMarksDeep,
} from "@landform/cty";
import type { Diagnostic, DiagnosticList, DiagnosticSink, SourceRange } from "@landform/diagnostics";
import { refuseDamaged } from "@landform/hcl";
import type { Field } from "./language.js";

/** The evaluated arguments of one block, without those that are null. */
export interface Section {
  readonly values: ReadonlyMap<string, Value>;
  readonly range: SourceRange;
}

export function unitError(summary: string, detail: string, subject?: SourceRange): Diagnostic {
  return { severity: "error", summary, detail, ...(subject && { subject }) };
}

/** Report a value that is unknown. Nothing is reported after another error, which is then the likely cause. */
export function reportNotKnown(what: string, range: SourceRange | undefined, diags: DiagnosticList): void {
  const detail = `${what} cannot depend on the outputs of another unit. Use locals and functions instead.`;
  const extra = { kind: "expression", causedByUnknown: true } as const;
  if (!diags.hasErrors) diags.add({ ...unitError("Value is not known early enough", detail, range), extra });
}

/** Convert an argument to its field's type. Unknown after errors. */
export function checkField(name: string, given: Value, field: Field, range: SourceRange, diags: DiagnosticSink): Value {
  if (refuseDamaged(given, range, diags)) return dynamicUnknown;
  const value = field.type.kind === "dynamic" ? given : convert(withoutMarksDeep(given).value, field.type);
  const fail = (wanted: string): Value => {
    diags.add(unitError("Unsuitable value", `"${name}" must be ${wanted}.`, range));
    return dynamicUnknown;
  };
  if (isConversionError(value)) return fail(`of type ${friendlyName(field.type)}`);
  if (value.kind === "null") return field.required ? fail("set") : value;
  if (value.kind === "unknown") return value;
  if (field.oneOf && !field.oneOf.includes(asString(value))) return fail(`one of ${field.oneOf.join(", ")}`);
  const elements = field.type.kind === "list" ? asList(value) : [];
  return elements.some(({ kind }) => kind === "null") ? fail("a list without nulls") : value;
}

/** Decode an object that is written in the place of a block. */
export function sectionOfObject(
  name: string,
  object: Value,
  fields: Readonly<Record<string, Field>>,
  range: SourceRange,
  diags: DiagnosticSink,
): Section {
  const given = checkedMembers(name, object, range, diags);
  for (const key of given?.keys() ?? [])
    if (!Object.hasOwn(fields, key))
      diags.add(unitError("Unsupported argument", `"${key}" is not supported in ${name}. Remove it.`, range));
  const values = Object.entries(fields).flatMap(([key, field]): [string, Value][] => {
    const value = given === undefined ? dynamicUnknown : given.get(key);
    if (value === undefined && field.required)
      diags.add(unitError("Missing required argument", `${name} needs "${key}".`, range));
    return value === undefined ? [] : [[key, checkField(key, value, field, range, diags)]];
  });
  return { values: new Map(values.filter(([, { kind }]) => kind !== "null")), range };
}

/** The members of an object or map, each with the marks of the whole. Undefined for any other value. */
export function membersOf(value: Value | undefined): ReadonlyMap<string, Value> | undefined {
  if (value?.kind !== "known" || (value.type.kind !== "object" && value.type.kind !== "map")) return undefined;
  const members = asMap(withoutMarks(value).value);
  return new Map([...members].map(([name, member]) => [name, withMarks(member, value.marks)]));
}

/** Like `membersOf`, but empty for an absent value, and an error for a known one of another type. */
export function checkedMembers(
  name: string,
  value: Value | undefined,
  range: SourceRange,
  diags: DiagnosticSink,
): ReadonlyMap<string, Value> | undefined {
  if (value === undefined || value.kind === "null") return new Map();
  const members = membersOf(value);
  if (members === undefined && value.kind === "known")
    diags.add(unitError("Unsuitable value", `"${name}" must be an object.`, range));
  return members;
}

/** Whether the arguments `names` are wholly known, or all arguments if none is named. True for an absent block. */
export function areArgumentsKnown(section: Section | undefined, ...names: readonly string[]): boolean {
  const values = [...(section?.values ?? [])].filter(([name]) => names.length === 0 || names.includes(name));
  return values.every(([, value]) => isWhollyKnown(value));
}

export function textIn(section: Section | undefined, name: string): string | undefined {
  const value = section?.values.get(name);
  return value?.kind === "known" ? asString(value) : undefined;
}

export function flagIn(section: Section | undefined, name: string): boolean | undefined {
  const value = section?.values.get(name);
  return value?.kind === "known" ? asBool(value) : undefined;
}

export function textsIn(section: Section | undefined, name: string): readonly string[] {
  const value = section?.values.get(name);
  return value?.kind === "known" && isWhollyKnown(value) ? asList(value).map(asString) : [];
}
