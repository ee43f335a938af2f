import { inlineProgramName } from "@landform/config";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { type FunctionCopies, type Loader, runUserCode } from "@landform/typescript";
import { findSymbolic, isSymbolic } from "../api/real-values.js";
import { type Call, isCallable } from "../guard/call.js";
import { watchCaptures } from "../guard/captures.js";
import { isChecked } from "../guard/origins.js";
import { uncheckedCaller } from "./callers.js";
import type { Replay } from "./confirmations.js";
import type { DeclarationCollector } from "./declaration-collector.js";
import {
  checkReturned,
  doubtAfterFailure,
  earlierProblem,
  noteFailedRun,
  noteUncheckedCode,
  repetitionProblem,
  returnsOutputs,
} from "./inline-results.js";
import type { Place, Program, ProgramWarning } from "./program.js";

/** A program that is a function. `env` is the environment of the project. */
export type InlineProgram = (context: { readonly env: Readonly<Record<string, string | undefined>> }) => unknown;

/** One run of an inline program, whose surroundings outlive it. */
export class InlineRun {
  readonly copies: FunctionCopies;
  readonly #program: InlineProgram;
  readonly #loader: Loader;
  readonly #collector: DeclarationCollector;
  /** The first call with references of a package that Node has loaded, and the first one without that follows it. */
  readonly #sharedCalls: { deferred?: string; later?: Place & { readonly name: string } } = {};
  readonly #warnings: ProgramWarning[] = [];
  /** A variable around the program that the run has changed. */
  #changedCapture: string | undefined;
  #uncheckedCaller: string | undefined;

  constructor(program: InlineProgram, copies: FunctionCopies, loader: Loader, collector: DeclarationCollector) {
    this.copies = copies;
    this.#program = program;
    this.#loader = loader;
    this.#collector = collector;
    collector.outer = {
      checkedForm: this.checkedForm,
      checkedProxy: (proxy) =>
        isSymbolic(proxy) || !copies.isApart ? proxy : copies.proxyLike(proxy, this.checkedForm),
      uncheckedCaller: () => (this.#uncheckedCaller ??= uncheckedCaller(loader.files, copies)),
    };
  }

  get warnings(): readonly ProgramWarning[] {
    return [...this.#unconfirmedCalls(), ...this.#warnings];
  }

  run(
    env: Readonly<Record<string, string | undefined>>,
    timeoutMs: number,
  ): Promise<WithDiagnostics<Record<string, unknown> | undefined>> {
    return runUserCode(() => this.#call(env), { what: "The inline program", timeoutMs, files: this.#loader.files });
  }

  /** The next operation would see what this run has changed around the program. Not for a replay. */
  async repetitionProblem(first: Program, replay: Replay): Promise<Diagnostic | undefined> {
    const changed = this.#changedCapture;
    const earlier = earlierProblem(this.#program);
    if (earlier !== undefined) return earlier;
    if (changed === undefined) {
      const doubt = doubtAfterFailure(this.#program);
      if (doubt !== undefined) this.#warn("The program may be incomplete", doubt);
      return undefined;
    }
    const effects = new Set<string>();
    const again = await replay({ onDefer: async () => {}, hasEffects: false, onEffect: (each) => effects.add(each) });
    if (effects.size > 0) {
      this.#warn(
        "The program's effects were repeated",
        `The inline program changes ${changed}, so it ran again to confirm its result, and repeated ${new Intl.ListFormat("en").format([...effects].sort())}. If that is not safe, let it change nothing around it.`,
      );
    }
    return repetitionProblem(this.#program, changed, first, again);
  }

  /** Keep for the later runs what they could no longer find out. Returns the cause, if an earlier run has found one. */
  afterFailure(failure: Diagnostic): Diagnostic | undefined {
    if (this.#uncheckedCaller !== undefined) noteUncheckedCode(this.#program, failure);
    if (this.#changedCapture !== undefined) noteFailedRun(this.#program, this.#changedCapture);
    return earlierProblem(this.#program);
  }

  /** For a call of a package that Node has loaded. Returns whether the call has references. */
  noteSharedCall({ name, receiver, args }: Call): boolean {
    const hasReferences = findSymbolic([receiver, args], isChecked) !== undefined;
    if (hasReferences) this.#sharedCalls.deferred ??= name;
    else if (this.#sharedCalls.deferred !== undefined) this.#sharedCalls.later ??= { name, ...this.#collector.place() };
    return hasReferences;
  }

  /** A package that declares without being given a function has kept one, as `once` does, and may not call it again. */
  watchWrapper({ name, args }: Call): (() => void) | undefined {
    if (args.some((value) => isCallable(value) && !isSymbolic(value))) return undefined;
    const before = this.#collector.size;
    return () => {
      if (this.#collector.size !== before) this.#changedCapture ??= `the state of ${name}`;
    };
  }

  /** The checked copy of a function, or `value` itself. */
  readonly checkedForm = (value: unknown): unknown =>
    (isCallable(value) && !isSymbolic(value) && !isChecked(value) && this.copies.copyOf(value)) || value;

  async #call(env: object): Promise<Record<string, unknown>> {
    const copy = this.copies.copyOf(Object(this.#program));
    if (copy === undefined)
      throw new Error("It is a bound or built-in function. Pass an arrow function that calls it.");
    const { findChange } = watchCaptures(copy, { isBuiltIn: () => true, checkedForm: this.checkedForm });
    let result: unknown;
    try {
      await this.#loader.complete(async () => (result = await copy({ env })));
    } finally {
      this.#changedCapture ??= findChange() ?? this.copies.changedVariable();
    }
    const { declarations } = this.#collector.result();
    checkReturned(result, declarations);
    if (returnsOutputs(this.#program, result, declarations)) {
      this.#warn(
        "The program's result is not used",
        "landform ignores what an inline program returns. Call output(name, value) for each output.",
      );
    }
    return {};
  }

  /** No replay can undo what the later call has changed. Most calls change nothing, so this is no error. */
  #unconfirmedCalls(): readonly ProgramWarning[] {
    const { deferred, later } = this.#sharedCalls;
    if (later === undefined) return [];
    const detail = `The inline program calls ${deferred} with a reference, and ${later.name} after that. The engine repeats the first call with the real values, and so with any setting that the second has changed. Load the package inside of the program, with await import(...), or make the second call first.`;
    return [{ summary: "Package call cannot be confirmed", detail, file: later.file, line: later.line }];
  }

  #warn(summary: string, detail: string): void {
    this.#warnings.push({ summary, detail, file: inlineProgramName, line: 1 });
  }
}
