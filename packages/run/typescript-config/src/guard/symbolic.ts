import { useRealValue } from "../api/facts.js";
import { checkedForm } from "../api/outer-code.js";
import { templateParts } from "../api/placeholder.js";
import { isSymbolic } from "../api/real-values.js";
import { expressionOf, notKnown } from "../api/reference.js";
import { isChecked } from "./is-checked.js";
import { beforeHook } from "./tentative.js";

/** Stop the program, because it tried to do something with a reference or with a string that holds one. */
export function refuseValue(value: unknown, attempt: string, remedy = useRealValue): never {
  const part = typeof value === "string" ? templateParts(value).find(({ kind }) => kind === "expression") : undefined;
  const code = part?.kind === "expression" ? part.code : (expressionOf(value) ?? "");
  return notKnown(code, part === undefined ? attempt : attempt.replace(/\bit\b/, "a string that holds it"), remedy);
}

const engineForms = new Map([
  ["split", "fn.split(separator, text)[index]"],
  ["startsWith", "fn.startswith(text, prefix)"],
  ["endsWith", "fn.endswith(text, suffix)"],
  ["includes", "fn.strcontains(text, part), fn.contains(list, item)"],
]);

/** What to write in place of a method that cannot be called on a reference, if the engine has a function for it. */
export function remedyForMethod(method: string): string | undefined {
  const form = engineForms.get(method);
  return form && `Write ${form}, or compute(value, (real) => real.${method}(...)).`;
}

export function refuseSymbolic(value: unknown, attempt: string, remedy?: string): void {
  if (isSymbolic(value)) refuseValue(value, attempt, remedy);
}

export function isObject(value: unknown): value is object {
  return (typeof value === "object" && value !== null) || (typeof value === "function" && !isSymbolic(value));
}

/** Whether the program's own code converts `value` to a primitive. */
export function hasOwnConversion(value: unknown): boolean {
  if (!isObject(value)) return false;
  return [Symbol.toPrimitive, "toString", "valueOf"].some((name) => {
    const method = checkedForm(Reflect.get(value, name));
    return typeof method === "function" && isChecked(method);
  });
}

/** The primitive that JavaScript converts an object to, which may be a string that holds a reference. */
export function toPrimitive(value: unknown, hint: "default" | "number" | "string"): unknown {
  if (!isObject(value)) return value;
  const own: unknown = checkedForm(Reflect.get(value, Symbol.toPrimitive));
  beforeHook(own);
  if (typeof own === "function") return Reflect.apply(own, value, [hint]);
  for (const name of hint === "string" ? ["toString", "valueOf"] : ["valueOf", "toString"]) {
    const method: unknown = checkedForm(Reflect.get(value, name));
    beforeHook(method);
    const result: unknown = typeof method === "function" ? Reflect.apply(method, value, []) : value;
    if (!isObject(result)) return result;
  }
  throw new TypeError("Cannot convert object to primitive value");
}

/** The parts of a string that are certain, whatever the references in it stand for. */
export interface Outline {
  /** Up to the first reference. */
  readonly start: string;
  /** After the last reference. */
  readonly end: string;
  readonly literals: readonly string[];
  readonly isComplete: boolean;
}

export function outlineOf(text: string): Outline {
  const parts = templateParts(text);
  const literals = parts.flatMap((part) => (part.kind === "literal" ? part.text : []));
  const [start = "", end = ""] = [parts[0], parts.at(-1)].map((part) => (part?.kind === "literal" ? part.text : ""));
  return { start, end, literals, isComplete: literals.length === parts.length };
}
