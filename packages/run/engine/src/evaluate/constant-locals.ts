import type { Reference } from "@landform/addrs";
import type { LocalConfig, Module } from "@landform/config";
import { callFunction, isFunctionError, isWhollyKnown, rawEquals, type Value } from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";
import type { FileCall } from "./file-calls.js";

interface Evaluation<Result = Value> {
  readonly value: Result;
  readonly fileCalls: readonly FileCall[];
}

/**
 * Local values that depend on nothing but files and each other: the same in every instance of a module, in validation as
 * in a plan, so that a large one is made once. Only for walks in which functions like `uuid` have no result.
 */
export class ConstantLocals {
  readonly #constants = new Map<LocalConfig, Evaluation>();
  #fileCalls: FileCall[] | undefined;

  /** The kept value, if its files are unchanged. They are read again with `functions`, since a data source may write them. */
  get(local: LocalConfig, functions: FunctionTable): Value | undefined {
    const constant = this.#constants.get(local);
    if (constant === undefined) return undefined;
    if (constant.fileCalls.every((call) => hasSameResult(call, functions))) return constant.value;
    // Any other value may be derived from this one.
    this.#constants.clear();
    return undefined;
  }

  /** Run `evaluate`, and collect the calls that `noteFileCall` gets meanwhile. */
  track<Result>(evaluate: () => Result): Evaluation<Result> {
    const fileCalls: FileCall[] = [];
    this.#fileCalls = fileCalls;
    const value = evaluate();
    this.#fileCalls = undefined;
    return { value, fileCalls };
  }

  noteFileCall(call: FileCall): void {
    this.#fileCalls?.push(call);
  }

  /** Keep a value if it is constant, which it is if what it refers to was kept before. Returns whether it was kept. */
  offer(local: LocalConfig, evaluation: Evaluation, { locals }: Module, references: readonly Reference[]): boolean {
    const refersToConstants = references.every(({ subject }) => {
      const referred = subject.kind === "local" ? locals.get(subject.name) : undefined;
      return referred !== undefined && this.#constants.has(referred);
    });
    if (!refersToConstants || !isWhollyKnown(evaluation.value)) return false;
    this.#constants.set(local, evaluation);
    return true;
  }
}

function hasSameResult({ name, args, result }: FileCall, functions: FunctionTable): boolean {
  const fn = functions.get(name);
  if (fn === undefined) return false;
  const present = callFunction(fn, args);
  // `try` and `can` treat all failures alike.
  if (isFunctionError(result)) return isFunctionError(present);
  return !isFunctionError(present) && rawEquals(present, result);
}
