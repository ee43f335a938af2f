import { hasErrors } from "@landform/diagnostics";
import { stateOptionsFor } from "../operations/state-access.js";
import { stateMismatches } from "../plan/plan-metadata.js";
import { StateSession } from "../state/state-session.js";
import type { PlanRequest, RunHooks, RunResult } from "./plan-request.js";

/** Lock the state, call `use`, and unlock it whatever happens. A stale earlier plan ends the run before `use`. */
export async function withLockedState(
  request: PlanRequest,
  hooks: RunHooks,
  use: (session: StateSession) => Promise<RunResult>,
): Promise<RunResult> {
  const { value: session, diagnostics } = await openState(request);
  if (session === undefined) {
    hooks.report(diagnostics, "lock");
    return { kind: "failed" };
  }
  let result: RunResult = { kind: "failed" };
  try {
    const stale = request.earlierPlan === undefined ? [] : stateMismatches(request.earlierPlan, session);
    const problems = [...diagnostics, ...session.journalWarnings, ...stale];
    hooks.report(problems, "lock");
    if (!hasErrors(problems))
      result = hooks.acceptsState?.(session.manager.state) === false ? { kind: "declined" } : await use(session);
    await hooks.showResult?.(result);
  } finally {
    const problems = await session.close();
    hooks.report(problems, "unlock");
    if (hasErrors(problems)) result = { ...result, kind: "failed" };
  }
  return result;
}

function openState(request: PlanRequest): ReturnType<typeof StateSession.open> {
  const { goal, project, state, signal, options, earlierPlan, isOnlyShown } = request;
  const command = goal === "apply" && (earlierPlan ?? options).mode === "destroy" ? "destroy" : goal;
  const operation = goal === "plan" ? "Plan" : "Apply";
  project.log.info?.(`backend/local: starting ${operation} operation`);
  return StateSession.open(project, {
    ...stateOptionsFor(`OperationType${operation}`, { ...state, signal }),
    intent: isOnlyShown ? undefined : { command, planned: earlierPlan?.metadata },
    ...(state.journal === false && { journal: false }),
  });
}
