import type { RootsPlan } from "@landform/stacks";
import { approvalCode, findApprover, type Refusal } from "./approval.js";
import { type Backlog, standingChanges } from "./branch-history.js";
import type { CiJob } from "./ci-job.js";
import { compareChanges, type Difference, type ReviewedRoot } from "./compare-changes.js";
import type { StartedRoot } from "./record.js";
import type { PullReview } from "./recorded-comment.js";
import { beyondRemainder, dropsChange, startRoot } from "./remainder.js";
import type { RootChanges } from "./root-changes.js";

/** What the plans of one job are judged by. */
export interface Evidence {
  readonly branch: string;
  readonly backlog: Backlog;
  readonly reviews: readonly PullReview[];
  /** Set once an apply of this commit has started, in this job or an earlier one. */
  readonly started: readonly StartedRoot[] | undefined;
  readonly round: number;
  /** The codes that were given on the command line. */
  readonly approvals: readonly string[];
}

export type Judgement =
  /** `started` is what the plans that follow are checked against. */
  | { readonly kind: "accepted" | "approved"; readonly started: readonly StartedRoot[]; readonly approver?: string }
  | ({ readonly kind: "refused" } & Refusal);

/** Decide whether `roots`, the changes of one round's plan, may be applied. */
export async function judge(
  job: CiJob,
  plan: RootsPlan,
  roots: readonly RootChanges[],
  evidence: Evidence,
): Promise<Judgement> {
  const { reviews, started, approvals } = evidence;
  const start = (): readonly StartedRoot[] => roots.map((root) => startRoot(root, job.key));
  const code = approvalCode(job, roots);
  const differences = [...(await differencesOf(job, roots, evidence)), ...droppedChanges(job, plan, evidence)];
  // Without a key, the digests of secrets are empty and prove nothing.
  if (differences.length === 0 && code !== undefined) return { kind: "accepted", started: started ?? start() };
  if (code !== undefined && approvals.includes(code)) return { kind: "approved", started: start() };
  const { approver, unproven } = code ? await findApprover(job, reviews, code) : { approver: undefined, unproven: [] };
  if (approver !== undefined) return { kind: "approved", started: start(), approver };
  const needsReaction = (await job.forge.account()) === "gitea-actions";
  return { kind: "refused", differences, reviews, code, unproven, needsReaction };
}

async function differencesOf(
  job: CiJob,
  roots: readonly RootChanges[],
  { branch, backlog, reviews, started }: Evidence,
): Promise<readonly Difference[]> {
  const { key } = job;
  const differences = compareChanges(roots, reviewedRoots(reviews, backlog), key);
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
  const bases = reviews.flatMap(({ record }) => record?.base ?? []).filter((base) => !backlog.commits.includes(base));
  const done = await standingChanges(job, branch, backlog.since, bases);
  return differences.filter(({ digest }) => digest === undefined || !done.has(digest));
}

/** A rerun can have other variables, with which a change that was never made is no longer planned. */
function droppedChanges(
  { key }: CiJob,
  { roots }: RootsPlan,
  { started = [], round }: Evidence,
): readonly Difference[] {
  const accepted = new Map(round === 1 ? started.map((root) => [root.name, root]) : []);
  return roots.flatMap((root) => {
    const own = accepted.get(root.name);
    return own && dropsChange(root, own, key) ? [{ kind: "missing", root: root.name }] : [];
  });
}

/** A plan whose base had an earlier merge shows all that is left to do in its roots, so it replaces that one's review there. */
function reviewedRoots(reviews: readonly PullReview[], { commits }: Backlog): readonly ReviewedRoot[] {
  return reviews.flatMap(({ pull, record }, index) => {
    const sinceMerge = new Set(commits.slice(commits.indexOf(pull.mergeCommit ?? "")));
    const replaced = new Set(
      reviews
        .slice(index + 1)
        .filter((later) => later.problem === undefined && sinceMerge.has(later.record?.base ?? ""))
        .flatMap((later) => later.record?.states ?? [])
        .map(([name]) => name),
    );
    const { isComplete = false, finished = [] } = record?.apply ?? {};
    return (record?.reviewed ?? [])
      .filter(({ name }) => !replaced.has(name))
      .map((root) => ({ ...root, isDone: isComplete || finished.includes(root.name) }));
  });
}
