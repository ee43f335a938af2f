import type { Diagnostic } from "@landform/diagnostics";
import type { PullRequest, StatusState } from "@landform/forge";
import { formerStateLocation, hasChanges, isUnplanned } from "@landform/multi-root";
import { markdownCode as code, renderHtml } from "@landform/plan-view/review";
import { noPolicies, type Policies } from "@landform/project";
import { waitingRoots } from "../apply/apply-statuses.js";
import { toRecordedRoot } from "../compare/compare-changes.js";
import { CiFailure, diagnosticOf } from "../job/ci-failure.js";
import { type CiJob, type CiRequest, runJob, statusName } from "../job/ci-job.js";
import type { ShownRoot } from "../record/record.js";
import {
  isOpenedByBot,
  type PullReview,
  type RecordContent,
  readReview,
  renderComment,
  writeComment,
} from "../record/recorded-comment.js";
import { recordStates } from "../record/root-state.js";
import {
  checkSameStates,
  mergeStatesOfEarlierRecord,
  shouldKeepEarlierFailure,
  withoutUnaffectedRoots,
} from "../record/same-pipeline.js";
import { changedPlanNote, showsSamePlan } from "../record/same-plan.js";
import { formatNameList } from "../report/not-planned.js";
import { type RenderedReport, toReviewedPlan } from "../report/render-report.js";
import type { Report, ReportEntry } from "../report/report.js";
import {
  type CommittedPolicies,
  checkPolicyData,
  checkProposedPolicies,
  withCommittedPolicies,
} from "../roots/committed-policies.js";
import {
  type AffectedPlan,
  changesOfRoot,
  planAffectedRoots,
  type RecordingRun,
  reportEntriesOf,
  runRecordingDiagnostics,
  withRunErrors,
} from "../roots/plan-affected.js";
import { missingBlockNotes } from "../roots/removed-roots.js";
import { scopeNotes } from "../roots/scope-notes.js";
import { copyStatusToMergeQueue } from "./merge-queue.js";
import { movedStateNotes } from "./moved-states.js";

export interface PlanPullRequest extends CiRequest {
  /** Receives the HTML page before anything is published, and returns the problems of saving it. */
  readonly savePage?: ((html: string) => Promise<readonly Diagnostic[]>) | undefined;
}

/** Plan a pull request, and publish the comment and the status. True if that status is a success. */
export async function planPull({ savePage, ...request }: PlanPullRequest): Promise<boolean> {
  const hasPassed = await runJob(request, async (job) => {
    if (job.queuedCommit && job.pull) return copyStatusToMergeQueue(job, job.pull, job.queuedCommit);
    const pull = await checkedOutPull(job);
    // Ignore a read-only token here, so that the plan still reaches the log. The error is reported when publishing.
    await setStatus(job, pull, "pending", "Planning").catch(diagnosticOf);
    // A GitLab pipeline started by landform's own account comes from `ci replan`.
    const isRepeat = job.forge.startPipeline !== undefined && job.startedBy === (await job.forge.account());
    return planAndPublish(job, pull, { savePage, isRepeat });
  });
  return hasPassed === true;
}

/** Thrown when the pull request was merged, closed or pushed to while the job was planning it. */
export class OutdatedJob extends CiFailure {}

interface PlanOptions extends Pick<PlanPullRequest, "savePage"> {
  /** True for an automatic replan, which updates the comment only if the plan has changed. */
  readonly isRepeat: boolean;
}

/** Plan the pull request whose head is checked out. True if its status is a success. */
export async function planAndPublish(job: CiJob, pull: PullRequest, { savePage, isRepeat }: PlanOptions) {
  const run = runRecordingDiagnostics(job.run);
  const {
    entries,
    notes = [],
    formerStates,
    ...planned
  } = await planMergeResult(job, pull, run, savePage !== undefined).catch((error): Planned => {
    run.report(undefined, [diagnosticOf(error)]);
    return { entries: [] };
  });
  if (savePage) run.report(undefined, await savePage(renderPlanPage(withRunErrors(entries, run))));
  const report = {
    commit: pull.headCommit,
    url: job.runUrl,
    paragraphs: [...notes, ...deferredChangesNote(entries)],
    ...withRunErrors(entries, run),
  };
  // A replan from another commit's job has set no pending status, so after an interrupt it can leave everything as it
  // is.
  const isOwnJob = job.pull === pull.number;
  if (!isOwnJob && run.signal.aborted) return false;
  try {
    const content = planned.states && { ...planned, reviewed: run.errors.size === 0 ? planned.reviewed : undefined };
    const review = await readReview(job, pull);
    const earlier = isRepeat ? withoutUnaffectedRoots(review.record, content) : review.record;
    if (content) checkSameStates(earlier, content, formerStates);
    if (!shouldKeepEarlierFailure(earlier, content))
      return await publishPlan(job, pull, report, content, earlier, isRepeat ? review : undefined);
    if (isOwnJob) await setStatus(job, pull, "failure", "Failed, as an earlier job has");
    job.say(
      "An earlier job for this commit has failed, and it reached states that this job did not. The pull request keeps that job's comment.",
    );
    return false;
  } catch (error) {
    const description = `The plan could not be published: ${diagnosticOf(error).summary}`;
    if (isOwnJob || !(error instanceof OutdatedJob))
      await setStatus(job, pull, "failure", description).catch(diagnosticOf);
    throw error;
  }
}

/** Fetch the job's pull request. Fails unless it is open and its head, or a trial merge of its head, is checked out. */
async function checkedOutPull({ forge, pull: number, commit, checkout }: CiJob): Promise<PullRequest> {
  if (number === undefined)
    throw new CiFailure("No pull request", "Run ci plan in the pipeline of a pull request, or name one with -pull.");
  const pull = await forge.pullRequest(number);
  checkPullIsCurrent(pull, commit ?? pull.headCommit);
  const isHead = checkout.head === pull.headCommit || (await checkout.parents())[1] === pull.headCommit;
  // A fork's code is not run, so what is checked out does not matter.
  if (isHead || pull.fromFork) return pull;
  const detail = `The checkout is at ${checkout.head}, but the head of pull request ${number} is ${pull.headCommit}. Nothing was planned or published. Check out that commit, or leave it to its own job.`;
  throw new CiFailure("Checkout is not the head of the pull request", detail);
}

/**
 * Fail if the pull request is closed or has a newer commit, so that an outdated job cannot overwrite the reviewed plan.
 */
function checkPullIsCurrent({ number, state, headCommit }: PullRequest, commit: string): void {
  if (state !== "open")
    throw new OutdatedJob(
      "Pull request is not open",
      `Pull request ${number} is ${state}, so its comment stays as it is.`,
    );
  if (headCommit === commit) return;
  const detail = `The head of pull request ${number} is now ${headCommit}, so the comment is left to the job of that commit.`;
  throw new OutdatedJob("Pull request has a newer commit", detail);
}

/** The result of planning a pull request. `reviewed` is set only if every root's plan passed. */
interface Planned extends RecordContent {
  /** The digests of `states` as an earlier release would have recorded them. */
  readonly formerStates?: RecordContent["states"];
  readonly entries: readonly ReportEntry[];
  /** Paragraphs about what is not planned, or not compared. */
  readonly notes?: readonly string[];
}

/** Merge the base branch into the working tree and plan the result, using the base branch's policies. */
async function planMergeResult(job: CiJob, pull: PullRequest, run: RecordingRun, withGraph: boolean): Promise<Planned> {
  const { checkout, forge } = job;
  if (pull.fromFork) {
    const detail =
      "A plan runs its code with this job's credentials. Review the code, push it to a branch of this repository, and open a pull request from there.";
    throw new CiFailure("Pull request from a fork is not planned", detail);
  }
  const modified = await checkout.modifiedFiles();
  if (modified.length > 0) {
    const detail = `The plan would not be that of the commit, because these files are modified: ${modified.slice(0, 10).join(", ")}. Commit them, or write generated values to files that Git does not track.`;
    throw new CiFailure("Checkout has uncommitted changes", detail);
  }
  const base = await forge.branchHead(pull.baseBranch);
  const plan = async (policies: CommittedPolicies): Promise<Planned> => {
    const planned = await planChangesSince(job, pull, base, policies, run, withGraph);
    if (planned.reviewed?.length)
      await checkPolicyData(job, base, policies).catch((error) => run.report(undefined, [diagnosticOf(error)]));
    return planned;
  };
  // If the base branch's policies cannot be loaded, accept a plan without changes, so that a pull request can still fix
  // them.
  const planUnchecked = async (failure: CiFailure): Promise<Planned> => {
    const planned = await plan(noPolicies);
    if (planned.reviewed?.length !== 0) throw failure;
    job.say("The base branch's policies cannot be loaded, but there are no changes for them to check.");
    return planned;
  };
  return checkout.whileMerged(base, async () => {
    const planned = await withCommittedPolicies(job, base, plan, planUnchecked);
    await checkProposedPolicies(job).catch((error) => run.report(undefined, [diagnosticOf(error)]));
    return planned;
  });
}

async function planChangesSince(
  job: CiJob,
  pull: PullRequest,
  since: string,
  policies: Policies,
  run: RecordingRun,
  withGraph: boolean,
): Promise<Planned> {
  const affected = await planAffectedRoots(job, since, "plan", policies, run);
  if (affected === undefined) return { entries: [] };
  const { first: plan } = affected;
  await job.showPlan(plan);
  const entries = await reportEntriesOf(job, plan, withGraph);
  const isPlanned = !plan.roots.some(isUnplanned);
  const reviewed: ShownRoot[] = [];
  for (const root of isPlanned ? plan.roots.filter(hasChanges) : [])
    reviewed.push(toRecordedRoot(await changesOfRoot(job, root)));
  const notes = [
    ...(await movedStateNotes(job, affected, since)),
    ...(await blockedRootsNote(job, pull, affected, since)),
    ...missingKeyNote(job, pull, reviewed),
  ];
  for (const note of notes) job.say(note.replaceAll("**", ""));
  const states = await recordStates(job, plan);
  const dependencies = new Set(plan.roots.flatMap(({ name }) => affected.dependenciesOf(name)));
  for (const { name } of plan.roots) dependencies.delete(name);
  return {
    entries,
    notes: [...notes, ...missingBlockNotes(plan), ...scopeNotes(affected)],
    base: since,
    states,
    formerStates: await recordStates(job, plan, formerStateLocation),
    dependencies: [...dependencies],
    needsOwnJob: affected.dependsOnJob,
    ...(isPlanned && { reviewed }),
  };
}

/**
 * A warning paragraph that names the planned roots, and their dependencies, with unapplied changes from an earlier
 * merge.
 */
async function blockedRootsNote(
  job: CiJob,
  pull: PullRequest,
  { set, first, dependenciesOf }: AffectedPlan,
  base: string,
): Promise<readonly string[]> {
  const needed = new Set(first.roots.flatMap(({ name }) => [name, ...dependenciesOf(name)]));
  const held = await waitingRoots(job, pull.baseBranch, base, set, [...needed]);
  if (held.length === 0) return [];
  return [
    `**Waiting since an earlier merge:** ${formatNameList(held)}. This plan can include changes of that merge, and may have to wait too. See the statuses of ${code(base.slice(0, 10))}.`,
  ];
}

/**
 * A warning paragraph for a job without a review key, such as Dependabot's, which cannot sign its record or hash
 * secrets.
 */
function missingKeyNote({ key, forge }: CiJob, pull: PullRequest, reviewed: readonly ShownRoot[]): readonly string[] {
  if (key.secret !== undefined || reviewed.length === 0) return [];
  const hasSecrets = reviewed.some(({ changes }) =>
    changes.some(({ values }) => values.some(([, text]) => text.endsWith("\t"))),
  );
  // Gitea does not report who edited a comment, so an unsigned record always needs an approval there.
  const isCertain = hasSecrets || forge.kind === "gitea";
  if (!isCertain && isOpenedByBot(pull)) return [];
  return [
    `**This job has no ${code("LANDFORM_REVIEW_KEY")}.** ${isCertain ? "After" : "If the job that applies has one, then after"} the merge these changes need an approval, and that job says how to give it. To avoid this step, give both jobs the key and plan again. Dependabot needs it as a Dependabot secret.`,
  ];
}

/**
 * Write the plan comment, and then the status, so that a successful status implies a stored record. In a replan
 * (`repeated`), the existing comment stays if it shows the same plan.
 */
async function publishPlan(
  job: CiJob,
  pull: PullRequest,
  report: Report,
  own: RecordContent | undefined,
  earlier: RecordContent | undefined,
  repeated: PullReview | undefined,
): Promise<boolean> {
  const { forge, run } = job;
  const note = repeated?.record ? [changedPlanNote(pull.baseBranch)] : [];
  const noted = { ...report, paragraphs: [...note, ...(report.paragraphs ?? [])] };
  const unreviewed = mergeStatesOfEarlierRecord(earlier, own && { ...own, base: undefined, reviewed: undefined });
  let rendered: RenderedReport;
  try {
    rendered = run.signal.aborted
      ? renderComment(job, pull, { ...report, verdict: { state: "failure", title: "Interrupted" } }, unreviewed)
      : renderComment(job, pull, noted, mergeStatesOfEarlierRecord(earlier, own));
  } catch (error) {
    const diagnostic = diagnosticOf(error);
    run.report(undefined, [diagnostic]);
    rendered = renderComment(job, pull, { ...report, diagnostics: [diagnostic] }, unreviewed);
  }
  checkPullIsCurrent(await forge.pullRequest(pull.number), pull.headCommit);
  const kept = repeated && showsSamePlan(job, repeated, rendered.body) ? repeated.comment : undefined;
  const { url } = kept ?? (await writeComment(job, pull, rendered));
  if (kept === undefined || !(await hasStatus(job, pull, rendered)))
    await setStatus(job, pull, rendered.state, rendered.description, url);
  job.say(`${kept ? "The plan has not changed." : rendered.description} ${url}`);
  return rendered.state === "success";
}

async function hasStatus(job: CiJob, pull: PullRequest, { state, description }: RenderedReport): Promise<boolean> {
  const context = statusName(job, "plan", pull.baseBranch);
  const latest = (await job.forge.statuses(pull.headCommit)).find((status) => status.context === context);
  return latest?.state === state && latest.description === description;
}

function setStatus(job: CiJob, pull: PullRequest, state: StatusState, description: string, url = job.runUrl) {
  const context = statusName(job, "plan", pull.baseBranch);
  return job.forge.setStatus(pull.headCommit, { context, state, description, url });
}

function deferredChangesNote(entries: readonly ReportEntry[]): readonly string[] {
  if (!entries.some(({ outcome }) => outcome === "waiting")) return [];
  return [
    `Part of this plan waits for values that exist only after the apply. ${code("landform ci apply")} then plans it, checks the policies, and asks for approval if it does more than the deferred changes below.`,
  ];
}

function renderPlanPage({ entries, diagnostics }: ReturnType<typeof withRunErrors>): string {
  const general = diagnostics.length > 0 ? [{ name: "", notes: [], findings: diagnostics }] : [];
  const plans = [...general, ...entries.map(toReviewedPlan)];
  return renderHtml(plans.length > 0 ? plans : [{ name: "", notes: ["No root is affected."], findings: [] }]);
}
