import { codeKindMark } from "@landform/typescript-loader";
import { shared } from "../api/shared.js";

const checked = new WeakMap<object, boolean>();

/** Whether a function may be given references as they are: it is the program's own, or one of `landform/config`. */
export function isChecked(callee: object): boolean {
  if (shared.trusted.has(callee)) return true;
  const result = checked.get(callee) ?? Function.prototype.toString.call(callee).includes(codeKindMark("checked"));
  checked.set(callee, result);
  return result;
}
