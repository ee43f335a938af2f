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
  /** The accounts whose approving comment may have been written by somebody else. */
  readonly unproven: readonly string[];
  /** The token is that of Gitea Actions, which does not see the activity of a private repository. */
  readonly needsReaction: boolean;
}

/** Names exactly these changes at the commit of the checkout. */
export function approvalCode({ key, checkout }: CiJob, roots: readonly RootChanges[]): string | undefined {
  if (key.secret === undefined && roots.some(({ hasSecrets }) => hasSecrets)) return undefined;
  const digests = roots.map((root) => recordRoot(root, key).digest);
  return Buffer.from(digestWith(key, false)(["approval", checkout.head, ...digests], 12), "base64").toString("hex");
}

const phrase = (approval: string): string => `landform approve ${approval}`;

/** An account that may push, and whose whole comment on one of the pull requests approves this code. */
export async function findApprover(
  { forge }: CiJob,
  reviews: readonly PullReview[],
  approval: string,
): Promise<Pick<Refusal, "unproven"> & { readonly approver?: string }> {
  const unproven = new Set<string>();
  for (const { pull, comments } of reviews) {
    for (const comment of comments.filter(({ body }) => body.trim() === phrase(approval))) {
      if (!(await forge.mayWrite(comment.author))) continue;
      const isEdited = await forge.editedByOthers(pull.number, comment);
      if (isEdited === undefined ? await forge.isUnedited?.(comment) : !isEdited)
        return { approver: comment.author, unproven: [] };
      unproven.add(comment.author);
    }
  }
  return { unproven: [...unproven] };
}

const beyondValues =
  "A change also differs if its provider's settings, provisioners, hooks, files or expressions of unknown values do.";

const mostListed = 50;

const kinds: Readonly<Record<Difference["kind"], string>> = {
  added: "Not reviewed",
  altered: "Differs from the review",
  missing: "Reviewed, but no longer planned",
};

/** Markdown that reads well in a log too. The way to approve comes before the list, which may be cut. */
export function refusalParagraphs({
  differences,
  reviews,
  code: approval,
  unproven,
  needsReaction,
}: Refusal): readonly string[] {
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
      : howToApprove(approval, reviews.length > 0, needsReaction),
    ...unproven.map(
      (account) =>
        `The approval of ${code(account)} does not count, because the forge does not prove that it is unedited. If it has been edited, write it again. On Gitea, also add any reaction to it yourself.`,
    ),
    "**Difference from the review**",
    ...(differences.some(({ kind }) => kind === "altered") ? [beyondValues] : []),
    [...lines, ...more].join("\n"),
  ];
}

function howToApprove(approval: string, hasPull: boolean, needsReaction: boolean): string {
  const command = code(`landform ci apply -approve=${approval}`);
  return hasPull
    ? `To approve exactly the new plan, somebody who may push comments ${code(phrase(approval))} on the pull request${needsReaction ? ", adds any reaction to that comment," : ""} and runs the job again, or runs ${command}.`
    : `To approve exactly this plan, run ${command}.`;
}
