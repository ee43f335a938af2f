import type { AbsResourceInstance } from "@landform/addrs";
import type { Project } from "../project.js";
import { type ApplyPlanOptions, importIntoState } from "../run-operation.js";
import type { AppliedPlan } from "../state/change-state.js";
import type { StateSession } from "../state/state-session.js";
import { maskingListener, maskRunDiagnostics } from "./mask-run.js";

/** Import an object into the state, with the copies of secrets masked in events and diagnostics, as in a plan. */
export async function runImport(
  project: Project,
  session: StateSession,
  address: AbsResourceInstance,
  id: string,
  options: ApplyPlanOptions,
): Promise<AppliedPlan> {
  const run = { project, variables: options.variables };
  const onEvent = options.onEvent && maskingListener(options.onEvent, run, { state: session.manager.state });
  const result = await importIntoState(project, session, address, id, { ...options, ...(onEvent && { onEvent }) });
  return { ...result, diagnostics: maskRunDiagnostics(result.diagnostics, run, { state: result.state }) };
}
