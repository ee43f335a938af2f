// A TypeScript program is never edited, but the variables that it passes on may be set in files that are.

import { jsonToExpression } from "@landform/analysis";
import type { Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { GeneratedRange, type JsonNode, parseTemplate } from "@landform/hcl";
import { isEquivalent, primitiveText } from "../values/parts.js";
import type { ValuePatch } from "../values/patch.js";
import { deadEnd, evaluateIn, type TraceContext, type TraceResults } from "./trace-context.js";

/** Follow a value that a program has declared. The parts of its templates are in no file, so they get the value's place. */
export function findEditsInProgram(json: JsonNode, patch: ValuePatch, context: TraceContext): TraceResults {
  return context.follow(jsonToExpression(json, true), patch, context).flatMap((result) => {
    if (result.kind !== "deadEnd" || result.range.filename !== "") return result;
    return deadEnd(result.reason === "generated" ? "program" : result.reason, json.range, result.name);
  });
}

/** Follow a program's constant to the variables read with `known` that have its value, and to the call that passes it. */
export function findEditsBehindConstant(
  range: SourceRange,
  patch: ValuePatch,
  current: Value | undefined,
  context: TraceContext,
): TraceResults {
  if (!(range instanceof GeneratedRange) || current === undefined) return [];
  const { inputs } = range;
  const [passed, ...others] =
    inputs?.callers.flatMap(inputs.literalsIn).filter(({ text }) => text === primitiveText(current)) ?? [];
  const edits = (inputs?.knownVariables ?? []).flatMap((name) => {
    const variable = parseTemplate(`\${var.${name}}`, "").value;
    const value = evaluateIn(variable, context);
    if (value === undefined || !isEquivalent(value, current)) return [];
    if (value.type.kind === "number") return context.follow(variable, patch, context);
    return deadEnd("reference", range, `var.${name}, on which the program may branch`);
  });
  return passed && others.length === 0 ? [...edits, ...deadEnd("program", passed.range)] : edits;
}
