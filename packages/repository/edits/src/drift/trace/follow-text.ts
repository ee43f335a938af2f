// Finds the code edits that change string templates, and strings and files that hold JSON or YAML.

import path from "node:path";
import { isConstant } from "@landform/analysis";
import { jsonDocument, yamlDocument } from "@landform/analysis/documents";
import { stringValue, type Value } from "@landform/cty";
import { DiagnosticList, hasErrors, memoize } from "@landform/diagnostics";
import {
  type Expression,
  evaluate,
  type FunctionCallExpression,
  parseTemplate,
  type TemplateExpression,
} from "@landform/hcl";
import type { Edit } from "../text/edit.js";
import { decodedJson, membersOf, primitiveText } from "../values/parts.js";
import { patchesBetween, patchSettingValue, type ValuePatch } from "../values/patch.js";
import {
  combineResults,
  deadEnd,
  disallowNewVariable,
  editOrDeadEndAt,
  evaluateIn,
  type Frame,
  spanOf,
  type TraceContext,
  type TraceResults,
  traceContextInFrame,
  withBinding,
} from "./trace-context.js";

/**
 * Find edits in each part of a string template that could produce the new text while the other parts stay as they are.
 */
export function findEditsInTemplate(
  { parts, range }: TemplateExpression,
  patch: ValuePatch,
  context: TraceContext,
): TraceResults {
  const wanted = newTextOfPatch(patch);
  const texts = parts.map((part) => primitiveText(evaluateIn(part, context)));
  if (wanted === undefined || texts.includes(undefined)) return deadEnd("computed", range);
  const opener = new TextDecoder().decode(
    context.code.source(range.filename)?.subarray(range.start.byte).subarray(0, 3),
  );
  const inPart = (part: Expression, index: number): TraceResults => {
    const text = textBetween(wanted, texts.slice(0, index).join(""), texts.slice(index + 1).join(""));
    if (text === undefined) return [];
    if (part.kind !== "literal")
      return context.follow(part, patchSettingValue(stringValue(text)), disallowNewVariable(context));
    const location = { kind: "text", isQuoted: opener.startsWith('"'), ...spanOf(part.range) } as const;
    // An indented heredoc loses its indentation when it is parsed, so its parts do not match the file.
    return opener === "<<-" ? [] : editOrDeadEndAt(part.range, location, patchSettingValue(stringValue(text)), context);
  };
  const ranked = [...parts.entries()].sort(([, a], [, b]) => Number(isConstant(a)) - Number(isConstant(b)));
  return [...ranked.flatMap(([index, part]) => inPart(part, index)), ...deadEnd("computed", range)];
}

export function newTextOfPatch(patch: ValuePatch): string | undefined {
  return patch.kind === "set" && patch.path.length === 0 ? primitiveText(patch.value) : undefined;
}

/** What `text` has between a prefix and a suffix, if it has both. */
export function textBetween(text: string, prefix: string, suffix: string): string | undefined {
  const fits = text.length >= prefix.length + suffix.length && text.startsWith(prefix) && text.endsWith(suffix);
  return fits ? text.slice(prefix.length, text.length - suffix.length) : undefined;
}

/** The patches for the content of a JSON string. Undefined unless it holds JSON now and should do so afterwards. */
export function jsonPatches(patch: ValuePatch, current: Value | undefined): readonly ValuePatch[] | undefined {
  const from = decodedJson(current);
  const to = patch.kind === "set" ? decodedJson(patch.value) : undefined;
  return from && to && patchesBetween(from, to);
}

/** JSON in a heredoc is edited entry by entry, since providers report it without its layout. */
export function findEditsInHeredocJson(
  { range }: Expression,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
) {
  const patches = jsonPatches(patch, current);
  const text = patches && context.code.source(range.filename)?.subarray(range.start.byte, range.end.byte);
  if (!patches || !text || new TextDecoder().decode(text.subarray(0, 2)) !== "<<") return undefined;
  const from = text.indexOf(lineFeed) + 1;
  const to = text.lastIndexOf(lineFeed, -2);
  const start = { line: range.start.line + 1, column: 1, byte: range.start.byte + from };
  const document = jsonDocument(text.subarray(from, to), range.filename, true, start);
  return (
    document &&
    combineResults(patches.map((each) => context.follow(document, each, { ...context, syntax: "jsonTemplate" })))
  );
}

const lineFeed = 0x0a;

/** Find edits in the JSON or YAML file that `call` reads, if it is a call of `file` or `templatefile`. */
export function findEditsInDataFile(
  call: Expression,
  syntax: "json" | "yaml",
  patches: readonly ValuePatch[],
  context: TraceContext,
): TraceResults {
  const isTemplate = call.kind === "call" && call.name === "templatefile";
  const filename = call.kind === "call" && (isTemplate || call.name === "file") ? fileOf(call, context) : undefined;
  const source = filename && context.code.source(filename);
  const text = source && (isTemplate ? withoutInterpolations(source) : source);
  const parse = (bytes: Uint8Array, name: string) =>
    syntax === "yaml" ? yamlDocument(bytes, name) : jsonDocument(bytes, name, false);
  const document =
    text && context.code.cache.documents.parseOnce(`${syntax} ${filename}`, text, () => parse(text, filename));
  if (!document || !text || !source) return deadEnd("computed", call.range);
  const results = combineResults(
    patches.map((patch) => context.follow(document, patch, { ...traceContextInFrame(constantFrame, context), syntax })),
  );
  const replacesInterpolation = ({ location }: Edit): boolean =>
    location.kind === "value" &&
    Buffer.compare(text.subarray(location.start, location.end), source.subarray(location.start, location.end)) !== 0;
  return results.flatMap((result) =>
    result.kind === "edits" && result.edits.some(replacesInterpolation) ? deadEnd("computed", call.range) : result,
  );
}

function fileOf({ args: [argument] }: FunctionCallExpression, context: TraceContext): string | undefined {
  const name = argument && primitiveText(evaluateIn(argument, context));
  return name && path.resolve(context.frame.directory, name);
}

/** Find edits in one part of a template file that give `templatefile` the wanted result. */
export function findEditsInTemplateText(
  call: FunctionCallExpression,
  patch: ValuePatch,
  from: TraceContext,
): TraceResults {
  const filename = fileOf(call, from);
  const source = filename && from.code.source(filename);
  const [, variables] = call.args;
  if (!source || variables === undefined) return deadEnd("computed", call.range);
  const { value: template, diagnostics } = parseTemplate(source, filename);
  if (hasErrors(diagnostics) || template.kind !== "template") return deadEnd("computed", call.range);
  const context = [...(membersOf(evaluateIn(variables, from)) ?? [])].reduce(
    (outer, [name, value]) =>
      withBinding(outer, name, value, (inner) => from.follow(variables, inner, disallowNewVariable(from))),
    traceContextInFrame(from.frame, from),
  );
  return findEditsInTemplate(template, patch, context);
}

/** Replace each interpolation in a template with a number of the same length, so that the document can be parsed. */
function withoutInterpolations(source: Uint8Array): Uint8Array {
  const text = Buffer.from(source).toString("latin1");
  return Buffer.from(
    text.replace(/\$\{(?:[^{}\n]|\{[^{}\n]*\})*\}/g, ({ length }) => "1".repeat(length)),
    "latin1",
  );
}

const constantValue = memoize((expression: Expression) => {
  const diags = new DiagnosticList();
  const value = evaluate(expression, undefined, diags);
  return { value: diags.hasErrors ? undefined : value };
});

/** The evaluation scope of a JSON or YAML data file, which has only constants and no references. */
export const constantFrame: Frame = {
  directory: ".",
  evaluate: (expression) => constantValue(expression).value,
  reference: (_root, _patch, _from, range) => deadEnd("computed", range),
};
