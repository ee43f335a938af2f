// The input of `verifyCandidateEdits`: a command's candidate edits, and the callbacks that plan and judge them.

import type { Draft } from "../files/draft.js";
import type { ProvedDraft } from "../files/write-draft.js";
import { bisectCandidates } from "./keep-proved.js";
import type { OtherEnvironments, OwnRun } from "./other-environments.js";
import { markAsProved } from "./proved-draft.js";
import type { Reached } from "./reached.js";

export interface Proof<Candidate, Run extends OwnRun, Plan, Reason extends Objection<Candidate>> {
  /** The environments that the command plans, and the means to find all others. */
  readonly environments: OtherEnvironments<Run>;
  /** The files before any candidate is applied. */
  readonly base: Draft;
  /** The edits to try, most preferred first. One candidate may edit several files. */
  readonly candidates: readonly Candidate[];
  /** Apply candidates to `base`. Returns undefined if they cannot be applied together. */
  readonly draftWith: (candidates: readonly Candidate[]) => Draft | undefined;
  /** The environments that a candidate was made for. Other runs that use its files are planned too. */
  readonly runsOf: (candidate: Candidate) => readonly Run[];
  /** Plan one environment with the files of `draft`, which contains `candidates`. An exception aborts `verifyCandidateEdits`. */
  readonly plan: (run: Run, draft: Draft, candidates: readonly Candidate[]) => Promise<Plan>;
  /** Judge the plans of a batch. Returns undefined to accept the batch, or the reason to reject it. */
  readonly judge: (trial: Trial<Candidate, Run, Plan>) => Reason | undefined | Promise<Reason | undefined>;
  /** Whether a candidate may change environments that the command does not plan. By default none may. */
  readonly mayChangeOthers?: (candidate: Candidate) => boolean;
}

export interface Trial<Candidate, Run, Plan> {
  /** The candidates being tested. */
  readonly batch: readonly Candidate[];
  /** The candidates accepted so far. */
  readonly kept: readonly Candidate[];
  /** The files with both `kept` and `batch` applied. */
  readonly draft: Draft;
  /** Each affected environment's plan with `draft`. */
  readonly plans: ReadonlyMap<Run, Plan>;
  /** The plans with only `kept` applied. Environments that no kept candidate affects are absent. */
  readonly keptPlans: ReadonlyMap<Run, Plan>;
}

/** The reason for rejecting a batch. Each command extends it with the details for its report. */
export interface Objection<Candidate> {
  /** The candidates that probably caused the rejection. Trying them alone takes fewer plans than halving the batch. */
  readonly suspects?: readonly Candidate[];
  /** The candidates that certainly caused the rejection. They are dropped without another plan. */
  readonly culprits?: readonly Candidate[];
}

export type Rejection<Candidate, Reason> =
  /** "unwritable": the candidate cannot be applied at all. "overlap": it conflicts with an accepted candidate. */
  | { readonly kind: "unwritable" | "overlap"; readonly candidate: Candidate }
  | {
      readonly kind: "tried";
      readonly candidate: Candidate;
      /** The unplanned environments that the candidate would change. */
      readonly otherEnvironments: readonly Reached[];
      /** Why the plans were rejected. Undefined if the only reason is that the edit changes `otherEnvironments`. */
      readonly objection: Reason | undefined;
    };

export interface Proved<Candidate, Run, Plan, Reason> {
  /** The files with the kept candidates, for `writeDraft`. */
  readonly draft: ProvedDraft;
  readonly kept: readonly Candidate[];
  /** The plans with `draft`, for the environments that it affects. */
  readonly plans: ReadonlyMap<Run, Plan>;
  readonly rejected: readonly Rejection<Candidate, Reason>[];
  /** Lists the unplanned environments that `draft` changes, which only `mayChangeOthers` can have allowed. */
  readonly otherEnvironments: (options?: { readonly withReaders: boolean }) => Promise<readonly Reached[]>;
}

/**
 * Find the candidate edits that are safe together. The command's environments are planned with their states. Every
 * other environment that uses an edited file is evaluated without a state, and must not change. Candidates are tried in
 * batches, and a failing batch is split until each rejection has a single cause.
 */
export async function verifyCandidateEdits<Candidate, Run extends OwnRun, Plan, Reason extends Objection<Candidate>>(
  proof: Proof<Candidate, Run, Plan, Reason>,
): Promise<Proved<Candidate, Run, Plan, Reason>> {
  const { base, environments } = proof;
  let best: Pick<Trial<Candidate, Run, Plan>, "draft" | "plans"> = { draft: base, plans: new Map() };
  const rejected: Rejection<Candidate, Reason>[] = [];
  const { kept } = await bisectCandidates(proof.candidates, async (batch, earlier) => {
    const all = [...earlier, ...batch];
    const candidate = batch.length === 1 ? batch[0] : undefined;
    const draft = proof.draftWith(all);
    if (draft === undefined) {
      if (candidate !== undefined) rejected.push({ kind: earlier.length === 0 ? "unwritable" : "overlap", candidate });
      return false;
    }
    // One changed environment is enough to split a batch. For a single candidate, list them all for the report.
    const otherEnvironments = await environmentsChangedWithoutPermission(
      proof,
      all,
      draft,
      candidate === undefined ? 1 : Infinity,
    );
    if (otherEnvironments.length > 0 && candidate === undefined)
      return { suspects: batch.filter((each) => !proof.mayChangeOthers?.(each)) };
    const plans = await planAffectedRuns(proof, all, draft);
    const objection = await proof.judge({ batch, kept: earlier, draft, plans, keptPlans: best.plans });
    if (objection === undefined && otherEnvironments.length === 0) {
      best = { draft, plans };
      return true;
    }
    const culprits = candidate === undefined ? batch.filter((each) => objection?.culprits?.includes(each)) : batch;
    for (const each of culprits) rejected.push({ kind: "tried", candidate: each, otherEnvironments, objection });
    return culprits.length > 0 ? { culprits } : { suspects: objection?.suspects ?? [] };
  });
  const otherEnvironments = (options = {}) =>
    environments.environmentsChangedBetween(base, best.draft, runsOfCandidates(proof, kept), options);
  return { ...best, draft: markAsProved(best.draft), kept, rejected, otherEnvironments };
}

type AnyJudge<Candidate, Run extends OwnRun, Plan> = Omit<Proof<Candidate, Run, Plan, Objection<Candidate>>, "judge">;

/**
 * The environments outside this command that the candidate edits would change without permission from
 * `mayChangeOthers`.
 */
function environmentsChangedWithoutPermission<Candidate, Run extends OwnRun, Plan>(
  proof: AnyJudge<Candidate, Run, Plan>,
  candidates: readonly Candidate[],
  draft: Draft,
  most: number,
): Promise<readonly Reached[]> {
  const allowed = candidates.filter((candidate) => proof.mayChangeOthers?.(candidate));
  const withAllowed = allowed.length > 0 ? proof.draftWith(allowed) : undefined;
  return proof.environments.environmentsChangedBetween(
    withAllowed ?? proof.base,
    draft,
    runsOfCandidates(proof, candidates),
    { most },
  );
}

async function planAffectedRuns<Candidate, Run extends OwnRun, Plan>(
  proof: AnyJudge<Candidate, Run, Plan>,
  candidates: readonly Candidate[],
  draft: Draft,
): Promise<ReadonlyMap<Run, Plan>> {
  const runs = await proof.environments.runsUsingFiles(
    draft.filesChangedSince(proof.base),
    runsOfCandidates(proof, candidates),
  );
  const plans = new Map<Run, Plan>();
  for (const run of runs) plans.set(run, await proof.plan(run, draft, candidates));
  return plans;
}

function runsOfCandidates<Candidate, Run>(
  { runsOf }: { readonly runsOf: (candidate: Candidate) => readonly Run[] },
  candidates: readonly Candidate[],
): readonly Run[] {
  return [...new Set(candidates.flatMap((candidate) => runsOf(candidate)))];
}
