import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import { frozenError } from "@landform/state";
import { type ApiResource, textOf } from "../json-api.js";
import { lockOfWorkspace } from "../lock-reason.js";
import type { RemoteWorkspace } from "../remote-workspace.js";
import type { Bookmark } from "./bookmark.js";
import { askToContinue, checkNotFailed, confirmRun, stopRun } from "./decide-run.js";
import { readLog, readPhase } from "./read-log.js";
import { hasEnded, hasFailed, isConfirmed, type Run, readRun, runUrl } from "./run.js";
import { apiPath, interrupted, isSet, RunApi, RunFailure, unlessStatus, withoutThrowing } from "./run-api.js";
import { followCostEstimate, followPolicyChecks } from "./run-checks.js";
import { type FollowedRun, type PlanControl, type RunControl, waitNotices } from "./run-control.js";
import { checkApiVersion, checkPermissions, createRun, type RunRequest, uploadConfiguration } from "./run-request.js";
import { checkSavedRun, readJsonPlan } from "./saved-run.js";
import { followTaskStage, readTaskStages } from "./task-stages.js";
import { lockTimeoutExceeded, lostWorkerNotices, waitForWorker, waitForWorkspace } from "./wait-for-run.js";

/** A run that succeeded. */
export interface RunResult {
  readonly id: string;
  readonly hasChanges: boolean;
  /** Set if the plan has deferred changes. `id` is the run that the server has started for them. */
  readonly nextRound?: { readonly id: string | undefined };
}

type Outcome = WithDiagnostics<RunResult | undefined>;

/** Upload a configuration, start a run and follow it to its end. */
export async function startRun(given: RemoteWorkspace, request: RunRequest, control: PlanControl): Promise<Outcome> {
  const frozen = request.purpose === "apply" ? freezeErrors(given) : [];
  if (frozen.length > 0) return failed(frozen);
  const workspace = request.purpose === "plan" ? { ...given, client: given.client.forSpeculativePlan() } : given;
  const api = new RunApi(workspace, control.signal);
  const applies = request.purpose === "apply";
  // The `remote` backend cannot override the workspace's own setting.
  const autoApply =
    applies && (workspace.type === "cloud" ? control.autoApprove : isSet(workspace.resource, "auto-apply"));
  const { value: created, diagnostics } = await withoutThrowing(async () => {
    checkPermissions(workspace, applies);
    await checkApiVersion(api, request);
    const configurationId = await uploadConfiguration(api, request);
    if (control.signal.aborted) throw interrupted();
    // An interrupt waits for this answer, because the run cannot be stopped without its ID.
    return createRun(new RunApi(workspace, control.abandon), request, configurationId, autoApply);
  });
  if (created === undefined) return failed(control.signal.aborted ? [interrupted().diagnostic] : diagnostics);
  const followRound = async (id: string): Promise<Outcome> => {
    const followed = { api, id, control, applies };
    const outcome = await follow(followed, async () => {
      const { run, banner } = await followPlan(followed, request);
      return applies ? confirmAndApply(followed, run, autoApply, banner) : checkNotFailed(run);
    });
    const nextId = outcome.value?.nextRound?.id;
    return nextId === undefined ? outcome : followRound(nextId);
  };
  return followRound(created.id);
}

/** Confirm the run of a saved plan and follow its apply. */
export async function applySavedRun(
  workspace: RemoteWorkspace,
  bookmark: Bookmark,
  control: RunControl,
): Promise<Outcome> {
  const frozen = freezeErrors(workspace);
  if (frozen.length > 0) return failed(frozen);
  const api = new RunApi(workspace, control.signal);
  const { diagnostics } = await withoutThrowing(async () => {
    checkPermissions(workspace, true);
    await checkSavedRun(api, bookmark);
  });
  if (diagnostics.length > 0) return failed(diagnostics);
  const followed = { api, id: bookmark.runId, control, applies: true };
  return follow(followed, async () => {
    await confirmRun(followed);
    return followApply(followed, []);
  });
}

/** The server would queue the run, and apply it at the thaw. */
function freezeErrors({ resource, organization, name }: RemoteWorkspace): readonly Diagnostic[] {
  const lock = lockOfWorkspace(resource, `${organization}/${name}`);
  const error = lock && frozenError(lock, "landform");
  return error === undefined ? [] : [error];
}

/** Do `work`, and stop the run if that is interrupted. Errors link to the run. */
async function follow(followed: FollowedRun, work: () => Promise<Run>): Promise<Outcome> {
  const { api, id, control } = followed;
  const url = runUrl(api.workspace, id);
  control.onEvent({ kind: "started", url });
  const { value: run, diagnostics } = await withoutThrowing(work);
  if (run !== undefined) return { value: resultOf(run), diagnostics };
  const stopped = control.signal.aborted
    ? await withoutThrowing(() => stopRun(followed, !control.autoApprove))
    : undefined;
  const problems = stopped === undefined ? diagnostics : [interrupted().diagnostic, ...stopped.diagnostics];
  return failed(
    problems.map((each) => ({ ...each, detail: `${each.detail}\n\nThe run is at:\n  ${url}`.trimStart() })),
  );
}

function resultOf(run: Run): RunResult {
  const nextRound = { id: textOf(run, "next-round-run-id") || undefined };
  return { id: run.id, hasChanges: run.hasChanges, ...(isSet(run, "needs-next-round") && { nextRound }) };
}

function failed(diagnostics: readonly Diagnostic[]): Outcome {
  return { value: undefined, diagnostics };
}

/** The first lines of a log name the engine's version and platform. */
const bannerLines = 3;

/** Returns the run once its plan and checks are over, whatever their results. */
async function followPlan(
  followed: FollowedRun & { readonly control: PlanControl },
  request: RunRequest,
): Promise<{ run: Run; banner: readonly string[] }> {
  const { api, id, control } = followed;
  const isCloud = api.workspace.type === "cloud";
  if (isCloud) await reportWarnings(followed);
  const stages = isCloud ? await readTaskStages(followed) : [];
  if ((await waitForWorkspace(followed)) === undefined) {
    await stopRun(followed, false);
    throw lockTimeoutExceeded();
  }
  await followTaskStage(followed, stages, "pre_plan");
  const { planId } = await waitForWorker(followed, "plan");
  const banner: string[] = [];
  const noticeLostWorker = lostWorkerNotices(followed);
  let isStructured = false;
  const plan = await readLog(api, "plan", planId, {
    onLine(text) {
      if (banner.length < bannerLines) banner.push(text);
      isStructured ||= text.startsWith('{"@level":');
      control.onEvent({ kind: "logLine", phase: "plan", text });
    },
    async isOver(elapsedMs) {
      const run = await readRun(api, id);
      await noticeLostWorker(run, elapsedMs);
      return hasEnded(run);
    },
  });
  const planned = await readRun(api, id, isCloud ? "workspace,plan" : "");
  const isFinished = textOf(plan, "status") === "finished";
  if ((isStructured && isFinished) || (request.generatesConfig && isSet(plan, "generated-configuration"))) {
    const json = await readJsonPlan(api, planned, "json-output-redacted");
    const problem = await control.onPlan(json, isStructured && isFinished);
    if (problem !== undefined) throw new RunFailure(problem.summary, problem.detail);
  }
  // A run that failed because of a policy still has results to show.
  await followTaskStage(followed, isCloud ? stages : await readTaskStages(followed), "post_plan");
  await followCostEstimate(followed, planned);
  await followPolicyChecks(followed, planned);
  return { run: await waitForDecision(followed, plan), banner };
}

const warningActions = ["changed_policy_enforcements", "changed_task_enforcements", "ignored_policy_sets"];

async function reportWarnings({ api, id, control }: FollowedRun): Promise<void> {
  const events = await unlessStatus([404], api.page("retrieve run events", apiPath`runs/${id}/run-events`));
  for (const event of events ?? [])
    if (warningActions.includes(textOf(event, "action")))
      control.onEvent({ kind: "warning", text: textOf(event, "description") });
}

/** The status of a run lags behind that of its plan. */
function waitForDecision(followed: FollowedRun, plan: ApiResource): Promise<Run> {
  const notify = waitNotices(followed);
  return followed.api.poll(async (elapsedMs) => {
    const run = await readRun(followed.api, followed.id);
    if (hasEnded(run) || run.isConfirmable || isConfirmed(run) || run.status === "planned_and_saved") return run;
    const needsNoDecision = !followed.applies || !run.hasChanges;
    if (needsNoDecision && run.status !== "planning" && textOf(plan, "status") === "finished") return run;
    await notify(elapsedMs, () => ({ kind: "checks" }));
    return undefined;
  });
}

async function confirmAndApply(
  followed: FollowedRun,
  run: Run,
  autoApply: boolean,
  banner: readonly string[],
): Promise<Run> {
  if (run.isConfirmable && !autoApply) {
    await confirm(followed, run);
  } else if (!run.isConfirmable && !isConfirmed(run) && !(await hasFailedInApply(followed, run)))
    return checkNotFailed(run);
  return followApply(followed, banner);
}

/** `-auto-approve` does not confirm a run that the server holds for a person. */
async function confirm(followed: FollowedRun, run: Run): Promise<void> {
  const { autoApprove, onEvent } = followed.control;
  const holdReason = textOf(run, "hold-reason");
  if (autoApprove && holdReason !== "") throw needsAttention(holdReason);
  if (autoApprove) return confirmRun(followed);
  if (holdReason !== "") onEvent({ kind: "warning", text: holdReason });
  // Only a landform server has the attribute.
  const document = "hold-reason" in run.attributes ? ({ prompted: true } as const) : {};
  if (await askToContinue(followed, "apply")) await confirmRun(followed, document);
}

/** An automatic apply can fail before the plan's log has been read to its end. */
async function hasFailedInApply({ api }: FollowedRun, run: Run): Promise<boolean> {
  if (!hasFailed(run) || !run.hasChanges || run.applyId === "") return false;
  return textOf(await readPhase(api, "apply", run.applyId), "status") === "errored";
}

/** `banner`: the first lines of the plan's log, which are not shown again. */
async function followApply(followed: FollowedRun, banner: readonly string[]): Promise<Run> {
  const { api, id, control } = followed;
  const stages = api.workspace.type === "cloud" ? await readTaskStages(followed) : [];
  await followTaskStage(followed, stages, "pre_apply");
  const started = await waitForWorker(followed, "apply");
  const notify = waitNotices(followed);
  const noticeLostWorker = lostWorkerNotices(followed);
  let wasConfirmed = isConfirmed(started);
  let lineCount = 0;
  const apply = await readLog(api, "apply", started.applyId, {
    onLine(text) {
      if (text !== banner[lineCount++]) control.onEvent({ kind: "logLine", phase: "apply", text });
    },
    async isOver(elapsedMs, hasOutput) {
      const run = await readRun(api, id);
      await noticeLostWorker(run, elapsedMs);
      wasConfirmed ||= hasOutput || isConfirmed(run);
      if (run.isConfirmable && !wasConfirmed) await notify(elapsedMs, () => ({ kind: "confirmation" }));
      return hasEnded(run) || (run.isConfirmable && wasConfirmed);
    },
  });
  await followTaskStage(followed, textOf(apply, "status") === "finished" ? stages : [], "post_apply");
  return api.poll(async () => {
    const run = checkNotFailed(await readRun(api, id));
    if (run.isConfirmable) throw needsAttention();
    return hasEnded(run) || textOf(apply, "status") === "finished" ? run : undefined;
  });
}

/** The earlier approval, even `-auto-approve`, does not cover what the server wants to do now. */
function needsAttention(reason = "The server needs a person to approve this run, and its log says why."): RunFailure {
  const detail = `${reason} Confirm or discard the run in a browser. Until then, later applies wait.`;
  return new RunFailure("Run needs confirmation", detail);
}
