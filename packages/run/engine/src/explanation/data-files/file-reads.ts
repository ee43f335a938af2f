import { asString, elementsOf, type Value } from "@landform/cty";
import type { Expression, FunctionCallExpression } from "@landform/hcl";
import { type Evaluation, oncePerValue } from "../evaluation.js";
import { type Outcome, outcomeOf } from "../evaluations.js";

export type FileRead =
  /** `text` is the result of the call, and `template` the file's own text if that was rendered. Either can be unknown. */
  | { readonly kind: "file"; readonly path: string; readonly text: string | undefined; readonly template?: string }
  /** A call of `fileset`. `path` ends with its pattern, and `folder` with a slash unless it is empty. */
  | { readonly kind: "listing"; readonly path: string; readonly folder: string; readonly names: readonly string[] };

export function readsFile(expression: Expression | undefined): expression is FunctionCallExpression {
  return expression?.kind === "call" && /^(?:file(?!exists)\w*|templatefile)$/.test(expression.name);
}

/** What one evaluation of `call` reads. Undefined if its path is unknown or secret. */
export function fileReadOf(call: FunctionCallExpression, scope: Evaluation): FileRead | undefined {
  return knownReads(call, scope).read;
}

const knownReads = oncePerValue((call: FunctionCallExpression, scope) => ({ read: evaluateRead(call, scope) }));

function evaluateRead(call: FunctionCallExpression, scope: Evaluation): FileRead | undefined {
  const [first, second] = call.args;
  const given = first && textOf(outcomeOf(first, scope));
  if (first === undefined || given === undefined) return undefined;
  const result = outcomeOf(call, scope);
  if (call.name === "fileset") {
    const pattern = second && textOf(outcomeOf(second, scope));
    if (pattern === undefined || typeof result === "string") return undefined;
    const names = Array.from(elementsOf(result), ([, name]) => asString(name));
    return { kind: "listing", path: tidy(`${given}/${pattern}`), folder: tidy(`${given}/`), names };
  }
  const read = { kind: "file", path: tidy(given), text: textOf(result) } as const;
  if (call.name !== "templatefile") return read;
  return { ...read, template: textOf(outcomeOf({ ...call, name: "file", args: [first] }, scope)) ?? "" };
}

/** Whether `value` is the folder that `read` lists, or one around it. */
export function isFolderOf(read: FileRead, value: Value | undefined): boolean {
  const text = value?.marks.size === 0 ? textOf(value) : undefined;
  return read.kind === "listing" && Boolean(text) && `/${read.folder}`.includes(tidy(`/${text}/`));
}

function textOf(outcome: Outcome): string | undefined {
  const isText = typeof outcome !== "string" && outcome.kind === "known" && outcome.type.kind === "string";
  return isText ? asString(outcome) : undefined;
}

/** Without the `./` and `module/../` that `path.module` leaves. */
function tidy(path: string): string {
  const steps: string[] = [];
  for (const step of path.split(/\/+/)) {
    if (step === ".." && (steps.at(-1) || "..") !== "..") steps.pop();
    else if (step !== ".") steps.push(step);
  }
  return steps.join("/");
}

export function decodesFile({ name, args: [text] }: FunctionCallExpression): boolean {
  return /^(?:yaml|json|csv)decode$/.test(name) && text !== undefined && readsFile(text);
}
