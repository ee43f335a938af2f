import { formatCount } from "@landform/diagnostics";
import { markdownCode as code, markdownProse as prose } from "@landform/plan-view/review";
import type { CiJob } from "./ci-job.js";
import { type Difference, recordRoot } from "./compare-changes.js";
import type { PullReview } from "./recorded-comment.js";
import { digestWith, keyAdvice } from "./review-key.js";
import type { RootChanges } from "./root-changes.js";

/** Why a plan was not applied. */
export interface Refusal {
  readonly differences: readonly Difference[];
  readonly reviews: readonly PullReview[];
  /** Undefined if the plan has secrets and there is no key. */
  readonly code: string | undefined;
}

/** Names exactly these changes at the commit of the checkout. */
export function approvalCode({ key, checkout }: CiJob, roots: readonly RootChanges[]): string | undefined {
  if (key.secret === undefined && roots.some(({ hasSecrets }) => hasSecrets)) return undefined;
  const digests = roots.map((root) => recordRoot(root, key).digest);
  return Buffer.from(digestWith(key, false)(["approval", checkout.head, ...digests], 12), "base64").toString("hex");
}

const phrase = (approval: string): string => `landform approve ${approval}`;

/** An account that may push, and whose whole comment on one of the pull requests approves this code. */
export async function findApprover({ forge }: CiJob, reviews: readonly PullReview[], approval: string) {
  for (const { pull, comments } of reviews) {
    for (const comment of comments.filter(({ body }) => body.trim() === phrase(approval))) {
      if (!(await forge.mayWrite(comment.author))) continue;
      const isEdited = await forge.editedByOthers(pull.number, comment);
      if (isEdited === undefined ? await forge.isUnedited?.(comment) : !isEdited) return comment.author;
    }
  }
  return undefined;
}

const mostListed = 50;

const kinds: Readonly<Record<Difference["kind"], string>> = {
  added: "Not reviewed",
  altered: "Differs from the review",
  missing: "Reviewed, but no longer planned",
};

/** Markdown that reads well in a log too. The way to approve comes before the list, which may be cut. */
export function refusalParagraphs({ differences, reviews, code: approval }: Refusal): readonly string[] {
  const problems = reviews.flatMap(({ pull, problem }) =>
    problem ? `Pull request ${pull.number} ${prose(problem)}` : [],
  );
  const lines = differences
    .slice(0, mostListed)
    .map(
      ({ kind, root, address }) =>
        `- ${kinds[kind]}: ${address === undefined ? "" : `${code(address)} in `}${code(root)}`,
    );
  const more = differences.length > mostListed ? [`- and ${formatCount(differences.length - mostListed)} more`] : [];
  return [
    ...(reviews.length === 0 ? ["No pull request brought these changes."] : problems),
    approval === undefined
      ? `The plan has secrets, so approving it needs a key. ${prose(keyAdvice)}`
      : howToApprove(approval, reviews.length > 0),
    "**Difference from the review**",
    [...lines, ...more].join("\n"),
  ];
}

function howToApprove(approval: string, hasPull: boolean): string {
  const command = code(`landform ci apply -approve=${approval}`);
  return hasPull
    ? `To approve exactly the new plan, somebody who may push comments ${code(phrase(approval))} on the pull request and runs the job again, or runs ${command}.`
    : `To approve exactly this plan, run ${command}.`;
}
