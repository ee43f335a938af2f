import type { OperandChecks } from "@landform/typescript";
import { hasPlaceholder } from "../api/placeholder.js";
import { expressionOf, notKnown } from "../api/reference.js";

/** A whole resource or module call is an object, so testing one can only ask whether it was given. */
const wholeObject = /^(?:module|(?:data|ephemeral)\.[\w-]+|[a-z\d-]+_[\w-]+)\.[\w-]+$/;

/** Rejects the operations in which JavaScript would take a reference for its value, and give a wrong result. */
export const operandChecks: OperandChecks = {
  condition(value) {
    const code = expressionOf(value);
    if (code === undefined || wholeObject.test(code)) return;
    const remedy =
      'Use when(condition, a, b), also for a count. For an optional argument, use "!== undefined" or "??".';
    notKnown(code, "use it as a condition", remedy);
  },
  text: rejectPromise,
  comparison: eitherWay((operand, other) => {
    const code = expressionOf(operand);
    if (code !== undefined && ["string", "number", "bigint", "boolean"].includes(typeof other))
      notKnown(code, "compare it", "Use expr`${a} == ${b}`, and when to choose by the result.");
  }),
  sum: eitherWay((operand, other) => {
    rejectPromise(operand);
    const code = expressionOf(operand);
    if (code !== undefined && typeof other !== "string")
      notKnown(code, "calculate with it", "Use expr`${a} + ${b}` to add numbers, or a template string to join text.");
  }),
  lookup(object, key) {
    const code = expressionOf(key) ?? (typeof key === "string" && hasPlaceholder(key) ? "This key" : undefined);
    // An object whose keys are references can be read by them.
    if (code !== undefined && expressionOf(object) === undefined && !(String(key) in Object(object)))
      notKnown(code, "look it up", "Use expr`${collection}[${key}]`.");
  },
};

function eitherWay(check: (operand: unknown, other: unknown) => void): (left: unknown, right: unknown) => void {
  return (left, right) => {
    check(left, right);
    check(right, left);
  };
}

function rejectPromise(value: unknown): void {
  if (value instanceof Promise) throw new Error("A promise cannot be part of a string. Await it first.");
}
