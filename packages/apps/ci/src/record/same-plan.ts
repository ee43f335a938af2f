import { markdownCode as code } from "@landform/plan-view/review";
import type { CiJob } from "../job/ci-job.js";
import { textAfterMarker } from "../report/publish-report.js";
import { withoutCommitLine } from "../report/render-report.js";
import { extractAndVerifyRecord, type ReviewRecord, stripRecordLine } from "./record.js";
import type { PullReview } from "./recorded-comment.js";

const noteStart = "**This plan has changed**";

/** The notice at the top of a comment whose plan changed because the base branch moved. */
export function changedPlanNote(baseBranch: string): string {
  return `${noteStart} since it was first shown, because ${code(baseBranch)} has moved on. Review it again.`;
}

/** Whether the new comment `body` shows and records the same plan as the one that the pull request has. */
export function showsSamePlan({ key, context }: CiJob, earlier: PullReview, body: string): boolean {
  const opened = extractAndVerifyRecord(body, key);
  const record = "record" in opened ? opened.record : undefined;
  const earlierBody = textAfterMarker(earlier.comment?.body ?? "", context) ?? "";
  // Without a record, check that the earlier comment's text names the head commit.
  const isOfHead = earlier.record !== undefined || earlierBody.includes(code(earlier.pull.headCommit.slice(0, 10)));
  return isOfHead && comparablePlanText(earlierBody, earlier.record) === comparablePlanText(body, record);
}

const lineNumber = /(?<=\.(?:tf|tofu|tfvars|hcl|json|ya?ml|csv|tf?tpl|tm?pl|[cm]?ts)):\d+/g;

/**
 * A comparable form of a plan comment. It includes the visible text, because the record lacks old values and errors.
 */
function comparablePlanText(body: string, record: ReviewRecord | undefined): string {
  const text = withoutCommitLine(stripRecordLine(body))
    .split("\n\n")
    .filter((paragraph) => !paragraph.startsWith(noteStart))
    .join("\n\n")
    .replace(lineNumber, "");
  const withoutBase = record?.base === undefined ? text : text.replaceAll(record.base.slice(0, 10), "");
  return JSON.stringify([record?.reviewed, withoutBase]);
}
