import { beginRestoreHold } from "../database/restore-hold.js";
import { runsOfCommit, startedByCommit, unfinishedCommits } from "../store/commit-runs.js";
import { hintRepository, needsRestoreCheck, recordRestoreCheck } from "../store/repositories.js";
import type { Check } from "./check.js";
import { firstParentHistory } from "./follow-branch.js";
import { newTagOf } from "./follow-tags.js";
import { ignoreNotFound } from "./open-forge.js";
import { tagContextOf } from "./report-tags.js";

// A database that is restored from a snapshot of its disk keeps its identity, and looks as if it had only restarted. The forge
// still has the statuses that the server has set since the snapshot, so it shows which runs the database has forgotten.

/**
 * Compare the forge's statuses with the database, once after each start of PostgreSQL. If that finds a restore, this withdraws
 * all approvals, asks for another check of the repository, and resolves to true.
 */
export async function noticeForgottenRuns(check: Check): Promise<boolean> {
  const { database, repository } = check;
  if (!(await needsRestoreCheck(database, repository.id))) return false;
  const isKnown = [...check.followers, ...check.tagFollowers].some(({ link }) => link.isRestored);
  const isRestored =
    !isKnown &&
    ((await hasForgottenResult(check)) || (await hasForgottenTag(check)) || (await hasForgottenCommit(check)));
  await check.write(async (transaction) => {
    await recordRestoreCheck(transaction, repository.id);
    if (!isRestored) return;
    const cause = `The database seems to be restored: ${repository.identifier} has the statuses of runs that it lacks.`;
    await beginRestoreHold(transaction, cause);
    await hintRepository(transaction, repository.id);
  });
  return isRestored;
}

/** Whether the forge shows a commit as applied although one of its runs is unfinished in the database. */
async function hasForgottenResult(check: Check): Promise<boolean> {
  const tagWorkspaces = new Map(check.tagFollowers.map(({ workspace }) => [workspace.id, workspace]));
  for (const { workspaceId, commit } of await unfinishedCommits(check.database, check.repository.id)) {
    const tagWorkspace = tagWorkspaces.get(workspaceId);
    const contexts = tagWorkspace ? [tagContextOf(check, tagWorkspace)] : branchContextsOf(check);
    const statuses = (await check.forge.statuses(commit).catch(ignoreNotFound)) ?? [];
    const newest = contexts.flatMap((context) => statuses.find((status) => status.context === context) ?? []);
    const isShownAsApplied = newest.length > 0 && newest.every(({ state }) => state === "success");
    // Count only runs that the commit started. The status ignores a run that was started by connecting the workspace.
    if (isShownAsApplied && (await startedByCommit(check.database, [workspaceId], commit)).length > 0) return true;
  }
  return false;
}

/** Whether a tag that the database has not seen already has a workspace's status on the forge. */
async function hasForgottenTag(check: Check): Promise<boolean> {
  for (const { workspace, link } of check.tagFollowers) {
    const tag = await newTagOf(check, link);
    if (tag && (await hasStatusWithoutRun(check, tag.commit, [tagContextOf(check, workspace)], [workspace.id])))
      return true;
  }
  return false;
}

/** Whether a commit that the database has not seen already has this server's status on the forge. */
async function hasForgottenCommit(check: Check): Promise<boolean> {
  // A commit may have got its status on another branch, so the runs of all branches count.
  const workspaceIds = check.followers.map(({ workspace }) => workspace.id);
  for (const branch of check.branches) {
    const seen = new Set(check.followersOf(branch).map(({ link }) => link.seenCommit));
    for (const commit of await commitsAfter(check, branch, seen))
      if (await hasStatusWithoutRun(check, commit, branchContextsOf(check), workspaceIds)) return true;
  }
  return false;
}

/** The commits of a branch that are newer than all of `seen`. A branch that has been deleted has none. */
async function commitsAfter(check: Check, branch: string, seen: ReadonlySet<string>): Promise<readonly string[]> {
  const head = await check.headOf(branch).catch(ignoreNotFound);
  if (head === undefined) return [];
  const history = await firstParentHistory(check.forge, head, new Set(seen));
  return history.slice(history.findLastIndex((commit) => seen.has(commit)) + 1);
}

async function hasStatusWithoutRun(
  check: Check,
  commit: string,
  contexts: readonly string[],
  workspaceIds: readonly string[],
): Promise<boolean> {
  const statuses = await check.forge.statuses(commit);
  if (!statuses.some(({ context }) => contexts.includes(context))) return false;
  return (await runsOfCommit(check.database, workspaceIds, commit)).length === 0;
}

function branchContextsOf({ context }: Check): readonly string[] {
  return [`${context}/apply`, `${context}/push`];
}
