import { types } from "node:util";
import type { ProcessEnvironment } from "@landform/system";
import type { FunctionCopies, Loader } from "@landform/typescript-loader";
import { refuseUncheckedCaller } from "../api/outer-code.js";
import { findSymbolic, isPlainObject, isSymbolic } from "../api/real-values.js";
import { isCallable } from "../guard/call.js";
import { isChecked } from "../guard/is-checked.js";
import { uncheckedCaller } from "./callers.js";
import type { DeclarationCollector } from "./declaration-collector.js";

/** A program that is a function. `env` is the environment of the project. */
export type InlineProgram = (context: { readonly env: ProcessEnvironment }) => unknown;

interface InlineRun {
  readonly copies: FunctionCopies;
  readonly loader: Loader;
  readonly collector: DeclarationCollector;
  readonly env: object;
}

/** Where each program has let unchecked code use references. A wrapper such as `once` would hide that from its later runs. */
const uncheckedCallers = new WeakMap<InlineProgram, string>();

/** Call the checked copy of `program`, and wait for its work. Throws what it throws. */
export async function runInline(program: InlineProgram, { copies, loader, collector, env }: InlineRun): Promise<void> {
  const checkedForm = (value: unknown): unknown =>
    (isCallable(value) && !isSymbolic(value) && !isChecked(value) && copies.copyOf(value)) || value;
  collector.outer = {
    checkedForm,
    checkedProxy: (proxy) => (isSymbolic(proxy) || !copies.isApart ? proxy : copies.proxyLike(proxy, checkedForm)),
    uncheckedCaller() {
      const caller = uncheckedCallers.get(program) ?? uncheckedCaller(loader.files, copies);
      if (caller !== undefined) uncheckedCallers.set(program, caller);
      return caller;
    },
  };
  const copy = copies.copyOf(Object(program));
  if (copy === undefined) throw new Error("It is a bound or built-in function. Pass an arrow function that calls it.");
  if (uncheckedCallers.has(program)) refuseUncheckedCaller();
  let result: unknown;
  await loader.complete(async () => (result = await copy({ env })));
  checkResult(program, result, collector);
}

/** landform ignores the result, but other tools run it or make outputs of it. */
function checkResult(program: InlineProgram, result: unknown, collector: DeclarationCollector): void {
  if (types.isGeneratorObject(result)) throw new Error("It is a generator, which nothing runs. Pass a plain function.");
  if (isCallable(result) && !isSymbolic(result) && collector.size === 0)
    throw new Error("It declares nothing and returns a function, which nothing calls. Pass that function, or call it.");
  const returnsOutputs =
    isPlainObject(result) &&
    /\breturn\s*\{|=>\s*\(\{/.test(String(program)) &&
    (collector.size === 0 || findSymbolic(result) !== undefined) &&
    collector.result().declarations.every(({ path }) => path[0] !== "output");
  if (returnsOutputs)
    collector.warn(
      "The program's result is not used",
      "landform ignores what an inline program returns. Call output(name, value) for each output.",
    );
}
