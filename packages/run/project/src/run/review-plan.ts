import { type Diagnostic, hasErrors, messageOf, type WithDiagnostics } from "@landform/diagnostics";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import type { Project } from "../project.js";

/** `true` approves and `false` declines. A list of findings approves unless it has an error. */
export type Verdict = boolean | readonly Diagnostic[];

/** A plan with the project that it was created or opened with. */
export interface PlanToReview {
  readonly project: Project;
  readonly plan: ProjectPlan;
}

/** Decides whether a plan may be applied: a person at a prompt, a policy, or a server's record of an approval. */
export type PlanReviewer = (subject: PlanToReview) => Verdict | Promise<Verdict>;

/** Only `reviewPlan` creates one, and `applyApproved` takes nothing else. */
export interface ApprovedPlan extends PlanToReview {
  readonly isApproved: true;
}

/**
 * The gate between a plan and its apply. Reviewers run in order, and the first that declines, reports an error or throws
 * ends the review, so nobody is asked about a plan that a policy has denied. The value is undefined unless all approve.
 */
export async function reviewPlan(
  subject: PlanToReview,
  reviewers: readonly PlanReviewer[],
): Promise<WithDiagnostics<ApprovedPlan | undefined>> {
  const diagnostics: Diagnostic[] = [];
  for (const reviewer of reviewers) {
    const verdict = await verdictOf(reviewer, subject);
    if (typeof verdict !== "boolean") diagnostics.push(...verdict);
    if (verdict === false || hasErrors(diagnostics)) return { value: undefined, diagnostics };
  }
  return { value: { project: subject.project, plan: subject.plan, isApproved: true }, diagnostics };
}

async function verdictOf(reviewer: PlanReviewer, subject: PlanToReview): Promise<Verdict> {
  try {
    const verdict = await reviewer(subject);
    if (typeof verdict === "boolean" || (Array.isArray(verdict) && verdict.every(isFinding))) return verdict;
    return [
      reviewFailed("A reviewer must return true, false, or a list of diagnostics with a severity and a summary."),
    ];
  } catch (error) {
    return [reviewFailed(`A reviewer threw an exception: ${messageOf(error)}`)];
  }
}

/** JavaScript callers have no compiler to check this, and a malformed finding must not approve. */
function isFinding(finding: Partial<Diagnostic> | null): boolean {
  return (finding?.severity === "error" || finding?.severity === "warning") && typeof finding.summary === "string";
}

function reviewFailed(reason: string): Diagnostic {
  return { severity: "error", summary: "Plan review failed", detail: `${reason}\n\nThe plan was not applied.` };
}
