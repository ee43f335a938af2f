import { matchNames, type RootSet, type RootsRun } from "@landform/multi-root";
import { type Affected, findAffectedRoots } from "../roots/find-affected.js";
import { currentAndFormerNames } from "../roots/root-names.js";
import { type ApplyJob, jobStatusName, type RootProgress, readLastAppliedCommits } from "./apply-statuses.js";
import type { BranchHistory } from "./branch-history.js";

/** The roots that an apply job still has to apply, and the commits at which they were last applied. */
export interface Backlog {
  /** The job's roots that may have unapplied changes. */
  readonly affected: Affected;
  readonly progress: ReadonlyMap<string, RootProgress>;
  /** The newest commit at which a root of the job was applied. */
  readonly since: string | undefined;
  /** The commit that the branch was reset to, if a force push removed an applied commit. */
  readonly resetTo: string | undefined;
  /** Whether all roots are already applied at the checkout. The other members then describe that earlier apply. */
  readonly isApplied: boolean;
  /** Returns the number of commits since a root was last applied. */
  readonly unappliedCommitCount: (name: string) => number;
  /** Returns a root's current name, followed by its former names. */
  readonly namesOf: (name: string) => readonly string[];
  /** Whether a root that another job applies has unapplied changes. */
  readonly isBehind: (name: string) => Promise<boolean>;
}

/**
 * Find the roots that are blocked or have changed since their last apply. With `beforeApply`, ignore any apply of the
 * checked-out commit. Returns undefined after errors.
 */
export async function findUnappliedRoots(
  job: ApplyJob,
  history: BranchHistory,
  set: RootSet,
  run: RootsRun,
  { beforeApply = false } = {},
): Promise<Backlog | undefined> {
  const names = await matchNames(set, { roots: job.roots }, run);
  if (names === undefined) return undefined;
  const latest = await readLastAppliedCommits(job, history, set, names);
  const isApplied = names.length > 0 && [...latest.roots.values()].every(({ since }) => since === 0);
  const { roots: progress, resetTo } =
    isApplied || beforeApply ? await readLastAppliedCommits(job, history, set, names, 1) : latest;
  const open = [...progress].filter(([, { since }]) => since !== 0);
  const newest = Math.min(...open.map(([, { since = Infinity }]) => since));
  const since = newest === Infinity ? undefined : history.idAt(newest);
  if (resetTo)
    job.say(
      "A commit that was applied is no longer on the branch, as after a force push, which can affect every root.",
    );
  else if (since === undefined) job.say("No recent commit has been applied, so every root is planned.");
  const found = await findAffectedRoots(job, set, since, [], run);
  if (found === undefined) return undefined;

  const changed = new Map([[newest, found.names]]);
  const hasChanged = async (name: string, { since, attempts }: RootProgress): Promise<boolean> => {
    for (const index of [since ?? [], attempts].flat().filter((each) => each > 0)) {
      const find = () => findAffectedRoots({ ...job, say() {} }, set, history.idAt(index), [], { ...run, report() {} });
      changed.set(index, changed.get(index) ?? (await find())?.names ?? [...set.roots.keys()]);
      if (changed.get(index)?.includes(name)) return true;
    }
    return false;
  };
  const horizon = open.some(([, each]) => each.since === undefined) ? await commitsSincePipelineStart(job, history) : 0;
  const unappliedCommitCount = (name: string): number => progress.get(name)?.since ?? horizon;
  const behind: string[] = [];
  for (const [name, each] of open) {
    // Whether a merged pull request's plan had changes for this root. That can happen without a changed file, as with a
    // built archive.
    const isShown = async () =>
      (await history.reviewsWithin(unappliedCommitCount(name))).some(({ record }) =>
        record?.reviewed?.some((root) => root.name === name),
      );
    if (each.since === undefined || each.isWaiting || (await hasChanged(name, each)) || (await isShown()))
      behind.push(name);
  }
  const isBehind = async (name: string): Promise<boolean> => {
    const other = (await readLastAppliedCommits(job, history, set, [name])).roots.get(name);
    return other !== undefined && (other.isWaiting || hasChanged(name, other));
  };
  return {
    affected: { ...found, names: behind },
    progress,
    since,
    resetTo,
    isApplied,
    unappliedCommitCount,
    namesOf: (name) => currentAndFormerNames(set, name),
    isBehind,
  };
}

/** The number of commits since the pipeline was introduced, found from their plan comments and apply statuses. */
async function commitsSincePipelineStart(job: ApplyJob, history: BranchHistory): Promise<number> {
  let count = await history.countCommitsOfMerge(0);
  while (count < history.commits.length) {
    const hasStatus = (await history.statusesAt(count)).some(({ context }) => context === jobStatusName(job));
    if (!hasStatus && !(await history.reviewsAt(count)).some(({ comment }) => comment)) break;
    count += await history.countCommitsOfMerge(count);
  }
  return count;
}
