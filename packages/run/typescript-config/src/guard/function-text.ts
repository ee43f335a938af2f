// The text of a program's function is that of its compiled form, which runs only here.
import { codeKindMark } from "@landform/typescript-loader";
import { functionTextProblem } from "../api/encode.js";
import { isSymbolic } from "../api/real-values.js";
import { refuse } from "../api/shared.js";
import { type Call, isCallable } from "./call.js";
import { isChecked } from "./is-checked.js";

/** Stop the program if JavaScript would convert `value` to such a text. */
export function refuseFunctionText(value: unknown): void {
  if (isOwnFunction(value) && value.toString === Function.prototype.toString) refuse(functionTextProblem);
}

/** Stop the program if a call has made such a text. A file that it reads may be a compiled one, so that does not count. */
export function refuseTextResult({ receiver, args }: Call, result: unknown, isPackage: boolean): void {
  if (typeof result !== "string" || !result.includes(codeKindMark("checked"))) return;
  if (isPackage || [receiver, ...args].flat().some(isOwnFunction)) refuse(functionTextProblem);
}

export function isOwnFunction(value: unknown): value is Call["callee"] {
  return isCallable(value) && !isSymbolic(value) && isChecked(value);
}
