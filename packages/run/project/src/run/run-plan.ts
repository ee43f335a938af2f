import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { concealSecrets } from "@landform/plan";
import { operationCanceled } from "../cancellation.js";
import { readMarksInto } from "../marks/keep-marks.js";
import { findUnreadSecrets } from "../plan/find-received-secrets.js";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import { missingPolicies } from "../plan/policy-checks.js";
import { incompleteProgramErrors } from "../programs/incomplete-programs.js";
import { refreshDropped } from "../state/copies/keep-before-refresh.js";
import type { StateSession } from "../state/state-session.js";
import { applyStep, refreshStep, withResolvedVariables } from "./apply-step.js";
import { guardAutoApproval } from "./guard-auto-approval.js";
import { guardRecoveryTaints } from "./guard-recovery-taints.js";
import { guardUnknownCreates } from "./guard-unknown-creates.js";
import { withLockedState } from "./lock-step.js";
import { maskedHooks } from "./mask-run.js";
import type { PausedRun, PlanRequest, RunHooks, RunResult, StoppedRun } from "./plan-request.js";
import { type Planned, planStep, saveStep } from "./plan-step.js";
import { reviewPlan } from "./review-plan.js";

/**
 * Run the steps of a plan or an apply, in their only order:
 *
 *     lock -> plan -> policies -> save -> show -> review -> apply -> unlock
 *
 * The command line, the library, the server's jobs and each root of `-all` come through here. An apply is reached only
 * through `resume` or the goal `apply`, so no caller can skip the policies of its request. Hooks get a plan whose marks
 * say what to hide, and events and diagnostics that can be shown as they are.
 */
export function runPlan(request: PlanRequest, given: RunHooks): Promise<RunResult> {
  const hooks = maskedHooks(given, request);
  const { goal, earlierPlan } = request;
  // Checking an earlier plan does not read the state.
  if (goal === "plan" && earlierPlan !== undefined)
    return checkPlan(request, hooks, { value: earlierPlan, diagnostics: [] });
  return withLockedState(request, hooks, async (session) => {
    const planned = await planStep(request, hooks, session);
    if (planned.value !== undefined) await findUnreadSecrets(request.project, planned.value);
    const run = await checkPlan(request, hooks, planned);
    if (run.kind !== "paused") return run;
    if (goal !== "plan") return reviewAndApply(request, hooks, session, markLastRound(run.plan), planned.diagnostics);
    for (const refusal of guardRecoveryTaints(run.plan, session.manager, request.project.dialect))
      hooks.report([{ ...refusal, severity: "warning" }], "plan");
    return run;
  });
}

/** A single root gets another round only if it was planned with rounds. `-all` decides that itself, and uses `resume`. */
function markLastRound(plan: ProjectPlan): ProjectPlan {
  return plan.deferred.length > 0 && plan.metadata.isRound !== true ? { ...plan, isLastRound: true } : plan;
}

/** Check a plan against the policies, then save and show it. */
async function checkPlan(request: PlanRequest, hooks: RunHooks, planned: Planned): Promise<PausedRun | StoppedRun> {
  const { project, policies } = request;
  const plan = planned.value && concealSecrets(planned.value, request.secrets ?? []);
  if (plan === undefined) {
    hooks.report(planned.diagnostics, "plan");
    return { kind: "failed" };
  }
  // The `refresh` command makes a normal plan, and saves only what that has read.
  const checked: ProjectPlan = request.goal === "refresh" ? { ...plan, mode: "refresh-only" } : plan;
  const diagnostics = [...planned.diagnostics, ...incompleteProgramErrors(project, checked)];
  const review = hasErrors(diagnostics) ? undefined : await reviewPlan({ project, plan: checked }, policies.reviewers);
  const findings = [...(review?.diagnostics ?? []), ...(review?.value === undefined ? [] : missingPolicies(plan))];
  const hasPassed = review?.value !== undefined && !hasErrors(findings);
  const saved = await saveStep(request, hasPassed ? plan : { ...plan, errored: true });
  if (!hasErrors(saved.diagnostics)) await hooks.showPlan?.({ project, plan }, findings);
  hooks.report(diagnostics, "plan");
  hooks.report(findings, "policies");
  hooks.report(saved.diagnostics, "save");
  if (hasErrors(diagnostics) || hasErrors(saved.diagnostics)) return { kind: "failed", plan };
  return hasPassed ? pause(request, plan, saved.generatedTo) : { kind: "denied", plan };
}

function pause(request: PlanRequest, planned: ProjectPlan, generatedTo: string | undefined): PausedRun {
  const resume: PausedRun["resume"] = (settings, given, resolved = new Map(), version?) => {
    const metadata = {
      ...planned.metadata,
      recovery: undefined,
      state: undefined,
      fingerprints: undefined,
      ...version,
    };
    const plan = version ? { ...planned, metadata } : planned;
    const resumed: PlanRequest = { ...request, ...settings, goal: "apply", earlierPlan: plan };
    const hooks = maskedHooks(given, resumed);
    const known = withResolvedVariables(resumed, plan, resolved);
    return withLockedState(resumed, hooks, (session) =>
      reviewAndApply({ ...resumed, variables: known.variables }, hooks, session, known.plan),
    );
  };
  return { kind: "paused", plan: planned, policies: request.policies, generatedTo, resume };
}

async function reviewAndApply(
  request: PlanRequest,
  hooks: RunHooks,
  session: StateSession,
  plan: ProjectPlan,
  planDiagnostics: readonly Diagnostic[] = [],
): Promise<RunResult> {
  const { goal, project, signal } = request;
  // Nobody is asked to approve a plan that the apply would refuse.
  const refusals =
    goal === "refresh"
      ? []
      : [
          ...guardRecoveryTaints(plan, session.manager, project.dialect),
          ...(hooks.isAutoApproved && request.earlierPlan === undefined
            ? await guardAutoApproval({ project, plan }, planDiagnostics)
            : []),
          ...(hooks.allowUnknownCreates === true ? [] : await guardUnknownCreates(plan, session, project)),
        ];
  if (signal.aborted || refusals.length > 0) {
    hooks.report(signal.aborted ? [operationCanceled] : refusals, "review");
    return { kind: "failed", plan };
  }
  const { value: approved, diagnostics } = await reviewPlan({ project: request.project, plan }, hooks.reviewers);
  hooks.report(diagnostics, "review");
  if (approved === undefined) return { kind: "declined", plan };
  const step =
    request.goal === "refresh" ? refreshStep(approved, session, request) : applyStep(approved, session, request, hooks);
  const { state, counts, standing, stateJson, diagnostics: found } = await step;
  if (stateJson !== undefined) hooks.onUnsavedState(stateJson);
  hooks.report([...found, ...(await session.copies.confirm())], "apply");
  const { undoCommand, undoLifetime } = session.copies;
  if (undoCommand !== undefined) {
    if (hooks.showUndo) hooks.showUndo(undoCommand, undoLifetime);
    else hooks.report([refreshDropped(undoCommand, undoLifetime)], "apply");
  }
  const { stored } = session.manager;
  if (stored && session.marks.text) await readMarksInto(project, { ...stored, marks: session.marks.text });
  return hasErrors(found)
    ? { kind: "failed", plan, counts, ...(standing && { standing }) }
    : { kind: "applied", project: request.project, plan, state, counts };
}
