import { setTimeout as sleep } from "node:timers/promises";
import { type Forge, ForgeError, type PullRequest } from "@landform/forge";
import { currentCommits } from "../store/configurations.js";
import { unsettledPulls } from "../store/pull-requests.js";
import type { Check } from "./check.js";
import { type NewCommit, startRunsOfCommit } from "./start-commit-runs.js";
import { trackPull } from "./track-pulls.js";

/** The most commits to search for merges. Older merges are covered by the first run after them. */
const mostCommits = 100;
const mergeDelayMs = 2000;

/**
 * Start the runs for what is new on a branch. Each merge gets its own, in order, so that the outcome does not depend on
 * how many of them one check finds.
 */
export async function followBranch(check: Check, branch: string): Promise<void> {
  const { database, forge, repository } = check;
  const head = await check.headOf(branch);
  const outdated = check.followersOf(branch).filter(({ link }) => link.seenCommit !== head);
  if (outdated.length === 0) return;
  const seen = new Map(outdated.map((follower) => [follower, follower.link.seenCommit]));
  const history = await firstParentHistory(forge, head, new Set(seen.values()));
  // A pull request may have been opened and merged between two checks.
  for (const pull of await pullsMergedAs(check, head, branch)) await trackPull(check, pull);
  const merges = (await unsettledPulls(database, repository.id)).map(({ mergeCommit }) => mergeCommit);
  for (const commit of history.filter((each) => each === head || merges.includes(each))) {
    const position = history.indexOf(commit);
    const currents = await currentCommits(
      database,
      outdated.map(({ workspace }) => workspace.id),
    );
    const newCommits: NewCommit[] = [];
    for (const [follower, from] of seen) {
      // A run that was started by hand may already have a newer commit.
      if (position <= history.indexOf(from) || position < history.indexOf(currents.get(follower.workspace.id) ?? ""))
        continue;
      const files = await changedFilesBetween(check, from, commit, history.includes(from));
      const snapshot = await check.filesFor(follower.link, await check.snapshotOf(commit));
      newCommits.push({ ...follower, from, snapshot, files });
      seen.set(follower, commit);
    }
    if (newCommits.length > 0)
      await startRunsOfCommit(check, { commit, branch, remaining: history.slice(position) }, newCommits);
  }
}

/**
 * The pull requests merged as a commit. A forge moves the branch just before it marks them as merged, and in that
 * moment a merge would look like a direct push.
 */
async function pullsMergedAs(
  { database, forge, repository }: Check,
  head: string,
  branch: string,
): Promise<readonly PullRequest[]> {
  const merged = await forge.mergedPullRequests(head);
  const pulls = merged.length > 0 ? [] : await unsettledPulls(database, repository.id);
  if (!pulls.some(({ mergeCommit, baseBranch }) => mergeCommit === null && baseBranch === branch)) return merged;
  await sleep(mergeDelayMs);
  return forge.mergedPullRequests(head);
}

/** The first-parent history of `head`, oldest first. It goes back until it has all of `wanted`, or 100 commits. */
export async function firstParentHistory(forge: Forge, head: string, wanted: Set<string>): Promise<readonly string[]> {
  const history: string[] = [];
  for (let commit: string | undefined = head; commit !== undefined; [commit] = (await forge.commit(commit)).parents) {
    history.unshift(commit);
    wanted.delete(commit);
    if (wanted.size === 0 || history.length >= mostCommits) break;
  }
  return history;
}

/** The files changed between two commits. After a force push, those of the dropped commits count too. */
async function changedFilesBetween(
  check: Check,
  from: string,
  to: string,
  isAncestor: boolean,
): Promise<string[] | undefined> {
  try {
    const added = await check.changesBetween(from, to);
    const dropped = isAncestor ? [] : await check.changesBetween(to, from);
    return added && dropped && [...added, ...dropped];
  } catch (error) {
    if (error instanceof ForgeError && (!isAncestor || error.reason === "not-found")) return undefined;
    throw error;
  }
}
