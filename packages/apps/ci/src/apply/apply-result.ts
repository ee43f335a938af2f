import type { RootOutcome } from "@landform/multi-root";
import { markdownCode as code } from "@landform/plan-view/review";
import { standingLines } from "@landform/project";
import { formatNameList } from "../report/not-planned.js";
import { appliedTitle, renderReport } from "../report/render-report.js";
import type { Report, ReportEntry } from "../report/report.js";
import { withoutInstanceKeys } from "../report/without-keys.js";
import { type RecordingRun, withRunErrors } from "../roots/plan-affected.js";
import type { Refusal } from "./apply-gate.js";
import type { RootsApply } from "./apply-rounds.js";
import {
  type ApplyJob,
  jobStatusName,
  recordForcePush,
  recordNextAppliedCommit,
  setApplyStatus,
  waitingPrefix,
} from "./apply-statuses.js";
import { approvedPrefix, firstOfTwoApprovalsDescription } from "./approval.js";
import { refusalDescription } from "./approval-codes.js";
import type { BranchHistory } from "./branch-history.js";
import { approvalCodeFor, refusalParagraphs } from "./refusal-text.js";
import { commentResult } from "./result-comment.js";
import type { Backlog } from "./root-backlog.js";

/**
 * Finish an apply job: set its statuses, and post a result comment on each merged pull request, leaving the plan
 * comment intact. `apply` is undefined if the roots could not be read. Returns true if every root is applied.
 */
export async function publishResult(
  job: ApplyJob,
  history: BranchHistory,
  backlog: Backlog | undefined,
  apply: RootsApply | undefined,
  run: RecordingRun,
): Promise<boolean> {
  const { forge } = job;
  const names = backlog?.affected.names ?? [];
  const refusal = await refusalParagraphs(job, apply?.refusals ?? []);
  if (refusal.length > 0)
    job.run.report(undefined, [
      { severity: "error", summary: "Plan differs from what was reviewed", detail: refusal.join("\n\n") },
    ]);
  const { state, description } = renderReport(await buildApplyReport(job, apply, run, undefined), forge.commentLimit);
  // Set the statuses before commenting: the next job relies on them, even if a comment cannot be written.
  const pulls = await pullsToCommentOn(history, backlog);
  for (const each of apply?.refusals ?? [])
    await setRefusalStatuses(job, each, apply?.refusals ?? [], [...pulls.values()]);
  if (backlog === undefined || apply === undefined || run.errors.has(undefined))
    await setApplyStatus(job, "failure", description);
  else {
    for (const name of names.filter((each) => !apply.refusals.some(({ root }) => root === each))) {
      const reason = apply.held.get(name);
      const approval = apply.approvals.get(name);
      if (reason !== undefined) await setApplyStatus(job, "failure", reason, name);
      else if (approval || backlog.progress.get(name)?.isWaiting || backlog.resetTo)
        await setApplyStatus(job, "success", approval ? approvedPrefix + approval.code : "Applied", name);
    }
    if (backlog.since !== undefined && !apply.hasStarted) await recordNextAppliedCommit(job, backlog.since);
    if (backlog.resetTo !== undefined) await recordForcePush(job, backlog.resetTo);
    await setApplyStatus(
      job,
      state,
      apply.held.size === 0 ? description : waitingPrefix + [...apply.held.keys()].join(", "),
    );
  }
  await commentResults(job, pulls, apply, run);
  job.say(description);
  return state === "success";
}

/** Report what this job applied before the job of a newer commit took over. */
export async function publishSupersededResult(
  job: ApplyJob,
  history: BranchHistory,
  backlog: Backlog | undefined,
  apply: RootsApply,
  run: RecordingRun,
): Promise<void> {
  await setApplyStatus(job, "failure", "Left to the job of a newer commit");
  const pulls = [...(await pullsToCommentOn(history, backlog))].filter(([, roots]) => hasStartedAnyRoot(apply, roots));
  await commentResults(job, pulls, apply, run);
}

async function commentResults(
  job: ApplyJob,
  pulls: Iterable<readonly [number, ReadonlySet<string>]>,
  apply: RootsApply | undefined,
  run: RecordingRun,
): Promise<void> {
  for (const [pull, roots] of pulls) {
    const report = await buildApplyReport(job, apply, run, roots);
    if (report.entries.length > 0 || report.diagnostics?.length)
      await commentResult(job, pull, report, hasStartedAnyRoot(apply, roots));
  }
}

function hasStartedAnyRoot(apply: RootsApply | undefined, roots: ReadonlySet<string>): boolean {
  return [...roots].some((name) => apply?.begun.has(name));
}

/**
 * Set failing commit statuses on a root that needs approval. They map each short code that a person may type to the
 * root's full approval code. The log shows one short code for all `refusals`, and each pull request one for its own
 * roots (`groups`).
 */
async function setRefusalStatuses(
  job: ApplyJob,
  refusal: Refusal,
  refusals: readonly Refusal[],
  groups: readonly ReadonlySet<string>[],
): Promise<void> {
  const { root, code: full, approvers } = refusal;
  const shown = groups
    .filter((roots) => roots.has(root))
    .map((roots) => refusals.filter((each) => roots.has(each.root)));
  const codes = new Set(
    [...shown.filter(({ length }) => length > 1), refusals].map((each) => approvalCodeFor(job, each)),
  );
  if (job.startedBy !== undefined && approvers.includes(job.startedBy))
    await setApplyStatus(job, "failure", firstOfTwoApprovalsDescription(full, job.startedBy), root);
  for (const short of codes) await setApplyStatus(job, "failure", refusalDescription(short, full), root);
}

/** Where a root stands whose apply has stopped, during a round or between two. */
function partialApplyNote({ name, counts, standing }: RootOutcome): string {
  const sentences = standingLines(standing, code).map(({ message }) => message);
  if (sentences.length > 0) return `${code(name)}: ${sentences.join(" ")}`;
  const sums = (["added", "changed", "destroyed"] as const).map(
    (verb) => `${counts.reduce((sum, each) => sum + each[verb], 0)} ${verb}`,
  );
  return `${code(name)} has stopped after ${sums.join(", ")}.`;
}

/** The pull requests that get a result comment, each with its roots. A pull request without a plan gets all roots. */
async function pullsToCommentOn(history: BranchHistory, backlog: Backlog | undefined) {
  const pulls = new Map((await history.reviewsAt(0)).map(({ pull }) => [pull.number, new Set<string>()]));
  for (const name of backlog?.affected.names ?? [])
    for (const { pull, record } of await history.reviewsWithin(backlog?.unappliedCommitCount(name) ?? 0))
      if (record?.states?.some(([root]) => backlog?.namesOf(name).includes(root)) !== false)
        pulls.set(pull.number, (pulls.get(pull.number) ?? new Set<string>()).add(name));
  return pulls;
}

/** Build the apply report for the roots in `only`, or for all roots if it is undefined. */
async function buildApplyReport(
  job: ApplyJob,
  apply: RootsApply | undefined,
  run: RecordingRun,
  only: ReadonlySet<string> | undefined,
): Promise<Report> {
  const isWanted = (name: string): boolean => only?.has(name) !== false;
  const { entries: all, diagnostics } = withRunErrors([...(apply?.entries.values() ?? [])], run);
  const held = new Map([...(apply?.held ?? [])].filter(([name]) => isWanted(name)));
  const refusals = apply?.refusals.filter(({ root }) => isWanted(root)) ?? [];
  const isWhole = apply !== undefined && diagnostics.length === 0;
  const outcomeOf = ({ name, outcome }: ReportEntry): ReportEntry["outcome"] => {
    if (refusals.some(({ root }) => root === name)) return "needs approval";
    if (held.get(name) === "Failed" || outcome === "failed") return outcome === "denied" ? outcome : "failed";
    return held.has(name) || !isWhole ? "skipped" : "applied";
  };
  const entries = all
    .filter(({ name }) => isWanted(name))
    .map((entry) => ({
      ...entry,
      outcome: outcomeOf(entry),
      diagnostics: [...entry.diagnostics, ...withoutInstanceKeys(run.losses.get(entry.name) ?? [])],
    }));
  const hasFailed = !isWhole || entries.some(({ outcome }) => outcome === "failed" || outcome === "denied");
  const isComplete = !hasFailed && held.size === 0;
  let title = "Waits for another root";
  if (isComplete) title = apply?.hasStarted ? appliedTitle(entries) : "Nothing to apply";
  else if (hasFailed) title = "The apply failed";
  else if (refusals.length > 0) title = "Needs an approval";
  const paragraphs = [
    ...(jobStatusName(job) === "landform/apply" ? [] : [`Job ${code(jobStatusName(job))}`]),
    ...(await refusalParagraphs(job, refusals)),
    ...[...held].flatMap(([name, reason]) =>
      /^(?:Waits|Not applied)/.test(reason) ? `${code(name)}: ${code(reason)}` : [],
    ),
    ...[...(apply?.approvals ?? [])].flatMap(([name, { approvers }]) =>
      approvers.length > 0 && isWanted(name)
        ? `${formatNameList(approvers)} ${approvers.length > 1 ? "have" : "has"} approved ${code(name)}.`
        : [],
    ),
    ...(apply?.result().roots ?? []).flatMap((outcome) =>
      held.has(outcome.name) && apply?.begun.has(outcome.name) ? partialApplyNote(outcome) : [],
    ),
    ...(apply?.notes ?? []),
  ];
  const verdict = { state: isComplete ? "success" : "failure", title } as const;
  return { commit: job.checkout.head, url: job.runUrl, verdict, paragraphs, entries, diagnostics };
}
