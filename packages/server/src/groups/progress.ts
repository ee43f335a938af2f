import type { GroupKind } from "../database/schema.js";
import type { GroupMember } from "../store/run-groups.js";
import type { Run } from "../store/runs.js";

// Where each member of a group stands, as a function of the stored rows. The workflow, the jobs and the pages all ask here.

/** A member with its runs. */
export interface MemberRuns {
  readonly member: GroupMember;
  readonly name: string;
  readonly run: Run | undefined;
  readonly preview: Run | undefined;
}

export interface Progress extends MemberRuns {
  /** The members that it reads. */
  readonly above: readonly Progress[];
  /** Its run, or in a group that only plans its preview, exists and is not paused. */
  readonly hasBegun: boolean;
  /** It has succeeded, or needs no plan. */
  readonly isDone: boolean;
  readonly hasFailed: boolean;
  /** The name of a member that it reads, and that has failed or comes after one that has. */
  readonly blocker: string | undefined;
  /** All members above it, at any distance, are done. */
  readonly isClear: boolean;
  /** The plans above it, at any distance, that wait for a person. */
  readonly basis: readonly string[];
  /** The preview exists, and no plan above has come to wait for a person since it started. */
  readonly hasCurrentPreview: boolean;
  /** It is known what becomes of all outputs above it. */
  readonly canPreview: boolean;
  /** Its own files change, or outputs that it reads. */
  readonly needsPlan: boolean;
  /** The run or preview whose plan says what becomes of it. */
  readonly planned: Run | undefined;
}

/** Each member comes after those that it reads. */
export function progressOf(kind: GroupKind, members: readonly MemberRuns[]): readonly Progress[] {
  const byId = new Map(members.map((each) => [each.member.workspaceId, each]));
  const known = new Map<string, Progress>();
  const visit = (own: MemberRuns): Progress => {
    const { workspaceId, waitsFor } = own.member;
    // A workspace that has been deleted is no longer a member.
    const progress =
      known.get(workspaceId) ?? derive(kind, own, waitsFor.flatMap((id) => byId.get(id) ?? []).map(visit));
    known.set(workspaceId, progress);
    return progress;
  };
  for (const each of members) visit(each);
  return [...known.values()];
}

function derive(kind: GroupKind, own: MemberRuns, above: readonly Progress[]): Progress {
  const { member, run, preview } = own;
  const main = kind === "plan" ? preview : run;
  const basis = [...new Set(above.flatMap((each) => [...each.basis, ...waitingPlans(each)]))];
  const hasCurrentPreview = preview !== undefined && basis.every((plan) => member.previewBasis.includes(plan));
  const isDone = member.outcome === "unchanged" || hasSucceeded(main);
  const finishedPreview = hasCurrentPreview && hasSucceeded(preview) ? preview : undefined;
  return {
    ...own,
    above,
    hasBegun: main !== undefined && !isPaused(member, main),
    isDone,
    hasFailed: !isDone && (member.outcome !== null || Boolean(main?.endedAt)),
    blocker: above.find((each) => each.hasFailed || each.blocker !== undefined)?.name,
    isClear: above.every((each) => each.isDone && each.isClear),
    basis,
    hasCurrentPreview,
    canPreview: above.every(isForeseen),
    needsPlan: member.isRequired || above.some(changesOutputs),
    planned: run === undefined || isPaused(member, run) ? finishedPreview : run.summary === null ? undefined : run,
  };
}

/** It is known what becomes of the outputs of this member and of all above it. */
function isForeseen({ canPreview, planned, needsPlan, hasFailed, hasBegun, isDone }: Progress): boolean {
  return canPreview && !hasFailed && (planned !== undefined || isDone || !(needsPlan || hasBegun));
}

export function changesOutputs({ planned, member }: Progress): boolean {
  return member.outcome === null && planned !== undefined && planned.changedOutputs.length > 0;
}

export function isPaused({ pausedRunId }: GroupMember, { id, status }: Run): boolean {
  return pausedRunId === id && status === "pending";
}

function hasSucceeded(run: Run | undefined): boolean {
  return run?.status === "applied" || run?.status === "planned_and_finished";
}

/** A later job of the same run has another plan. */
function waitingPlans({ run }: MemberRuns): readonly string[] {
  return run?.status === "planned" ? [`${run.id} ${run.attempt}`] : [];
}

/** A run waits for a person, and nothing else can happen before that. So every plan that an approval covers is there. */
export function awaitsApproval(members: readonly Progress[]): boolean {
  return members.some(({ run }) => run?.status === "planned") && members.every(isAtRest);
}

function isAtRest(progress: Progress): boolean {
  const { isDone, hasFailed, hasBegun, run, preview, basis, canPreview, needsPlan, hasCurrentPreview } = progress;
  if (isDone || hasFailed) return true;
  if (hasBegun) return run?.status === "planned";
  const lacksPreview = canPreview && needsPlan && !(hasCurrentPreview && preview?.endedAt);
  return basis.length > 0 && !lacksPreview;
}

/** The members above this one, at any distance. */
export function allAbove(progress: Progress): readonly Progress[] {
  const reached = new Set(progress.above);
  for (const each of reached) for (const next of each.above) reached.add(next);
  return [...reached];
}
