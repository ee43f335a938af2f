// Edits for code that other objects or environments share. Each writes one of the expressions of narrow-values.ts,
// which change the value here and nowhere else.

import { dynamicNull, emptyObjectValue, tupleValue, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import { type Edit, type EditLocation, type NewItem, patchedValue } from "../text/edit.js";
import { isAbsent, listOf, membersOf, primitiveText, valueAtPath } from "../values/parts.js";
import { applyPatch, type ValuePatch } from "../values/patch.js";
import { type NarrowValue, type Override, overrideExpressions } from "./narrow-values.js";
import {
  candidatesIn,
  editOrDeadEndAt,
  evaluateIn,
  spanOf,
  syntaxOfFile,
  type TraceContext,
  type TraceResults,
} from "./trace-context.js";

/** Replace a constant with an expression that has the new value only for this object and environment. */
export function editsOverridingConstant(
  { range }: Expression,
  old: Value,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  // Skip multi-line values, because a variable would copy the whole document or script into the environment's file.
  if (primitiveText(old)?.includes("\n")) return [];
  const wanted = applyPatch(old, patch);
  const keepsType = listOf(old) ? listOf(wanted) !== undefined : old.type.kind === wanted.type.kind;
  if (!keepsType && !isAbsent(old) && !isAbsent(wanted)) return [];
  // Inside a heredoc with JSON, interpolate a number directly, and any other value through `jsonencode`.
  const inHeredoc = (code: string): string => (old.type.kind === "number" ? `\${${code}}` : `\${jsonencode(${code})}`);
  const wrap = context.syntax === "jsonTemplate" ? inHeredoc : (code: string) => code;
  const override = { old, patch, words: context.naming?.words ?? [], filename: range.filename };
  return editsForOverrideExpressions(range, override, { ...context, syntax: undefined }, (code) =>
    codeLocation(range, wrap(code)),
  );
}

/** Override a quoted template whose literal parts do not match the new text. */
export function editsOverridingTemplate(template: Expression, patch: ValuePatch, context: TraceContext): TraceResults {
  return context.code.textAt(template.range).startsWith('"') ? editsOverridingExpression(template, patch, context) : [];
}

/** Override an expression that cannot give the new value. The expression stays as the fallback. */
export function editsOverridingExpression(
  { range }: Expression,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  if (patch.kind !== "set" || patch.path.length > 0) return [];
  const oldCode = context.code.textAt(range);
  const override = { old: dynamicNull, oldCode, patch, words: context.naming?.words ?? [], filename: range.filename };
  return editsForOverrideExpressions(range, override, context, (code) => codeLocation(range, code));
}

/** Add an argument that the block lacks. `old` is the value that it has when it is not written. */
export function editsAddingArgument(
  range: SourceRange,
  location: NewItem & { readonly name: string },
  patch: ValuePatch,
  old: Value | undefined,
  context: TraceContext,
): TraceResults {
  if (patch.kind === "remove") return [];
  const words = patch.path.length === 0 ? (context.naming?.words ?? []) : [location.name];
  const override = { old: old ?? dynamicNull, patch, words, filename: range.filename };
  return editsForOverrideExpressions(range, override, context, (code) => ({ ...location, code }));
}

/** Set one entry of an argument's map with `merge`. This is done for new keys, and for all tags and labels. */
export function editsMergingMapEntry(
  name: string,
  expression: Expression,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  const [key, ...deeper] = patch.path;
  if (context.naming?.isMapEntry !== true || patch.kind !== "set" || typeof key !== "string" || deeper.length > 0)
    return [];
  const isNew = isAbsent(valueAtPath(evaluateIn(expression, context), [key]));
  if (!isNew && !/(?:tags|labels)$/.test(name)) return [];
  const override = { old: emptyObjectValue, patch, words: ["extra", name], filename: expression.range.filename };
  const own = expression.kind === "object" ? [] : [{ code: patchedValue, edits: [] }];
  return editsForOverrideExpressions(
    expression.range,
    override,
    context,
    (code) => editWrappingInCall("merge", expression, code, context),
    own,
  );
}

/** Add an element to a list literal with `concat`. */
export function editsAddingElement(list: Expression, value: Value, context: TraceContext): TraceResults {
  const override = overrideForNewValue(value, context.naming?.words ?? [], list.range);
  return editsForOverrideExpressions(list.range, override, context, (code) =>
    editWrappingInCall("concat", list, code, context),
  );
}

/** Add a nested block with a `dynamic` block. A block that has nested blocks itself is not supported. */
export function editsAddingDynamicBlock(
  range: SourceRange,
  location: NewItem & { readonly name: string },
  value: Value,
  context: TraceContext,
) {
  const members = [...(membersOf(value) ?? [])];
  if (members.length === 0 || members.some(([, member]) => listOf(member)?.some(membersOf))) return [];
  const width = Math.max(...members.map(([name]) => name.length));
  const content = members.map(([name]) => `    ${name.padEnd(width)} = ${location.name}.value.${name}`);
  const block = (code: string): string =>
    [`dynamic "${location.name}" {`, `  for_each = ${code}`, "", "  content {", ...content, "  }", "}"].join("\n");
  return editsForOverrideExpressions(range, overrideForNewValue(value, [location.name], range), context, (code) => ({
    ...location,
    code: block(code),
  }));
}

function overrideForNewValue(value: Value, words: readonly string[], { filename }: SourceRange): Override {
  const last = words.slice(-1);
  return {
    old: tupleValue([]),
    patch: { kind: "add", path: [], value },
    words: [...words.slice(0, -1), "extra", ...last],
    filename,
  };
}

function editsForOverrideExpressions(
  range: SourceRange,
  override: Override,
  context: TraceContext,
  locationFor: (code: string) => EditLocation,
  first: readonly NarrowValue[] = [],
): TraceResults {
  const isHcl = (context.syntax ?? syntaxOfFile(range.filename)) === "hcl";
  if (!isHcl || context.frame.values === undefined || "reason" in context.code.ownership(range.filename)) return [];
  const key = context.eachKey;
  return [...first, ...overrideExpressions(override, context)].flatMap(({ code, edits, onlyIn, variable, lookup }) =>
    candidatesIn(editOrDeadEndAt(range, locationFor(code), override.patch, context, override.old)).map((candidate) => {
      const instance = key === undefined || lookup === undefined ? undefined : { key, lookup: locationFor(lookup) };
      const uses = candidate.edits.map((edit): Edit => ({ ...edit, variable, instance }));
      return { ...candidate, edits: [...edits, ...uses].map((edit): Edit => ({ ...edit, isNarrowing: true, onlyIn })) };
    }),
  );
}

function codeLocation(range: SourceRange, code: string): EditLocation {
  return { kind: "code", ...spanOf(range), code };
}

/** `NAME(expression, code)`, or one more argument if the expression is a call of that function. */
function editWrappingInCall(name: string, expression: Expression, code: string, context: TraceContext): EditLocation {
  const last =
    expression.kind === "call" && expression.name === name && !expression.expandLast && expression.args.at(-1);
  if (!last) return codeLocation(expression.range, `${name}(${context.code.textAt(expression.range)}, ${code})`);
  const isOnLines = last.range.start.line > expression.range.start.line;
  const gap = isOnLines ? `\n${" ".repeat(last.range.start.column - 1)}` : " ";
  return { kind: "code", start: last.range.end.byte, end: last.range.end.byte, code: `,${gap}${code}` };
}
