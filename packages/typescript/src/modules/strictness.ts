import { existsSync, readFileSync } from "node:fs";
import vm from "node:vm";
import { isDeclaredModule } from "./packages.js";

/** Whether a function that Node has loaded from `file` is non-strict code, where that could matter. */
export function isNonStrict(callee: object, text: string, file: string | undefined): boolean {
  if (/^function\b\s*[^\s*]/.test(text)) return hasCaller(callee);
  if (text.startsWith("class") || !/\b(?:function|this|arguments)\b|\)\s*\{/.test(text)) return false;
  if (file === undefined || !/\.c?js$/.test(file) || !existsSync(file) || isDeclaredModule(file)) return false;
  const source = readFileSync(file, "utf8");
  if (!source.includes(text)) return false;
  // Other kinds of function do not reveal it. Only non-strict code may have an octal literal in their place.
  const isMethod = !/^(?:async\s*)?(?:function\b|\(|[\w$]+\s*=>)/.test(text);
  const probe = isMethod ? "probe$() { 010; }" : "function probe$() { 010; }";
  try {
    vm.compileFunction(source.replace(/^#!/, "//").replaceAll(text, () => probe));
    return true;
  } catch {
    return false;
  }
}

/** Reading it throws for a strict function. */
function hasCaller(callee: object): boolean {
  try {
    Reflect.get(callee, "caller");
    return true;
  } catch {
    return false;
  }
}
