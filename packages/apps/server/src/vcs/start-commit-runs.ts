import { isSettingsFile } from "@landform/ci";
import type { Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { compareWorkspaces } from "../runs/behind/compare.js";
import { startCommitRun } from "../runs/commit-run.js";
import { triggersOf } from "../runs/file-triggers.js";
import { findMembers } from "../runs/group/find-members.js";
import { hasApplyRun } from "../store/commit-runs.js";
import { type PullKey, plansOfMerge, pullMergedAs, updatePullPlan } from "../store/pull-requests.js";
import { hintRepository } from "../store/repositories.js";
import { listLinks, recordDue, recordSeen, recordSeenByAll } from "../store/repository-links.js";
import { type GroupMember, groupOfPull, listMembers, unstartedMembers } from "../store/run-groups.js";
import { lockWorkspaces, markRestored, type Workspace, workspaceForUpdate } from "../store/workspaces.js";
import type { Check, Follower } from "./check.js";
import { plansPullRequests, startCommitGroup } from "./commit-groups.js";
import { type CommitSource, saveCommit } from "./commit-runs.js";
import { ignoreNotFound } from "./open-forge.js";
import { refuseIfIncomplete, type Snapshot, takeSnapshot } from "./snapshot.js";
import { markPlansOutdated, unshownFiles } from "./unshown-files.js";

/** A commit that is new to one workspace. */
export interface NewCommit extends Follower {
  /** The commit that the workspace has seen last. */
  readonly from: string;
  readonly snapshot: Snapshot;
  /** The files changed since the commit `from`. Undefined if the forge cannot list them. */
  readonly files: readonly string[] | undefined;
}

interface CommitOnBranch {
  readonly commit: string;
  readonly branch: string;
  /** The IDs of this commit and of the later commits on the branch. */
  readonly remaining: readonly string[];
}

interface Decision extends NewCommit {
  readonly hasOwnChanges: boolean;
  /** The merged pull request that has a plan for the workspace. */
  readonly pull: PullKey | undefined;
  /** Files that the workspace reads have changed without a plan in a pull request's comment. */
  readonly isUnshown: boolean;
  readonly reviewFiles: readonly string[];
}

/** Start the runs that a commit needs in the workspaces of its branch, all or none. Dependent workspaces form a group. */
export async function startRunsOfCommit(
  check: Check,
  place: CommitOnBranch,
  newCommits: readonly NewCommit[],
): Promise<void> {
  const decisions = await decideRunsForCommit(check, place, newCommits);
  const mergedPull = await pullMergedAs(check.database, check.repository.id, place.branch, place.commit);
  const commitSource = { ...check.commitSourceOf(place.branch), mergedPull };
  await check.write(async (transaction) => {
    const links = new Map((await listLinks(transaction, check.repository.id)).map((link) => [link.workspaceId, link]));
    const current = decisions.filter(({ link, from }) => {
      const now = links.get(link.workspaceId);
      return now?.seenCommit === from && now.branch === link.branch && now.tagsRegex === "";
    });
    const alone = await startGroupIfNeeded(transaction, check, { ...place, commitSource }, current);
    for (const { workspace, pull, isUnshown, reviewFiles } of current) {
      if (isUnshown) await markPlansOutdated(transaction, workspace.id, place.remaining);
      if (pull && reviewFiles.length > 0) await updatePullPlan(transaction, pull, workspace.id, { reviewFiles });
    }
    await recordSeenByAll(
      transaction,
      current.map(({ workspace }) => workspace.id),
      place.commit,
    );
    for (const { workspace: known, snapshot } of alone) {
      const workspace = await workspaceForUpdate(transaction, known.id);
      const problem = await startRun(transaction, workspace, refuseIfIncomplete(workspace, snapshot), commitSource);
      if (problem !== null) await recordSeen(transaction, workspace.id, { problem });
    }
    await compareWorkspaces(
      transaction,
      alone.map(({ workspace }) => workspace.id),
    );
    // Only the head's status names the workspaces that are behind, so the previous head needs a new status too.
    const previous = current.filter(({ workspace }) => workspace.behind !== null).map(({ from }) => from);
    for (const commit of new Set([...previous, place.commit]))
      await hintRepository(transaction, check.repository.id, commit);
  });
}

async function decideRunsForCommit(
  check: Check,
  { commit }: CommitOnBranch,
  newCommits: readonly NewCommit[],
): Promise<readonly Decision[]> {
  const plans = await plansOfMerge(check.database, check.repository.id, commit);
  const pulls = new Map(plans.map(({ workspaceId, ...pull }) => [workspaceId, pull]));
  const earlierSnapshots = new Map<string, Snapshot | undefined>();
  /** As in `landform ci`, use the `review` blocks from before the merge, unless the merge changes only `landform.hcl` files. */
  const rulesOf = async ({ workspace, from, files, snapshot }: NewCommit): Promise<readonly string[]> => {
    const needsEarlier = files === undefined || (files.some(isSettingsFile) && !files.every(isSettingsFile));
    if (needsEarlier && !earlierSnapshots.has(from))
      earlierSnapshots.set(from, await takeSnapshot(check.forge, from).catch(ignoreNotFound));
    const source = needsEarlier ? earlierSnapshots.get(from) : snapshot;
    return source?.kind === "files" ? source.index.reviewFilesOf(triggersOf(workspace).directory) : [];
  };
  const decisions: Decision[] = [];
  for (const newCommit of newCommits) {
    const { workspace, from, files, snapshot } = newCommit;
    const pull = pulls.get(workspace.id);
    const hasOwnChanges = await check.affects(workspace, files, snapshot);
    const unshown = pull || hasOwnChanges ? await unshownFiles(check, workspace.id, { from, commit }, files) : [];
    const isUnshown = unshown?.length !== 0 && (await check.affects(workspace, unshown, snapshot));
    decisions.push({ ...newCommit, pull, hasOwnChanges, isUnshown, reviewFiles: pull ? await rulesOf(newCommit) : [] });
  }
  return decisions;
}

/** Start the commit's group if it needs one, and resolve to the workspaces whose runs are not part of it. */
async function startGroupIfNeeded(
  transaction: Transaction,
  check: Check,
  { commit, commitSource }: CommitOnBranch & { readonly commitSource: CommitSource },
  decisions: readonly Decision[],
): Promise<readonly Decision[]> {
  const byId = new Map(decisions.map((decision) => [decision.workspace.id, decision]));
  const affected = decisions.filter(({ pull, hasOwnChanges }) => pull !== undefined || hasOwnChanges);
  const takesRuns = async (workspace: Workspace): Promise<boolean> =>
    workspace.executionMode !== "local" && !(await awaitsFirstRun(transaction, workspace));
  const required: Workspace[] = [];
  for (const { workspace } of affected) if (await takesRuns(workspace)) required.push(workspace);
  const found = await findMembers(transaction, {
    required,
    mayJoin: (dependent) => byId.has(dependent.id) && plansPullRequests(dependent) && takesRuns(dependent),
    earlier: await membersOfPull(transaction, affected.find(({ pull }) => pull)?.pull),
  });
  const ids = found.map(({ workspaceId }) => workspaceId);
  await lockWorkspaces(transaction, [...ids, ...affected.map(({ workspace }) => workspace.id)]);
  const due = required.filter(({ id }) => byId.get(id)?.hasOwnChanges).map(({ id }) => id);
  await recordDue(transaction, due, commit);
  await markRestored(
    transaction,
    ids.filter((id) => byId.get(id)?.link.isRestored),
  );
  // Even a single run must not get ahead of an earlier commit that still waits in a group.
  if (found.length <= 1 && (await unstartedMembers(transaction, ids)).length === 0) return affected;
  const members = found.flatMap((member) => {
    const decision = byId.get(member.workspaceId);
    return decision ? { ...member, snapshot: decision.snapshot, hasOwnChanges: decision.hasOwnChanges } : [];
  });
  await startCommitGroup(transaction, check, commitSource, members);
  return affected.filter(({ workspace }) => !required.includes(workspace));
}

async function membersOfPull(transaction: Transaction, pull: PullKey | undefined): Promise<readonly GroupMember[]> {
  const group = pull && (await groupOfPull(transaction, pull.repositoryId, pull.number));
  return group ? listMembers(transaction, group.id) : [];
}

export async function awaitsFirstRun(transaction: Transaction, workspace: Workspace): Promise<boolean> {
  return triggersOf(workspace)["queue-all-runs"] === false && !(await hasApplyRun(transaction, workspace.id));
}

/** Start the run of a commit or a tag. Resolves to null, or to the reason why the workspace allows no run. */
export async function startRun(
  transaction: Transaction,
  workspace: Workspace,
  snapshot: Snapshot,
  commitSource: CommitSource,
): Promise<string | null> {
  if (await awaitsFirstRun(transaction, workspace))
    return `${workspace.name} has queue-all-runs turned off, so its first run must be started by hand.`;
  const configuration = await saveCommit(transaction, workspace, snapshot, commitSource);
  try {
    await startCommitRun(transaction, workspace, configuration, snapshot);
    return null;
  } catch (error) {
    if (error instanceof RequestError) return error.message;
    throw error;
  }
}
