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
import { watchCaptures } from "../guard/captures.js";
import { engineFunctions } from "./engine-functions.js";
import { fromJavaScript, toJavaScript } from "./engine-values.js";
import { computationsSelectedBy, OriginalResults } from "./original-results.js";
import type { DeferredCall } from "./program.js";

interface Source {
  readonly computations: readonly DeferredCall[];
  readonly loader: Loader;
  readonly timeoutMs: number;
}

/** Runs a program's computations for the engine, and holds each to the result that it gave before. */
export class Computations {
  /** A digest of each result, by a digest of the computation and its inputs. A saved plan stores them. */
  readonly results: Map<string, string>;
  /** Absent for a saved plan that is only shown: every result is then unknown. */
  source: Source | undefined;
  readonly #originals = new OriginalResults();
  /** The other functions that the program's expressions call. */
  readonly functions = engineFunctions(this.#originals);

  constructor(results: Iterable<readonly [string, string]> = []) {
    this.results = new Map(results);
  }

  /** `inputs` is a wholly known tuple. Its marks carry over to the result. */
  async run(id: number, inputs: Value): Promise<Value | FunctionError> {
    if (this.source === undefined) return dynamicUnknown;
    const { computations, loader, timeoutMs } = this.source;
    const call = computations[id];
    if (call === undefined) return functionError("only a TypeScript program can use this function");
    const { value: plain, marks } = withoutMarksDeep(inputs);
    const what = `${call.what} at ${call.file}:${call.line}`;
    const callOnce = (): unknown => {
      const values: readonly unknown[] = Object(toJavaScript(plain));
      return call.run(
        call.inputs.map((code, at) => this.#originals.restore(computationsSelectedBy(code, computations), values[at])),
      );
    };
    const evaluate = async (): Promise<Value> => {
      const result = await callOnce();
      const converted = fromJavaScript(result);
      // A counter or a random generator inside of a package shows only in the next result.
      if (call.usesPackage && digestOf(fromJavaScript(await callOnce())) !== digestOf(converted))
        throw new Error(
          "It gives another result each time. Get the changing value outside of compute, or from a resource.",
        );
      this.#originals.add(id, result);
      return converted;
    };
    const run = (): Promise<Value> => withUnchangedFiles(evaluate, call, loader);
    const { callback } = call;
    const compute = callback === undefined ? run : (): Promise<Value> => withoutEffects(run, callback, loader);
    const { value, diagnostics } = await runUserCode(compute, { what, timeoutMs, files: loader.files });
    const isEphemeral = marks.has("ephemeral");
    if (value === undefined) {
      const isSecret = isEphemeral || marks.has("sensitive");
      const hidden = `${what} failed. The reason is not shown, because it could quote a sensitive input`;
      return functionError(isSecret ? hidden : (diagnostics[0]?.detail ?? what));
    }
    if (!isEphemeral && !this.#agrees(`${id}:${digestOf(plain)}`, digestOf(value))) {
      return functionError(
        `${what} gave another result than before for the same inputs. Keep the clock, random numbers and changing files out of it, or use a resource for them`,
      );
    }
    return withMarks(value, marks);
  }

  #agrees(key: string, digest: string): boolean {
    const before = this.results.get(key) ?? digest;
    this.results.set(key, before);
    return before === digest;
  }
}

/** A changed file is the cause also where `run` fails, as it does for one that was deleted. */
async function withUnchangedFiles(run: () => Promise<Value>, { moment }: DeferredCall, loader: Loader): Promise<Value> {
  let result: Promise<Value> | undefined;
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

/** The program has ended, so it would miss what `callback` changes, and nothing else would notice a failure of its work. */
async function withoutEffects(run: () => Promise<Value>, callback: object, loader: Loader): Promise<Value> {
  const { findChange } = watchCaptures(callback);
  let result: Promise<Value> | undefined;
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
  const changed = findChange();
  if (changed === undefined) return value;
  throw new Error(
    `It changes ${changed}, but the program has ended by then. Return the value, and declare its variables inside of it.`,
  );
}

function digestOf(value: Value): string {
  const bytes = encodeMsgpack(value, dynamic);
  return createHash("sha256")
    .update(bytes instanceof Uint8Array ? bytes : bytes.message)
    .digest("base64url")
    .slice(0, 22);
}
