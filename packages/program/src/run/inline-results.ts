// What an inline program returns or leaves behind, and landform would otherwise ignore.
import { isDeepStrictEqual, types } from "node:util";
import type { Diagnostic } from "@landform/diagnostics";
import { findSymbolic, isPlainObject, isSymbolic } from "../api/real-values.js";
import type { Declaration, Program } from "./program.js";

/** Throws if `result` is work that the program has left to its caller. */
export function checkReturned(result: unknown, declarations: readonly Declaration[]): void {
  if (types.isGeneratorObject(result)) throw new Error("It is a generator, which nothing runs. Pass a plain function.");
  if (typeof result === "function" && !isSymbolic(result) && declarations.length === 0)
    throw new Error("It declares nothing and returns a function, which nothing calls. Pass that function, or call it.");
}

/** Other tools make outputs of the object that a program returns. */
export function returnsOutputs(program: object, result: unknown, declarations: readonly Declaration[]): boolean {
  return (
    isPlainObject(result) &&
    /\breturn\s*\{|=>\s*\(\{/.test(Function.prototype.toString.call(program)) &&
    (declarations.length === 0 || findSymbolic(result) !== undefined) &&
    declarations.every(({ path }) => path[0] !== "output")
  );
}

/** A program that has used up its data changes nothing in later runs, so the verdict is kept. */
const unrepeatable = new WeakMap<object, Diagnostic>();

export function earlierProblem(program: object): Diagnostic | undefined {
  return unrepeatable.get(program);
}

/** What a run of each program has changed around it before it failed. No replay has confirmed that this is harmless. */
const leftBehind = new WeakMap<object, string>();

export function noteFailedRun(program: object, changed: string): void {
  leftBehind.set(program, changed);
}

/** Why a run that has changed nothing may lack declarations. */
export function doubtAfterFailure(program: object): string | undefined {
  const changed = leftBehind.get(program);
  return (
    changed &&
    `An earlier run of the inline program failed after it had changed ${changed}, so this run may declare less than the first would have. Create that value inside of the program, or change a copy.`
  );
}

/** A wrapper such as `once` may not call the code again, which would hide it. */
export function noteUncheckedCode(program: object, problem: Diagnostic): void {
  unrepeatable.set(program, problem);
}

/** An error unless `again`, the run after the one that changed the variable `changed`, declares what `first` does. */
export function repetitionProblem(
  program: object,
  changed: string,
  first: Program,
  again: Program | undefined,
): Diagnostic | undefined {
  const blocks = ({ declarations }: Program): unknown => declarations.map(({ path, body }) => [path, body]);
  if (again !== undefined && isDeepStrictEqual(blocks(first), blocks(again))) return undefined;
  const problem: Diagnostic = {
    severity: "error",
    summary: "Inline program is not repeatable",
    detail: `The inline program changes ${changed}, and declares something else when it runs again, as it does for open and for each operation. Create that value inside of the program, or change a copy.`,
  };
  unrepeatable.set(program, problem);
  return problem;
}
