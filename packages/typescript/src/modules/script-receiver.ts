import { isProxy, isStringObject } from "node:util/types";
import type { ReceiverUse } from "../instrument/scripts.js";
import type { Operations } from "../operations.js";

/**
 * What non-strict code gets for `this`: the run's `global` in place of the process's, and no box around a string that
 * holds a reference, because the checks do not look into boxes.
 */
export function scriptReceiver(global: object): (value: unknown, use: ReceiverUse, checks?: Operations) => unknown {
  return (value, use, checks) => {
    if (value === globalThis || value === global) return global;
    if (checks === undefined) return value;
    const box = (content: unknown): unknown =>
      checks.callee(Object, undefined, 'the "this" of a function without "use strict"')(content);
    // A reference is a proxy, which gets no box although its real value might.
    if (use === "kind" && isProxy(value)) box(value);
    if (!isStringObject(value)) return value;
    const text = String.prototype.valueOf.call(value);
    const isBare = Object.getPrototypeOf(value) === String.prototype && Object.keys(value).length === text.length;
    if (use === "content" && isBare) return text;
    box(text);
    return value;
  };
}
