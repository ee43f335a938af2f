import type { Comment, PullRequest } from "@landform/forge";
import { markdownCode } from "@landform/plan-view/review";
import { CiFailure } from "../job/ci-failure.js";
import type { CiJob } from "../job/ci-job.js";
import { keyAdvice } from "../job/review-key.js";
import { commentBytesAvailable, ownComments, textAfterMarker, upsertComment } from "../report/publish-report.js";
import { type RenderedReport, renderReport } from "../report/render-report.js";
import type { Report } from "../report/report.js";
import {
  encodeRecord,
  extractAndVerifyRecord,
  prependRecordLine,
  type ReviewRecord,
  recordOverhead,
} from "./record.js";

/** A pull request with its comments, and the review record found in them. */
export interface PullReview {
  readonly pull: PullRequest;
  readonly comments: readonly Comment[];
  /** The comment in which landform posted the plan. */
  readonly comment: Comment | undefined;
  /** The review record. Set only if it is trusted and was made for the pull request's head commit. */
  readonly record?: ReviewRecord;
  /** Why the review cannot be used, worded to follow "The pull request", such as "has no plan that passed." */
  readonly problem?: string;
}

export type RecordContent = Pick<ReviewRecord, "reviewed" | "base" | "states" | "dependencies" | "needsOwnJob">;

/** Whether a bot opened the pull request. Dependabot's jobs get no secrets, so they cannot sign their records. */
export function isOpenedByBot({ author }: PullRequest): boolean {
  return author.endsWith("[bot]");
}

/** The comments that the review key has signed, whichever account has written them. */
export function signedComments({ key, context }: CiJob, comments: readonly Comment[]): readonly Comment[] {
  return comments.filter(
    ({ body }) => key.isExplicit && extractAndVerifyRecord(textAfterMarker(body, context) ?? "", key).kind === "signed",
  );
}

export async function readReview(job: CiJob, pull: PullRequest): Promise<PullReview> {
  const { forge, key, context } = job;
  const comments = await forge.comments(pull.number);
  const [comment = signedComments(job, comments).at(-1)] = await ownComments(forge, comments, context);
  const known = { pull, comments, comment };
  const refuse = (problem: string): PullReview => ({ ...known, problem });
  if (comment === undefined) return refuse("has no plan from this account.");
  const opened = extractAndVerifyRecord(textAfterMarker(comment.body, context) ?? "", key);
  const isEdited = await forge.editedByOthers(pull.number, comment);
  if (isEdited === true || opened.kind === "altered") return refuse("has a plan that somebody has edited.");
  if (opened.kind === "unsupported") return refuse("was planned by a newer release of landform.");
  if (!("record" in opened)) return refuse("has no plan that passed.");
  const { record } = opened;
  if (opened.kind !== "signed" && ((key.isExplicit && !isOpenedByBot(pull)) || isEdited === undefined))
    return refuse(`was planned with another key or token. ${keyAdvice}`);
  if (record.scope !== key.scope || record.pull !== pull.number) return refuse("has the plan of another pull request.");
  if (record.head !== pull.headCommit)
    return refuse("was last planned for another commit than the one that was merged.");
  if (record.baseBranch !== pull.baseBranch) return refuse("was planned for another base branch.");
  return { ...(record.reviewed === undefined ? refuse("has no plan that passed.") : known), record };
}

/** Render the plan comment of a pull request. Its hidden record may take up to half of the size limit. */
export function renderComment(job: CiJob, pull: PullRequest, given: Report, content?: RecordContent): RenderedReport {
  const { forge, key, context } = job;
  const room = commentBytesAvailable(forge, context);
  const pipeline = context === "landform" ? [] : [`Pipeline ${markdownCode(context)}`];
  const report = { ...given, paragraphs: [...pipeline, ...(given.paragraphs ?? [])] };
  if (content === undefined) return renderReport(report, room);
  const binding = { scope: key.scope, pull: pull.number, head: pull.headCommit, baseBranch: pull.baseBranch };
  const encoded = encodeRecord({ ...binding, ...content }, room / 2);
  if (encoded === undefined) {
    const detail =
      "The record of the planned changes, which ci apply checks after the merge, does not fit into a comment. Split the pull request.";
    throw new CiFailure("Too many roots change", detail);
  }
  const rendered = renderReport(report, room - encoded.length - recordOverhead);
  return { ...rendered, body: prependRecordLine(encoded, rendered.body, key) };
}

export function writeComment({ forge, context }: CiJob, pull: PullRequest, { body }: RenderedReport): Promise<Comment> {
  return upsertComment(forge, pull.number, context, body);
}
