import path from "node:path";
import type { EvaluationSteps } from "../instrument/evaluation-steps.js";
import type { Evaluation, EvaluationOrder } from "./evaluation-order.js";

export interface StartedImport {
  /** Absent for CommonJS, JSON and whatever else has no imports to wait for. */
  readonly evaluation: Evaluation | undefined;
  /** Set if its exports are not at hand yet. */
  readonly loading: Promise<unknown> | undefined;
  readonly link: () => unknown;
}

export interface AsyncFile {
  readonly startImport: (specifier: string) => StartedImport;
  /** Its imports have ended, and its statements start. */
  readonly onRun: () => void;
  /** May throw, which is a failure. */
  readonly onFinish: () => void;
  readonly onFailure: () => void;
}

/** Connects the compiled code of a file with the order of evaluation. */
export function evaluationSteps(order: EvaluationOrder, file: Evaluation, host: AsyncFile): EvaluationSteps {
  let current: StartedImport | undefined;
  let wait: Promise<unknown> | undefined;
  let hasEnded = false;
  /** A file that could wait ends after its importer has gone on, also if it never reaches its `await`. */
  let firstTick: Promise<void> | undefined;
  const fail = (error: unknown): void => {
    if (hasEnded) return;
    hasEnded = true;
    host.onFailure();
    order.fail(file, error);
  };
  return {
    start(specifier) {
      current = host.startImport(specifier);
      const { evaluation, loading } = current;
      const isInterrupted = evaluation?.state === "linking" && evaluation.place > file.place;
      wait = isInterrupted ? evaluation.passed.promise : loading;
      return wait !== undefined;
    },
    started: () => wait ?? Promise.resolve(),
    link() {
      if (current?.evaluation !== undefined) order.depend(file, current.evaluation);
      return current?.link();
    },
    mustWait: (hasAwait) => order.mustWait(file, hasAwait),
    turn: () => file.turn.promise,
    run() {
      file.throwIfFailed();
      file.state = "running";
      if (file.hasAwait)
        firstTick = Promise.resolve().then(() => {
          firstTick = undefined;
        });
      host.onRun();
    },
    fail,
    finish() {
      if (hasEnded) return;
      try {
        host.onFinish();
        hasEnded = true;
        if (firstTick === undefined) order.finish(file);
        else void firstTick.then(() => order.finish(file));
      } catch (error) {
        fail(error);
      }
    },
  };
}

/** The importers of a file that waits already have its first `exports`, and the names that it declares. */
export function refuseLateExports(file: string, first: unknown, last: unknown): void {
  if (first === last && (Object(last).__esModule === true || Object.keys(Object(last)).length === 0)) return;
  throw new Error(
    `${path.basename(file)} waits for a top-level await, so it cannot use module.exports or "export =". Use export declarations.`,
  );
}
