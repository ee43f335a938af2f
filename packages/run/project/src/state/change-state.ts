import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { ApplyResult } from "@landform/engine";
import type { ExpectedWork, StateSession } from "./state-session.js";

export interface AppliedPlan extends ApplyResult {
  /** The state as JSON, set only if it could not be saved anywhere. */
  readonly stateJson?: string;
}

const busySessions = new WeakSet<StateSession>();

/** Run `change` only if its result can be saved, and no other change is using the session. */
export async function changeState(
  session: StateSession,
  change: () => Promise<AppliedPlan>,
  expected?: ExpectedWork,
): Promise<AppliedPlan> {
  if (busySessions.has(session)) return unchanged(session, [busy]);
  busySessions.add(session);
  try {
    const problems = [...session.checkUse({ kind: "run" }), ...(await session.prepareToSave(expected))];
    return hasErrors(problems) ? unchanged(session, problems) : await change();
  } finally {
    busySessions.delete(session);
  }
}

/** The result of an operation that was rejected. */
export function unchanged(session: StateSession, diagnostics: readonly Diagnostic[]): AppliedPlan {
  return { state: session.manager.state, diagnostics };
}

const busy: Diagnostic = {
  severity: "error",
  summary: "State session is in use",
  detail: "Another operation is changing the state of this session. Wait for it to finish before starting the next.",
};
