import { createHash } from "node:crypto";
import {
  dynamic,
  dynamicUnknown,
  encodeMsgpack,
  type FunctionError,
  functionError,
  type Value,
  withMarks,
  withoutMarksDeep,
} from "@landform/cty";
import { invariant } from "@landform/diagnostics";
import { type Loader, runUserCode } from "@landform/typescript";
import { mapLeaves } from "../api/real-values.js";
import { variableOf, watchCaptures } from "../guard/captures.js";
import { type Answer, Confirmations, type Discrepancy } from "./confirmations.js";
import { engineFunctions } from "./engine-functions.js";
import { fromJavaScript, toJavaScript } from "./engine-values.js";
import { computationsSelectedBy, OriginalResults } from "./original-results.js";
import type { DeferredCall, ProgramWarning } from "./program.js";
import type { ProgramRun } from "./run-program.js";

interface Source {
  readonly run: ProgramRun;
  readonly timeoutMs: number;
  readonly confirmations: Confirmations;
  /** The value of `PackageCalls.shared` at the end of the program. */
  readonly sharedCalls: number;
}

/** One call of a computation. */
interface Outcome {
  readonly value: Value;
  readonly answer: Answer;
}

/** Runs a program's computations for the engine, and holds each to the result that it gave before. */
export class Computations {
  /** A digest of each result, by a digest of the computation and its inputs. A saved plan stores them. */
  readonly results: Map<string, string>;
  /** Absent for a saved plan that is only shown: every result is then unknown. */
  #source: Source | undefined;
  /** The variables that functions with a sensitive input have changed. */
  readonly #secretVariables = new Set<string>();
  readonly #warnings: ProgramWarning[] = [];
  readonly #originals = new OriginalResults();
  /** The other functions that the program's expressions call. */
  readonly functions = engineFunctions(this.#originals);

  constructor(results: Iterable<readonly [string, string]> = []) {
    this.results = new Map(results);
  }

  /** Take the functions of a run that has just ended. */
  attach(run: ProgramRun, timeoutMs: number): void {
    const confirmations = new Confirmations(run.value, run.replay);
    this.#source = { run, timeoutMs, confirmations, sharedCalls: run.packageCalls.shared };
  }

  /** At the end of a walk: what is wrong with the results that it has used without waiting for a replay. */
  async confirm(): Promise<readonly Discrepancy[]> {
    return this.#source?.confirmations.finish() ?? [];
  }

  /** After `confirm`. */
  takeWarnings(): readonly ProgramWarning[] {
    return [...this.#warnings.splice(0), ...(this.#source?.confirmations.takeWarnings() ?? [])];
  }

  /** `inputs` is a wholly known tuple. Its marks carry over to the result. */
  async run(id: number, inputs: Value): Promise<Value | FunctionError> {
    const source = this.#source;
    if (source === undefined) return dynamicUnknown;
    const { run, timeoutMs, confirmations } = source;
    const call = run.value.computations[id];
    if (call === undefined) return functionError("only a TypeScript program can use this function");
    const { value: plain, marks } = withoutMarksDeep(inputs);
    const what = `${call.what} at ${call.file}:${call.line}`;
    const isEphemeral = marks.has("ephemeral");
    const isSecret = isEphemeral || marks.has("sensitive");
    const evaluate = (): Promise<Outcome> =>
      run.loader.isolation.run(() => this.#evaluate(id, call, plain, source, isSecret));
    const warn = (summary: string, detail: string): void => {
      const text = isSecret ? "This uses a relative path. Build it from import.meta.dirname." : detail;
      this.#warnings.push({ summary, detail: text, file: call.file, line: call.line });
    };
    const compute = (): Promise<Outcome> => run.reads?.during(evaluate, warn) ?? evaluate();
    const { value: outcome, diagnostics } = await runUserCode(compute, { what, timeoutMs, files: run.loader.files });
    if (outcome === undefined) {
      const hidden = `${what} failed. The reason is not shown, because it could quote a sensitive input`;
      return functionError(isSecret ? hidden : (diagnostics[0]?.detail ?? what));
    }
    const key = `${id}:${digestOf(plain)}`;
    if (!isEphemeral && !this.#agrees(key, outcome.answer.digest)) {
      return functionError(
        `${what} gave another result than before for the same inputs. Keep the clock, random numbers and changing files out of it, or use a resource for them`,
      );
    }
    const discrepancy = await confirmations.check(key, outcome.answer);
    return discrepancy === undefined ? withMarks(outcome.value, marks) : functionError(discrepancy);
  }

  async #evaluate(id: number, call: DeferredCall, inputs: Value, source: Source, isSecret: boolean): Promise<Outcome> {
    const { loader, packageCalls, isInline, setsGlobals, value: program } = source.run;
    const given: readonly unknown[] = Object(toJavaScript(inputs));
    const values = call.inputs.map((code, at) =>
      this.#originals.restore(computationsSelectedBy(code, program.computations), given[at]),
    );
    const callOf = ({ run }: DeferredCall): unknown => run(Object(mapLeaves(values, (leaf) => leaf)));
    const repeat = async (other: DeferredCall): Promise<string> => {
      const result = callOf(other);
      // During an `await`, a replay goes on and may change the result.
      return digestOf(fromJavaScript((typeof Object(result).then === "function" ? await result : result) ?? null));
    };
    const { callback } = call;
    const outdated = call.findOuterChange?.();
    if (outdated !== undefined)
      throw new Error(
        `It reads ${outdated}, which has changed since the program ran. Pass that as an input, or copy it to a const inside of the program.`,
      );
    const watch = callback && watchCaptures(callback);
    const leak = isSecret ? undefined : [...this.#secretVariables].find((name) => watch?.variables.has(name));
    if (leak !== undefined)
      throw new Error(
        `It reads ${leak}, which a function with a sensitive input has changed, so its result could show that secret. Return the value from that function, and pass it as an input.`,
      );
    const evaluate = async (): Promise<Outcome> => {
      const before = { ...packageCalls, requests: loader.modules.requests };
      const returned = callOf(call);
      // Other calls run during an `await`, and must not count for a function that has none.
      const result = returned instanceof Promise ? await returned : returned;
      const usesPackage = packageCalls.all > before.all;
      const usesShared = callback !== undefined && packageCalls.shared > before.shared;
      if (usesShared && source.sharedCalls > call.sharedCalls) throw new Error(sharedPackageProblem);
      const awaited: unknown = await result;
      const value = fromJavaScript(awaited);
      const digest = digestOf(value);
      // The variables of a file that the function loads by itself are not among those that it captures.
      const isHidden =
        usesPackage || loader.modules.requests > before.requests || setsGlobals || call.usesHiddenState === true;
      // A counter or a random generator shows only in the next result.
      if (watch && (isHidden || watch.findChange() !== undefined) && (await repeat(call)) !== digest)
        throw new Error(
          "It gives another result each time. Get the changing value outside of compute, or from a resource.",
        );
      this.#originals.add(id, awaited);
      return { value, answer: { id, repeat, digest, doubt: isHidden ? "hidden" : undefined } };
    };
    const run = (): Promise<Outcome> => withUnchangedFiles(evaluate, call, loader);
    if (watch === undefined) return run();
    const outcome = await withItsWork(run, loader);
    const changed = watch.findChange();
    if (changed === undefined) return outcome;
    if (isSecret) this.#secretVariables.add(variableOf(changed));
    // The caller of an inline program may read the variable, where no replay shows that.
    if (isInline)
      throw new Error(
        `It changes ${changed}, but the program has ended by then. Return the value, and declare its variables inside of it.`,
      );
    return { ...outcome, answer: { ...outcome.answer, doubt: "changed" } };
  }

  #agrees(key: string, digest: string): boolean {
    const before = this.results.get(key) ?? digest;
    this.results.set(key, before);
    return before === digest;
  }
}

const sharedPackageProblem =
  "It uses a package that was imported outside of the inline program, which calls such a package after this line and may so change its settings. Load the package inside of the program, with await import(...), or move those calls before this line.";

/** A changed file is the cause also where `run` fails, as it does for one that was deleted. */
async function withUnchangedFiles(
  run: () => Promise<Outcome>,
  { moment }: DeferredCall,
  loader: Loader,
): Promise<Outcome> {
  let result: Promise<Outcome> | undefined;
  const stale = await loader.fileChanges.staleReadOf(() => {
    result = run();
    return result.catch(() => {});
  }, moment);
  invariant(result !== undefined, "the action starts at once");
  if (stale === undefined) return result;
  throw new Error(
    `It reads ${stale}, which the program changes after this line, and the engine calls it later still. Read the file into a const first.`,
  );
}

/** The program has ended, so nothing else would notice a failure of the work that the function starts. */
async function withItsWork(run: () => Promise<Outcome>, loader: Loader): Promise<Outcome> {
  let result: Promise<Outcome> | undefined;
  const isComplete = await loader
    .complete(() => {
      result = run();
      return result.catch(() => {});
    })
    .then(
      () => true,
      () => false,
    );
  invariant(result !== undefined, "the loader starts an action at once");
  const value = await result;
  // Calls overlap, so the reason may be that of another one, and quote its sensitive input.
  if (!isComplete)
    throw new Error(
      "It or another function of compute has set an exit code, or started work that failed. Await that work to see why.",
    );
  return value;
}

function digestOf(value: Value): string {
  const bytes = encodeMsgpack(value, dynamic);
  return createHash("sha256")
    .update(bytes instanceof Uint8Array ? bytes : bytes.message)
    .digest("base64url")
    .slice(0, 22);
}
