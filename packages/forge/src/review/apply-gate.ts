import { approvalCode, findApprover, type Refusal } from "./approval.js";
import { type Backlog, recentlyApplied } from "./branch-history.js";
import type { CiJob } from "./ci-job.js";
import { compareChanges, type Difference } from "./compare-changes.js";
import type { StartedRoot } from "./record.js";
import type { PullReview } from "./recorded-comment.js";
import { beyondRemainder, startRoot } from "./remainder.js";
import type { RootChanges } from "./root-changes.js";

/** What the plans of one job are judged by. */
export interface Evidence {
  readonly branch: string;
  readonly backlog: Backlog;
  readonly reviews: readonly PullReview[];
  /** Set once an apply of this commit has started, in this job or an earlier one. */
  readonly started: readonly StartedRoot[] | undefined;
  /** The codes that were given on the command line. */
  readonly approvals: readonly string[];
}

export type Judgement =
  /** `started` is what the plans that follow are checked against. */
  | { readonly kind: "accepted"; readonly started: readonly StartedRoot[]; readonly approver?: string }
  | ({ readonly kind: "refused" } & Refusal);

/** Decide whether the changes of one round may be applied. */
export async function judge(job: CiJob, roots: readonly RootChanges[], evidence: Evidence): Promise<Judgement> {
  const { reviews, started, approvals } = evidence;
  const start = (): readonly StartedRoot[] => roots.map((root) => startRoot(root, job.key));
  const code = approvalCode(job, roots);
  const differences = await differencesOf(job, roots, evidence);
  // Without a key, the digests of secrets are empty and prove nothing.
  if (differences.length === 0 && code !== undefined) return { kind: "accepted", started: started ?? start() };
  if (code !== undefined && approvals.includes(code)) return { kind: "accepted", started: start() };
  const { approver, unproven } = code ? await findApprover(job, reviews, code) : { approver: undefined, unproven: [] };
  if (approver !== undefined) return { kind: "accepted", started: start(), approver };
  const needsReaction = (await job.forge.account()) === "gitea-actions";
  return { kind: "refused", differences, reviews, code, unproven, needsReaction };
}

async function differencesOf(
  job: CiJob,
  roots: readonly RootChanges[],
  { branch, backlog, reviews, started }: Evidence,
): Promise<readonly Difference[]> {
  const { key } = job;
  const reviewed = reviews.map(({ record }) => ({
    roots: record?.reviewed ?? [],
    hasStarted: started !== undefined || record?.apply !== undefined,
  }));
  const differences = compareChanges(roots, reviewed, key);
  if (started !== undefined) {
    const differing = new Set(differences.map(({ root }) => root));
    const accepted = new Map(started.map((root) => [root.name, root]));
    return roots
      .filter(({ name }) => differing.has(name))
      .flatMap((root) => {
        const own = accepted.get(root.name);
        return own ? beyondRemainder(root, own, key) : differences.filter((each) => each.root === root.name);
      });
  }
  if (backlog.since === undefined || !differences.some(({ digest }) => digest !== undefined)) return differences;
  // A plan that was made while an earlier pull request waited for its apply has shown the changes of that one too.
  const done = await recentlyApplied(job, branch, backlog.since);
  return differences.filter(({ digest }) => digest === undefined || !done.has(digest));
}
