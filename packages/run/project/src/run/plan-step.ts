import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { operationCanceled, unlessAborted } from "../cancellation.js";
import { writeGeneratedConfig } from "../plan/generated-config.js";
import { writeProjectPlan } from "../plan/plan-files.js";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import { planProject } from "../run-operation.js";
import type { StateSession } from "../state/state-session.js";
import { withStrayErrors } from "../stray-errors.js";
import { measurePlan } from "./measure-step.js";
import type { PlanRequest, RunHooks } from "./plan-request.js";

/** With errors, the plan is partial or undefined. */
export type Planned = WithDiagnostics<ProjectPlan | undefined>;

/** Create the plan, unless the request has one, and check it against the moves between roots. */
export async function planStep(request: PlanRequest, hooks: RunHooks, session: StateSession): Promise<Planned> {
  const planned = await createPlan(request, hooks, session);
  if (planned.value === undefined || request.checkMoves === undefined) return planned;
  const { value, diagnostics } = await request.checkMoves(planned.value);
  return { value: hasErrors(diagnostics) ? undefined : value, diagnostics: [...planned.diagnostics, ...diagnostics] };
}

async function createPlan(request: PlanRequest, hooks: RunHooks, session: StateSession): Promise<Planned> {
  const { project, earlierPlan, options, variables, signal, originalDirectory, generateConfigPath, foreseeRead } =
    request;
  if (earlierPlan !== undefined) return { value: earlierPlan, diagnostics: [] };
  const isEnding = project.deployment?.destroys && request.goal !== "refresh" && options.mode !== "refresh-only";
  const settings = {
    ...options,
    ...(isEnding && { mode: "destroy" as const }),
    variables,
    signal,
    originalDirectory,
    generateConfigPath,
    foreseeRead,
    planTime: request.planTime,
    discardsChanges: request.goal === "refresh",
  };
  const { priorState: state = session.manager.state } = request;
  const { project: planning = project, aroundRefresh } =
    (await request.headStart?.handOver(project, session, options)) ?? {};
  const planned = await measurePlan(request, hooks, (listeners) =>
    hooks.watch({ kind: "plan", state }, (onEvent) =>
      unlessAborted(
        withStrayErrors(project, () =>
          planProject(planning, session, { ...settings, ...listeners, aroundRefresh, priorState: state, onEvent }),
        ),
        request.abandon,
      ),
    ),
  );
  if (planned === undefined) return { value: undefined, diagnostics: [operationCanceled] };
  const destroysStage = request.isStage && options.mode === "destroy" && !signal.aborted;
  return destroysStage ? { ...planned, diagnostics: withOldStageAdvice(planned.diagnostics, request) } : planned;
}

/** A destroy first evaluates the code to refresh the state, which fails if the code needs what an old stage lacks. */
function withOldStageAdvice(diagnostics: readonly Diagnostic[], { options }: PlanRequest): readonly Diagnostic[] {
  const first = diagnostics.find(({ severity }) => severity === "error");
  const shortcut = options.refresh === false ? "" : "add -refresh=false, or else ";
  const advice = `If the code is newer than this stage, ${shortcut}destroy the stage from the commit that last applied it.`;
  return diagnostics.map((each) => (each === first ? { ...each, detail: `${each.detail}\n\n${advice}`.trim() } : each));
}

/** Write the files that the request names: the saved plan and the generated configuration. */
export async function saveStep(
  { project, planPath, generateConfigPath }: PlanRequest,
  plan: ProjectPlan,
): Promise<{ readonly diagnostics: readonly Diagnostic[]; readonly generatedTo?: string }> {
  const saving = planPath === undefined ? [] : await writeProjectPlan(project, plan, planPath);
  if (generateConfigPath === undefined) return { diagnostics: saving };
  const { isWritten, diagnostics } = await writeGeneratedConfig(plan, generateConfigPath, project.dialect);
  return { diagnostics: [...saving, ...diagnostics], ...(isWritten && { generatedTo: generateConfigPath }) };
}
