import type { RunHooks, RunSettings } from "@landform/project";
import type { RootsRun } from "../root.js";

/** The settings of one root's run. */
export function rootSettings(name: string, run: RootsRun): RunSettings {
  const { options = {}, lock, lockTimeoutMs, signal, abandon, secrets } = run;
  const state: RunSettings["state"] = {
    lock,
    lockTimeoutMs,
    onLockWait: (holder) => run.onWaitForLock?.(name, holder),
    onNotice: (warning) => run.report(name, [warning]),
  };
  return { options, state, signal, abandon, secrets };
}

/** The hooks of one root's run. It has no reviewers of its own, because `applyRoots` reviews a round as a whole. */
export function rootHooks(name: string, run: RootsRun, report: RunHooks["report"]): RunHooks {
  return {
    report,
    onUnsavedState: (stateJson) => run.onUnsavedState?.(name, stateJson),
    watch: (_, work) => work((event) => run.onEvent?.(name, event)),
    showTimings: (timings) => run.onTimings?.(name, timings),
    reviewers: [],
    allowUnknownCreates: run.allowUnknownCreates,
  };
}
