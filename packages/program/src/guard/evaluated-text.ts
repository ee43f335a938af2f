// Code that the program makes from text is not checked, and can read the globals that the program has set.
import vm from "node:vm";
import { findSymbolic } from "../api/real-values.js";
import type { Call } from "./call.js";
import { refuseValue } from "./symbolic.js";

const evaluators = new Set<unknown>([
  Reflect.get(globalThis, "eval"),
  vm.compileFunction,
  vm.runInThisContext,
  vm.Script,
]);

/** Stop the program if `call` runs such code, and that names a global which holds a reference. */
export function refuseEvaluatedGlobals({ callee, args }: Call): void {
  const isMade = callee.name === "anonymous";
  if (!isMade && !evaluators.has(callee)) return;
  const text = isMade ? Function.prototype.toString.call(callee) : String(args[0]);
  for (const name of new Set(text.match(/[\p{ID_Continue}$]+/gu))) {
    const { value, enumerable } = Object.getOwnPropertyDescriptor(globalThis, name) ?? {};
    const symbolic = enumerable === true && value !== globalThis ? findSymbolic(value) : undefined;
    if (symbolic !== undefined)
      refuseValue(symbolic, `let code that is made from text read it from the global ${name}`);
  }
}
