import type { Diagnostic } from "@landform/diagnostics";
import type { RunApi } from "./run-api.js";

/** How a caller watches and steers a run. Texts in events come from the server, and are not safe for a terminal. */
export interface RunControl {
  /** Stops following the run, which is then cancelled or discarded. */
  readonly signal: AbortSignal;
  /** Gives up on that too. */
  readonly abandon: AbortSignal;
  readonly autoApprove: boolean;
  /** How long a new run may wait for its workspace. 0: without limit. */
  readonly lockTimeoutMs: number;
  onEvent(event: RunEvent): void;
  /** Undefined if there is no answer, or `signal` aborts. Absent if nobody can be asked. */
  readonly ask?: ((question: RunQuestion, signal: AbortSignal) => Promise<boolean | undefined>) | undefined;
}

export interface PlanControl extends RunControl {
  /**
   * Receives the redacted JSON plan, if it has generated configuration or the log does not describe the changes. An
   * error ends the command.
   */
  onPlan(json: string, needsShowing: boolean): Promise<Diagnostic | undefined>;
}

export type RunQuestion = "apply" | "override" | "cancel";

export type RunEvent =
  | { readonly kind: "started"; readonly url: string }
  | { readonly kind: "warning"; readonly text: string }
  | { readonly kind: "waiting"; readonly wait: Wait; readonly elapsedMs: number }
  | { readonly kind: "logLine"; readonly phase: Phase; readonly text: string }
  | { readonly kind: "costEstimate"; readonly summary: string }
  | { readonly kind: "policyCheck"; readonly title: string; readonly output: string }
  | { readonly kind: "taskStage"; readonly title: string; readonly outcomes: readonly CheckOutcome[] }
  /** Somebody answered the open question in a browser or through the API. */
  | { readonly kind: "answeredElsewhere"; readonly question: RunQuestion }
  | { readonly kind: "overridden" }
  /** What became of the run after an interrupt or a lock timeout. */
  | { readonly kind: "stopped"; readonly outcome: "canceled" | "discarded" | "left" };

export type Phase = "plan" | "apply";

export type Wait =
  | { readonly kind: "start"; readonly phase: Phase }
  | { readonly kind: "lock" | "confirmation" | "checks" }
  /** landform's server says why no worker executes the run, in a sentence that starts with "Waiting for". */
  | { readonly kind: "workers"; readonly reason: string }
  /** `count` runs are ahead, in the workspace or in the organization's queue. `heldRunId` is one that needs a person. */
  | { readonly kind: "workspace" | "organization"; readonly count: number; readonly heldRunId?: string };

/** The result of a run task or a policy. */
export interface CheckOutcome {
  readonly name: string;
  readonly status: string;
  /** Such as `advisory` or `mandatory`. */
  readonly enforcement: string;
  readonly details: readonly string[];
}

/** A run that is being followed. */
export interface FollowedRun {
  readonly api: RunApi;
  readonly id: string;
  readonly control: RunControl;
  /** False for a run that this command only plans. */
  readonly applies: boolean;
}

const noticeTimes = { firstMs: 1000, intervalMs: 30_000 };

/** A function for each round of a poll. It reports the wait after a second, and then twice a minute. */
export function waitNotices({
  control,
}: FollowedRun): (elapsedMs: number, find: () => Wait | Promise<Wait>) => Promise<void> {
  let dueMs = noticeTimes.firstMs;
  return async (elapsedMs, find) => {
    if (elapsedMs < dueMs) return;
    dueMs = elapsedMs + noticeTimes.intervalMs;
    control.onEvent({ kind: "waiting", wait: await find(), elapsedMs });
  };
}
