import type { Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import type { MarksRecorder, State } from "@landform/state";
import { unlessAborted } from "../cancellation.js";
import { holdsSecret } from "../marks/holds-secret.js";
import { keepMarks } from "../marks/keep-marks.js";
import { marksOf } from "../other-states.js";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import type { Project } from "../project.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import { saveRefreshed } from "../run-operation.js";
import { concealedState } from "../shown-state/shown-state.js";
import type { StateSession } from "../state/state-session.js";
import { applyApproved, type CountedApply } from "./apply-approved.js";
import { countApplied } from "./apply-counts.js";
import { measureApply } from "./measure-step.js";
import type { PlanRequest, RunHooks } from "./plan-request.js";
import type { ApprovedPlan } from "./review-plan.js";

export function applyStep(
  approved: ApprovedPlan,
  session: StateSession,
  request: PlanRequest,
  hooks: RunHooks,
): Promise<CountedApply> {
  const { options, variables, signal, drain, abandon, originalDirectory } = request;
  const recordMarks = marksRecorder(request, approved.plan);
  const settings = { ...options, variables, signal, drain, abandon, originalDirectory, recordMarks };
  return measureApply(request, hooks, approved.plan, (timeline) =>
    hooks.watch({ kind: "apply", plan: approved.plan }, (onEvent) =>
      applyApproved(approved, session, { ...settings, onEvent, timeline }),
    ),
  );
}

/** Save the objects and outputs that the plan has read. */
export async function refreshStep(
  { plan }: ApprovedPlan,
  session: StateSession,
  request: PlanRequest,
): Promise<CountedApply> {
  const hasObjects = [...session.manager.state.resources.values()].some(({ resource }) => resource.mode === "managed");
  const saved = await saveRefreshed(session, plan, marksRecorder(request, plan));
  const diagnostics = hasObjects ? saved.diagnostics : [nothingToRefresh, ...saved.diagnostics];
  return { ...saved, diagnostics, counts: countApplied().counts };
}

/** Records which parts of the state now come from secrets. A root that has none records nothing. */
function marksRecorder({ project, abandon }: PlanRequest, plan: ProjectPlan) {
  return (applied: State, isPartial: boolean): MarksRecorder =>
    async (stored) => {
      if (abandon?.aborted || (marksOf(project) === undefined && !holdsSecret(applied, plan.changes))) return undefined;
      const { lineage, serial } = plan.metadata;
      const marks = await keepMarks(project, { lineage, serial });
      const { root } = project;
      const isInferred = marks.planLacksMarks(root);
      // This can start providers, and the state is not saved yet.
      const state = isInferred ? await unlessAborted(withInferredMarks(applied, project), abandon) : applied;
      return state && marks.afterApply({ plan, state, isPartial, isInferred, root, stored });
    };
}

async function withInferredMarks(state: State, project: Project): Promise<State> {
  return concealedState(state, project, await SchemaCatalog.forState(project, state));
}

const nothingToRefresh: Diagnostic = {
  severity: "warning",
  summary: "Empty or non-existent state",
  detail: "The state has no objects to refresh. Check that the right workspace is selected.",
};

/**
 * Give variables that were unknown in the plan their values. The engine checks each change against the plan, as it does
 * for every unknown value, so the approval still holds.
 */
export function withResolvedVariables(
  request: PlanRequest,
  plan: ProjectPlan,
  resolved: ReadonlyMap<string, Value>,
): { readonly plan: ProjectPlan; readonly variables: InputValues } {
  if (resolved.size === 0) return { plan, variables: request.variables };
  const inputs = new Map(request.variables);
  for (const [name, value] of resolved) inputs.set(name, { value, source: "plan" });
  // A plan does not store ephemeral variables.
  const stored = new Map([...plan.variables].map(([name, value]) => [name, resolved.get(name) ?? value]));
  const metadata = { ...plan.metadata, inputs };
  return { plan: { ...plan, variables: stored, hadUnknownVariables: true, metadata }, variables: inputs };
}
