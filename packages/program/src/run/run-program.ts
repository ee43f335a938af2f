import path from "node:path";
import { inlineProgramName } from "@landform/config";
import { type Diagnostic, invariant, type WithDiagnostics } from "@landform/diagnostics";
import {
  type Callable,
  effectOfCall,
  type FunctionCopies,
  type Loader,
  type LoaderOptions,
  type Operations,
  realPathOf,
  runUserCode,
  withAnnouncedEffects,
} from "@landform/typescript";
import { findSymbolic, isPlainObject, isSymbolic } from "../api/real-values.js";
import { shared } from "../api/shared.js";
import { type Call, isCallable } from "../guard/call.js";
import { watchCaptures } from "../guard/captures.js";
import { createGuard } from "../guard/guard.js";
import { isChecked } from "../guard/origins.js";
import type { Replay, ReplayOptions } from "./confirmations.js";
import { DeclarationCollector, type FindKnown } from "./declaration-collector.js";
import { checkReturned, earlierProblem, repetitionProblem, returnsOutputs } from "./inline-results.js";
import type { PackageCalls, Place, Program, ProgramWarning } from "./program.js";
import { withStrayErrors } from "./stray-errors.js";

/** A program that is a function. `env` is the environment of the project. */
export type InlineProgram = (context: { readonly env: Readonly<Record<string, string | undefined>> }) => unknown;

export interface RunRequest {
  readonly directory: string;
  /** The content of each `*.tf.ts` file by its path, in the order in which they run. */
  readonly entries: ReadonlyMap<string, Uint8Array>;
  /** Runs in place of the entry that has the name `inlineProgramName`. */
  readonly inline?: InlineProgram | undefined;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Makes a new loader, so that no file counts as evaluated already. */
  readonly openLoader: (options: LoaderOptions) => Promise<Loader>;
  readonly findKnown: FindKnown;
  readonly timeoutMs: number;
}

export interface ProgramRun extends WithDiagnostics<Program> {
  /** Unlike `diagnostics`, these leave the result whole. */
  readonly warnings: readonly ProgramWarning[];
  readonly loader: Loader;
  readonly packageCalls: PackageCalls;
  readonly isInline: boolean;
  /** It has set a global, which its functions can use without capturing it. */
  readonly setsGlobals: boolean;
  readonly replay: Replay;
}

/** What makes a run a replay of that of `first`. */
interface Replaying extends ReplayOptions {
  readonly first: Loader;
}

let runningPrograms = 0;

/** Run the files of one module. With an error the result is partial, and would plan to destroy the rest. */
export function runProgram(request: RunRequest): Promise<ProgramRun> {
  return start(new Run(request));
}

async function start(run: Run): Promise<ProgramRun> {
  runningPrograms++;
  try {
    return await run.start();
  } finally {
    // On Node 20, tracking the context slows down every promise of the process.
    if (--runningPrograms === 0) shared.scopes.disable();
  }
}

class Run {
  readonly #request: RunRequest;
  readonly #replaying: Replaying | undefined;
  /** The functions that the program has called or passed on. */
  readonly #used = new WeakSet<object>();
  readonly #builtIns = new WeakMap<object, boolean>();
  #setsGlobals = false;
  /** The first call with references of a package that Node has loaded, and the first one without that follows it. */
  readonly #sharedCalls: { deferred?: string; later?: Place & { readonly name: string } } = {};
  readonly #warnings: ProgramWarning[] = [];
  /** A variable around the inline program that the run has changed. */
  #changedCapture: string | undefined;
  #collector: DeclarationCollector | undefined;
  #copies: FunctionCopies | undefined;
  #operations: Operations | undefined;

  constructor(request: RunRequest, replaying?: Replaying) {
    this.#replaying = replaying;
    this.#request = request;
  }

  async start(): Promise<ProgramRun> {
    const { directory, env, findKnown, openLoader } = this.#request;
    const replaying = this.#replaying;
    const packageCalls = { all: 0, shared: 0 };
    const isInline = [...this.#request.entries.keys()].some((file) => this.#inlineAt(file) !== undefined);
    const loader: Loader = await openLoader({
      env,
      isQuiet: replaying !== undefined,
      recorded: replaying?.hasEffects === false ? replaying.first.effects : undefined,
      reportEffect: replaying && this.#reportEffect,
      awaitsBackgroundWork: true,
      awaitsConnections: true,
      mainFiles: [...this.#request.entries.keys()],
      preload: ["landform/config"],
      operations: (modules) =>
        (this.#operations = createGuard({
          originOf: (callee) => (this.#copies?.originOf(callee) === "package" ? "package" : modules.originOf(callee)),
          isSharedState: (object) => modules.isSharedState(object),
          onWrite: (object) => {
            this.#setsGlobals ||= modules.isAmbient(object);
          },
          onPackageCall: (call) => {
            packageCalls.all++;
            if (!isInline || modules.isFromPackage(call.callee)) return undefined;
            packageCalls.shared++;
            this.#noteSharedCall(call);
            return this.#watchWrapper(call);
          },
          // An inline program has imported Node's modules before, so the loader has not adapted them.
          onUncheckedCall: ({ callee, args, receiver }) => {
            if (isInline && replaying !== undefined)
              this.#reportEffect(effectOfCall(String(callee.name), args, receiver));
          },
          hasOuterCode: isInline,
          checkedCopy: (callee) =>
            callee === fetch
              ? loader.effects.global(callee)
              : this.#copies && (this.#copies.copyOf(callee) ?? loader.fileChanges.watched(callee)),
          onUse: (callee) => this.#used.add(callee),
        })),
    });
    const operations = this.#operations;
    invariant(operations !== undefined, "the loader asks for its operations");
    const watching = {
      isBuiltIn: (callee: object): boolean => this.#isBuiltIn(callee, loader),
      checkedForm: isInline ? (value: unknown): unknown => this.#checkedForm(value) : undefined,
    };
    const surroundings = { directory, loader, operations, findKnown, watching, packageCalls };
    const collector = new DeclarationCollector({ ...surroundings, onDefer: replaying?.onDefer });
    this.#collector = collector;
    const run = (): Promise<readonly Diagnostic[]> =>
      shared.scopes.run({ collector, prefix: "" }, () => this.#runEntries(loader, collector));
    const diagnostics = await withStrayErrors(
      collector,
      (error) => loader.fail(error),
      () => (replaying === undefined ? run() : withAnnouncedEffects(this.#reportEffect, run)),
    );
    loader.effects.end();
    const replay: Replay = async (options) => {
      const again = await start(new Run(this.#request, { ...options, first: loader }));
      return again.diagnostics.length === 0 ? again.value : undefined;
    };
    const value = collector.result();
    const problem = diagnostics.length === 0 ? await this.#repetitionProblem(value, replay) : undefined;
    return {
      value,
      diagnostics: problem === undefined ? diagnostics : [problem],
      warnings: [...this.#unconfirmedCalls(), ...this.#warnings, ...collector.warnings],
      loader,
      packageCalls,
      isInline,
      setsGlobals: this.#setsGlobals,
      replay,
    };
  }

  /** The variables around an inline program outlive its run, so the next operation would see what it has changed. */
  async #repetitionProblem(first: Program, replay: Replay): Promise<Diagnostic | undefined> {
    const { inline } = this.#request;
    const changed = this.#changedCapture;
    if (inline === undefined || this.#replaying !== undefined) return undefined;
    const earlier = earlierProblem(inline);
    if (earlier !== undefined || changed === undefined) return earlier;
    const effects = new Set<string>();
    const again = await replay({ onDefer: async () => {}, hasEffects: false, onEffect: (each) => effects.add(each) });
    if (effects.size > 0) {
      const detail = `The inline program changes ${changed}, so it ran again to confirm its result, and repeated ${new Intl.ListFormat("en").format([...effects].sort())}. If that is not safe, let it change nothing around it.`;
      this.#warnings.push({ summary: "The program's effects were repeated", detail, file: inlineProgramName, line: 1 });
    }
    return repetitionProblem(inline, changed, first, again);
  }

  /** The engine, other runs and the functions of `compute` are outside of this run's scope. */
  readonly #reportEffect = (effect: string | undefined): void => {
    const scope = shared.scopes.getStore();
    if (effect !== undefined && scope !== undefined && scope.collector === this.#collector)
      this.#replaying?.onEffect(effect);
  };

  #noteSharedCall({ name, receiver, args }: Call): void {
    if (findSymbolic([receiver, args], isChecked) !== undefined) {
      this.#sharedCalls.deferred ??= name;
      return;
    }
    // The loader has not adapted the modules of this package, so any call may have an effect.
    this.#reportEffect(`a call of ${name}`);
    if (this.#sharedCalls.deferred !== undefined && this.#collector !== undefined)
      this.#sharedCalls.later ??= { name, ...this.#collector.place() };
  }

  /** A package that declares without being given a function has kept one, as `once` does, and may not call it again. */
  #watchWrapper({ name, args }: Call): (() => void) | undefined {
    if (args.some((value) => isCallable(value) && !isSymbolic(value))) return undefined;
    const before = this.#collector?.size;
    return () => {
      if (this.#collector?.size !== before) this.#changedCapture ??= `the state of ${name}`;
    };
  }

  /** No replay can undo what the later call has changed. Most calls change nothing, so this is no error. */
  #unconfirmedCalls(): readonly ProgramWarning[] {
    const { deferred, later } = this.#sharedCalls;
    if (later === undefined) return [];
    const detail = `The inline program calls ${deferred} with a reference, and ${later.name} after that. The engine repeats the first call with the real values, and so with any setting that the second has changed. Load the package inside of the program, with await import(...), or make the second call first.`;
    return [{ summary: "Package call cannot be confirmed", detail, file: later.file, line: later.line }];
  }

  #inlineAt(file: string): InlineProgram | undefined {
    return path.basename(file) === inlineProgramName ? this.#request.inline : undefined;
  }

  #isBuiltIn(callee: object, { modules }: Loader): boolean {
    const isBuiltIn =
      this.#builtIns.get(callee) ??
      (modules.originOf(callee) === "builtIn" &&
        this.#checkedForm(callee) === callee &&
        this.#copies?.originOf(callee) !== "package");
    this.#builtIns.set(callee, isBuiltIn);
    return isBuiltIn;
  }

  #checkedForm(value: unknown): unknown {
    try {
      return (isCallable(value) && !isSymbolic(value) && !isChecked(value) && this.#copies?.copyOf(value)) || value;
    } catch {
      // Calling it reports why there is no copy.
      return value;
    }
  }

  async #runEntries(loader: Loader, collector: DeclarationCollector): Promise<readonly Diagnostic[]> {
    const { entries, timeoutMs, directory } = this.#request;
    const exported = new Map<string, Readonly<Record<string, unknown>>>();
    for (const [file, source] of entries) {
      collector.entry = file;
      const what = path.basename(file);
      const inline = this.#inlineAt(file);
      const { value, diagnostics } =
        inline !== undefined
          ? await this.#runInline(inline, file, loader, collector)
          : await loader.load(file, { what, timeoutMs, source });
      if (value === undefined) return diagnostics;
      exported.set(file, value);
    }
    const problem = collector.finish();
    // The first run has passed these checks, and the calls of a replay could upset them.
    if (this.#replaying !== undefined) return [];
    if (problem === undefined) return [...exported].flatMap(([file, exports]) => this.#uncalled(file, exports, loader));
    const subject = loader.files.add(realPathOf(path.join(directory, problem.file))).rangeOfLine(problem.line);
    return [{ severity: "error", summary: "TypeScript code failed", detail: problem.detail, subject }];
  }

  async #runInline(
    program: InlineProgram,
    file: string,
    loader: Loader,
    collector: DeclarationCollector,
  ): Promise<WithDiagnostics<Record<string, unknown> | undefined>> {
    const { env, timeoutMs } = this.#request;
    const copies = await loader.functionCopies(file);
    this.#copies = copies;
    const run = async (): Promise<Record<string, unknown>> => {
      const copy: Callable | undefined = copies.copyOf(Object(program));
      if (copy === undefined)
        throw new Error("It is a bound or built-in function. Pass an arrow function that calls it.");
      const { findChange } = watchCaptures(copy, {
        isBuiltIn: () => true,
        checkedForm: (value) => this.#checkedForm(value),
      });
      let result: unknown;
      await loader.complete(async () => (result = await copy({ env }))).catch(explainAssignment);
      this.#changedCapture ??= findChange();
      const { declarations } = collector.result();
      checkReturned(result, declarations);
      if (returnsOutputs(program, result, declarations)) {
        const detail = "landform ignores what an inline program returns. Call output(name, value) for each output.";
        this.#warnings.push({ summary: "The program's result is not used", detail, file: inlineProgramName, line: 1 });
      }
      return {};
    };
    return runUserCode(run, { what: "The inline program", timeoutMs, files: loader.files });
  }

  /** Whoever exports a function that nothing uses expects it to be called, and would get an empty configuration. */
  #uncalled(file: string, exports: Readonly<Record<string, unknown>>, loader: Loader): readonly Diagnostic[] {
    const realPath = realPathOf(file);
    return Object.entries(exports).flatMap(([name, value]): readonly Diagnostic[] => {
      const members = name === "default" && isPlainObject(value) ? Object.values(value) : [value];
      const functions = members.filter(isCallable).filter((member) => !isSymbolic(member));
      if (functions.length === 0 || functions.some((member) => this.#used.has(member))) return [];
      if (loader.modules.names.isImported(realPath, name)) return [];
      const source = loader.files.add(realPath);
      const at = source.text.search(new RegExp(`\\bexports?\\b(?: =|.*\\b${name.replaceAll("$", "\\$")}\\b)`));
      const detail = `landform runs ${path.basename(file)} from top to bottom, and calls none of its exports. Call the function, or move it to a file whose name does not end in .tf.ts.`;
      const subject = source.rangeOfLine(source.lineAt(Math.max(at, 0)));
      return [{ severity: "error", summary: "Exported function is never called", detail, subject }];
    });
  }
}

function explainAssignment(error: unknown): never {
  if (error instanceof TypeError && error.message.startsWith("Assignment to constant"))
    error.message +=
      " An inline program cannot assign to the variables around it. Change a member of an object instead.";
  throw error;
}
