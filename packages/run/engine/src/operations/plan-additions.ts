// What a plan does beyond Terraform's, after its walk.

import type { Graph } from "@landform/dag";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import type { LifecycleRule, Plan } from "@landform/plan";
import { unconfirmedObjects } from "@landform/state";
import type { AddedNotes } from "../additions/common/added-notes.js";
import { conditionalReplacements } from "../additions/conditional/conditional-replacements.js";
import { replacementsForcedByOutputs } from "../additions/conditional/forced-by-outputs.js";
import {
  doubtWarning,
  markDoubtedObjects,
  restoreDoubtedObjects,
} from "../additions/doubted-objects/find-doubted-objects.js";
import { providerPlaces } from "../additions/name-waits/provider-places.js";
import { cutRound } from "../additions/rounds/cut-round.js";
import { providerFacts } from "../additions/shared-objects/provider-facts.js";
import { sharedObjectProblems } from "../additions/shared-objects/report-collisions.js";
import { shiftWarning } from "../additions/shifts/shift-warning.js";
import { forgetImported } from "../additions/stages/guard-imports.js";
import { stageProblems } from "../additions/stages/guard-stage.js";
import type { ExpandedAddresses } from "../graph/expand-components.js";
import { leftMembers } from "../graph/left-members.js";
import type { ConfigVertex } from "../graph/vertex.js";
import type { PlanRequest } from "../operation.js";
import type { Moves } from "../refactoring/move-objects.js";
import type { EvaluatedRule } from "../rules/evaluate-rules.js";
import { destroyedDespiteModuleRules } from "../rules/module-rules.js";
import { unprotectedMoves, withStoredAddresses } from "../rules/protected-objects.js";
import { destroyedInUnreadModules } from "../rules/unread-modules.js";
import type { PlanRunInput } from "../walk/plan/create-plan-run.js";
import type { PlanResults } from "../walk/plan/plan-results.js";
import type { PlanRun } from "../walk/plan/plan-run.js";

/** Decide where a round ends, and mark the changes for which the walk had to assume the worst. */
export async function amendResults(
  graph: Graph<ConfigVertex>,
  run: PlanRun,
  { request, notes }: { readonly request: PlanRequest; readonly notes: AddedNotes },
  diags: DiagnosticList,
): Promise<void> {
  const {
    results,
    context: { exact = false },
  } = run;
  const { mode, conditionalReplacements: maySkip = !exact } = request;
  if (mode === "normal" && !diags.hasErrors && results.deferred.length > 0) await cutRound(graph, run, notes, diags);
  if (exact) diags.addAll(doubtWarning(results, notes));
  else markDoubtedObjects(results, notes, mode);
  if (mode !== "normal") return;
  if (maySkip) await markConditional(graph, run, notes);
  if (run.context.foreseeRead !== undefined) notes.forcedByOutputs = replacementsForcedByOutputs(graph.vertices, run);
}

async function markConditional(graph: Graph<ConfigVertex>, run: PlanRun, notes: AddedNotes): Promise<void> {
  const { results } = run;
  if ((await loadRollouts(run.rules))?.changesMember(run.rules, results.changes)) return;
  const replacements = conditionalReplacements(graph.vertices, run, notes);
  if (replacements.size > 0)
    results.amendChanges((each) => (replacements.has(each) ? { ...each, condition: "valuesChange" } : each));
}

/** Runs between the two walks of a destroy plan. */
export function amendRefresh(
  refreshed: PlanResults,
  notes: AddedNotes,
  { context }: PlanRunInput,
  diags: DiagnosticList,
): void {
  if (context.exact === true) diags.addAll(doubtWarning(refreshed, notes));
  else restoreDoubtedObjects(refreshed, notes);
}

/** What the apply's additions need to know from the plan. */
export function addedMembers(
  { changes }: PlanResults,
  { doubtedObjects, forcedByOutputs }: AddedNotes,
  { context, providers }: PlanRunInput,
): Pick<Plan, "doubtedObjects" | "forcedByOutputs" | "providerPlaces"> {
  const places = providerPlaces(changes, providers.settings, context.functionAccess?.files);
  return {
    ...(doubtedObjects.length > 0 && { doubtedObjects }),
    ...(forcedByOutputs.length > 0 && { forcedByOutputs }),
    ...(places.size > 0 && { providerPlaces: places }),
  };
}

interface GuardInput extends PlanRunInput {
  readonly request: PlanRequest & ExpandedAddresses;
  readonly rules: readonly EvaluatedRule[];
  readonly moves: Moves;
}

/** The findings of the guards. `plan` gets the facts by which they can compare it with the plans of other roots. */
export function guardPlan(plan: Plan, input: GuardInput): readonly Diagnostic[] {
  const { context, schemas, providers } = input;
  // The mocks of a test give many objects one ID.
  if (context.test !== undefined) return [];
  // A copy of the plan would compute its `relevantAttributes`.
  Object.assign(plan, { providerFacts: providerFacts(plan, schemas, providers.settings) });
  const forgotten = forgetImported(plan, context);
  const shift = shiftWarning(plan, context, schemas);
  // A partial plan lacks changes.
  const shared = plan.errored ? [] : sharedObjectProblems([{ config: context.config, plan, schemas }], context.dialect);
  const ofStage = [...forgotten, ...stageProblems(plan, { context, schemas, providers })];
  return [
    ...(shift === undefined ? [] : [shift]),
    ...shared.map(({ diagnostic }) => diagnostic),
    ...ofStage,
    ...unintendedChanges(plan, input),
  ];
}

/** Errors for what a plan would silently destroy, leave unprotected or leave behind. */
function unintendedChanges(
  plan: Plan,
  { context, request, rules, moves, selection }: GuardInput,
): readonly Diagnostic[] {
  const { mode, changes, errored } = plan;
  const isSelectionComplete = selection !== undefined && mode !== "refresh-only" && !errored;
  return [
    ...unprotectedMoves(rules, moves.moved, changes),
    ...destroyedDespiteModuleRules(context, request.variables, withStoredAddresses(changes, moves.moved)),
    ...(mode === "destroy" ? [] : destroyedInUnreadModules(context.config, changes)),
    ...(isSelectionComplete ? leftMembers(request.componentTargets ?? [], plan, moves, selection) : []),
  ];
}

/** Only a state that lists objects which an apply found wrong loads that addition. A destroy ends them. */
export async function nameUnconfirmed(plan: Plan): Promise<readonly Diagnostic[]> {
  if (plan.mode === "destroy" || unconfirmedObjects(plan.previousRunState).size === 0) return [];
  return [(await import("../additions/unconfirmed-objects/unconfirmed-warning.js")).unconfirmedWarning(plan)];
}

/** Give `plan` its waves. Returns the errors if it cannot be applied in waves. */
export async function addWaves(plan: Plan, { context, schemas }: PlanRunInput): Promise<readonly Diagnostic[]> {
  const addition = plan.mode === "normal" && !plan.errored ? await loadRollouts(plan.lifecycleRules) : undefined;
  if (addition === undefined) return [];
  Object.assign(plan, addition.repeatChecks(plan, context, schemas));
  const diags = new DiagnosticList();
  const rollouts = addition.planRollouts(plan, context, schemas, diags);
  if (rollouts !== undefined) Object.assign(plan, { rollouts });
  if (addition.hasStuckMember(plan, context)) Object.assign(plan, { hasStuckMember: true });
  return diags.items;
}

/** Only a plan with a `rollout` in its rules loads that addition. */
async function loadRollouts(rules: readonly LifecycleRule[] = []) {
  return rules.some(({ rollout }) => rollout !== undefined)
    ? import("../additions/rollouts/plan-rollouts.js")
    : undefined;
}
