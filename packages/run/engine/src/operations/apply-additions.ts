// Everything that an apply does beyond Terraform's is listed here.

import type { Graph } from "@landform/dag";
import { type Diagnostic, type DiagnosticList, hasErrors, isLossReport } from "@landform/diagnostics";
import { type Plan, unconfirmedChanges } from "@landform/plan";
import type { State } from "@landform/state";
import { changedFileErrors } from "../additions/changed-files/changed-files.js";
import { ClosingRead } from "../additions/common/closing-read.js";
import { applyScheduled } from "../additions/conditional/apply-conditional.js";
import { connectConditional, hasConditionalChanges } from "../additions/conditional/connect-conditional.js";
import { Schedule } from "../additions/conditional/schedule.js";
import { sparedByOutputs } from "../additions/conditional/spared-by-outputs.js";
import { checkSubstituteUpdates } from "../additions/conditional/substitute-updates.js";
import { settleDoubtedObjects, withDoubtsChecked } from "../additions/doubted-objects/doubted-objects.js";
import { prepareLostObjectsCheck } from "../additions/lost-objects/check-lost-objects.js";
import { reportLostObjects } from "../additions/lost-objects/report-lost-objects.js";
import { connectNameReusers } from "../additions/name-waits/connect-name-reusers.js";
import { walkWithRetry } from "../additions/retry/retry-deletions.js";
import type { RolloutApply, WaveHost } from "../additions/rollouts/apply-rollouts.js";
import { checkSurvivors, withSuspectsRead } from "../additions/shared-objects/check-survivors.js";
import { importErrors } from "../additions/stages/guard-imports.js";
import type { prepareConfirmation } from "../additions/unconfirmed-objects/confirm-objects.js";
import type { OrderingSteps } from "../graph/apply-graph.js";
import type { BuiltApplyGraph } from "../graph/build-apply-graph.js";
import type { Vertex } from "../graph/vertex.js";
import type { ApplyRun } from "../walk/apply/apply-run.js";
import { applyVertex, type Executor } from "../walk/apply/apply-vertex.js";
import type { PlannedInstances } from "../walk/apply/expand-planned.js";
import { tolerateUnusedValues } from "../walk/apply/tolerate-unused-values.js";
import type { RunInput } from "../walk/create-run.js";
import type { Walk } from "../walk/walk.js";
import { plan as makePlan } from "./plan.js";

export { withStageGuard } from "../additions/stages/guard-stage.js";

export type { RolloutApply };

/** Only a plan with a `rollout` in its rules loads that addition. */
export async function loadRollouts(plan: Plan, start: State): Promise<RolloutApply | undefined> {
  if (plan.mode !== "normal" || !plan.lifecycleRules?.some(({ rollout }) => rollout !== undefined)) return undefined;
  return (await import("../additions/rollouts/apply-rollouts.js")).prepareRollouts(plan, start);
}

/** Only a plan with an object that an earlier apply found wrong loads that addition. */
export async function loadConfirmation(plan: Plan): Promise<typeof prepareConfirmation | undefined> {
  if (unconfirmedChanges(plan).length === 0) return undefined;
  return (await import("../additions/unconfirmed-objects/confirm-objects.js")).prepareConfirmation;
}

export function addedOrders({ exact, mayFollowRound, rollouts }: Plan): OrderingSteps {
  // After a round, and between waves, the waits restore an order that one walk would have had.
  const waitsForNames = exact !== true || mayFollowRound === true || rollouts !== undefined;
  return { connectConditional, ...(waitsForNames && { connectNameReusers }) };
}

/**
 * Errors before the first change: those for which Terraform would stop halfway, the imports of a stage, and replacements
 * that Terraform would not have planned.
 */
export async function addedRefusals(
  built: BuiltApplyGraph,
  input: RunInput,
  planned: PlannedInstances,
): Promise<readonly Diagnostic[]> {
  const { plan } = planned;
  const changedFiles = plan.exact === true ? [] : changedFileErrors(built.graph, input, planned);
  const errors = [...changedFiles, ...importErrors(plan, input.context)];
  return errors.length > 0 ? errors : sparedByOutputs(plan, built, (targets) => planAgain(plan, input, targets));
}

async function planAgain(
  { priorState, backend }: Plan,
  { context, variables }: RunInput,
  targets: readonly string[],
): Promise<Plan | undefined> {
  const { foreseeRead, onEvent, guard, ...silent } = context;
  const request = { priorState, backend, variables, targets, excludes: [], forceReplace: [] };
  return (await makePlan(silent, { ...request, mode: "normal", refresh: false, allowDeferral: true })).value;
}

export interface ApplyAdditions {
  /** `applyVertex`, with what is added around a step. */
  readonly execute: Executor;
  readonly walk: (walking: Walk<Vertex>) => Promise<void>;
  /** Runs after the walk, while the providers are still available. */
  readonly finish: () => Promise<void>;
  /** Runs after `finish`. It changes no object, and starts no read after an interrupt. */
  readonly readBack: () => Promise<void>;
}

export function createApplyAdditions(
  built: BuiltApplyGraph,
  run: ApplyRun,
  diags: DiagnosticList,
  waves?: { readonly rollouts: RolloutApply } & Pick<WaveHost, "store" | "mayGoOn">,
  confirmation?: typeof prepareConfirmation,
): ApplyAdditions {
  const { graph, configVertices } = built;
  const plain = tolerateUnusedValues((vertex) => applyVertex(vertex, run), graph, run);
  const checked = withDoubtsChecked(withSuspectsRead(plain, run), run);
  const schedule = hasConditionalChanges(run.plan) ? new Schedule(graph, checked, run, diags) : undefined;
  const checkLostObjects = prepareLostObjectsCheck(configVertices, run);
  const confirmObjects = confirmation?.(configVertices, run);
  const walkPart = (part: Graph<Vertex>, walking: Walk<Vertex>): Promise<void> => {
    const scheduled = { ...walking, run, holdsVerticesBack: schedule !== undefined };
    return walkWithRetry(part, { ...scheduled, onRecovery: () => schedule?.recover() }, diags);
  };
  return {
    execute: schedule === undefined ? checked : (vertex) => applyScheduled(vertex, schedule, run),
    async walk(walking) {
      if (waves === undefined) await walkPart(graph, walking);
      else await waves.rollouts.walk(walking, { ...waves, built, run, walk: walkPart }, diags);
      await schedule?.close();
    },
    async finish() {
      await settleDoubtedObjects(run, diags);
      await checkSurvivors(run, diags);
    },
    async readBack() {
      const hasFailed = run.isStopping() || hasErrors(diags.items.filter((each) => !isLossReport(each)));
      const closing = new ClosingRead(run);
      try {
        const [lost = []] = await Promise.all([
          checkLostObjects?.(closing, diags.hasErrors),
          checkSubstituteUpdates(schedule?.substituteUpdates ?? [], configVertices, closing, run, diags),
        ]);
        diags.addAll(reportLostObjects(lost, run, diags.hasErrors));
      } finally {
        diags.addAll(closing.close());
      }
      diags.addAll((await confirmObjects?.(hasFailed)) ?? []);
    },
  };
}
