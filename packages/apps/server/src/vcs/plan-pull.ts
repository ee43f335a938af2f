import type { PullRequest } from "@landform/forge";
import type { Store, Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { cancelRun } from "../runs/change-run.js";
import { startCommitRun } from "../runs/commit-run.js";
import { triggersOf } from "../runs/file-triggers.js";
import { type FoundMember, findMembers } from "../runs/group/find-members.js";
import { findOrganization } from "../store/organizations.js";
import { listPullPlans, type Pull, type PullKey, type PullPlan, savePullPlans } from "../store/pull-requests.js";
import { listLinks } from "../store/repository-links.js";
import {
  deleteGroup,
  type GroupMember,
  groupForUpdate,
  groupOfPull,
  listMembers,
  wakeGroup,
} from "../store/run-groups.js";
import { lockWorkspaces, type Workspace } from "../store/workspaces.js";
import type { Check, Follower } from "./check.js";
import { plansPullRequests, startCommitGroup } from "./commit-groups.js";
import { saveCommit } from "./commit-runs.js";
import { changedFiles, pullSnapshot } from "./pull-files.js";
import { refuseIfIncomplete, type Snapshot } from "./snapshot.js";

interface PullWorkspace extends Follower {
  /** The pull request's files, as this workspace gets them. */
  readonly snapshot: Snapshot;
  /**
   * Whether the pull request affects the workspace. Undefined if an earlier check decided that for this commit and
   * settings.
   */
  readonly isAffected: boolean | undefined;
}

/** Whether `plan` was recorded for the pull request's head and the workspace's current settings. */
export function isCurrent(plan: PullPlan | undefined, pull: Pick<Pull, "headCommit">, workspace: Workspace): boolean {
  return plan?.commitId === pull.headCommit && plan.settings === settingsFingerprint(workspace);
}

/** Decide for each workspace whether an open pull request affects it, and start the plans. Dependent workspaces form a group. */
export async function planPull(check: Check, pull: PullRequest): Promise<void> {
  const key = { repositoryId: check.repository.id, number: pull.number };
  const plans = await plansOf(check.database, key);
  const followers = check.followersOf(pull.baseBranch);
  const isDecided = ({ workspace }: Follower): boolean => isCurrent(plans.get(workspace.id), pull, workspace);
  if (followers.every(isDecided)) return;
  const base = await check.headOf(pull.baseBranch);
  const files = await changedFiles(check, base, pull.headCommit);
  const merged = await pullSnapshot(check, pull, base, files);
  const subjects: PullWorkspace[] = [];
  for (const follower of followers) {
    const snapshot = await check.filesFor(follower.link, merged);
    const isAffected = isDecided(follower) ? undefined : await check.affects(follower.workspace, files, snapshot);
    subjects.push({ ...follower, snapshot, isAffected });
  }
  await check.write(async (transaction) => {
    const links = new Map((await listLinks(transaction, key.repositoryId)).map((link) => [link.workspaceId, link]));
    const linked = subjects.filter(({ link }) => links.get(link.workspaceId)?.branch === link.branch);
    const now = await plansOf(transaction, key);
    const isRepeated = linked.every(({ workspace }) => isCurrent(now.get(workspace.id), pull, workspace));
    if (!isRepeated) await startPlans(transaction, check, pull, linked);
  });
}

/** Plan again in the workspaces whose commit or settings have changed, and in their dependents. The others keep their plans. */
async function startPlans(
  transaction: Transaction,
  check: Check,
  pull: PullRequest,
  subjects: readonly PullWorkspace[],
): Promise<void> {
  const key = { repositoryId: check.repository.id, number: pull.number };
  const earlier = await dropGroup(transaction, key);
  const before = new Map(earlier.map((member) => [member.workspaceId, member]));
  const plans = await plansOf(transaction, key);
  const byId = new Map(subjects.map((subject) => [subject.workspace.id, subject]));
  const isRequired = ({ workspace, isAffected }: PullWorkspace): boolean =>
    isAffected ?? before.get(workspace.id)?.isRequired ?? Boolean(plans.get(workspace.id)?.runId);
  const mayJoin = (workspace: Workspace): boolean =>
    byId.has(workspace.id) && !pull.fromFork && plansPullRequests(workspace);
  const required = subjects
    .filter(isRequired)
    .map(({ workspace }) => workspace)
    .filter(mayJoin);
  const found = await findMembers(transaction, { required, mayJoin, earlier });
  const members = new Map((found.length > 1 ? found : []).map((member) => [member.workspaceId, member]));
  const outdated = outdatedPlans(subjects, members, before);
  const withRuns = [...outdated].filter((id) => plans.get(id)?.runId || byId.get(id)?.isAffected);
  await lockWorkspaces(transaction, [...members.keys(), ...withRuns]);
  const { notes } = (await findOrganization(transaction, check.repository.organization)) ?? {};
  const rows: Parameters<typeof savePullPlans>[2][number][] = [];
  for (const subject of subjects.filter(({ workspace }) => outdated.has(workspace.id))) {
    const { workspace, snapshot } = subject;
    const { runId = null } = plans.get(workspace.id) ?? {};
    // A paused plan is canceled whatever the setting says, because nothing would resume it.
    if (notes?.["speculative-plan-management-enabled"] !== false || before.get(workspace.id)?.pausedRunId)
      await cancelRun(transaction, runId, "The pull request is planned again.");
    const startsAlone = isRequired(subject) && !members.has(workspace.id);
    const decision = startsAlone
      ? await startPlan(transaction, check, workspace, pull, refuseIfIncomplete(workspace, snapshot))
      : {};
    const facts = { workspaceId: workspace.id, commitId: pull.headCommit, settings: settingsFingerprint(workspace) };
    rows.push({ ...facts, runId: null, refusal: null, ...decision });
  }
  await savePullPlans(transaction, key, rows);
  if (members.size === 0) return;
  const requests = [...members].flatMap(([id, member]) => {
    const kept = { previewId: plans.get(id)?.runId ?? null, pausedRunId: before.get(id)?.pausedRunId ?? null };
    const { snapshot, isAffected } = byId.get(id) ?? {};
    const hasOwnChanges = isAffected ?? before.get(id)?.hasOwnChanges ?? Boolean(plans.get(id)?.runId);
    return snapshot ? { ...member, snapshot, hasOwnChanges, ...(!outdated.has(id) && kept) } : [];
  });
  await startCommitGroup(transaction, check, { ...check.commitSourceOf(pull.headBranch), pull }, requests);
}

/** The IDs of the workspaces whose plans are outdated. Each of `members` must come after its dependencies. */
function outdatedPlans(
  subjects: readonly PullWorkspace[],
  members: ReadonlyMap<string, FoundMember>,
  before: ReadonlyMap<string, GroupMember>,
): ReadonlySet<string> {
  const outdated = new Set(
    subjects.flatMap(({ workspace, isAffected }) => (isAffected === undefined ? [] : workspace.id)),
  );
  for (const id of before.keys()) if (!members.has(id)) outdated.add(id);
  for (const [id, { waitsFor }] of members) {
    const sources = [...waitsFor, ...(before.get(id)?.waitsFor ?? [])];
    if (sources.some((source) => outdated.has(source))) outdated.add(id);
  }
  return outdated;
}

/** Delete the group of a pull request, so that it starts no more plans. Resolves to its members. */
export async function dropGroup(
  transaction: Transaction,
  { repositoryId, number }: PullKey,
): Promise<readonly GroupMember[]> {
  const group = await groupOfPull(transaction, repositoryId, number);
  if (group === undefined) return [];
  await groupForUpdate(transaction, group.id);
  const members = await listMembers(transaction, group.id);
  await wakeGroup(transaction, group.id);
  await deleteGroup(transaction, group.id);
  return members;
}

async function plansOf(store: Store, key: PullKey): Promise<ReadonlyMap<string, PullPlan>> {
  return new Map((await listPullPlans(store, key)).map((plan) => [plan.workspaceId, plan]));
}

async function startPlan(
  transaction: Transaction,
  check: Check,
  workspace: Workspace,
  pull: PullRequest,
  snapshot: Snapshot,
): Promise<{ readonly runId: string } | { readonly refusal: string }> {
  if (pull.fromFork)
    return {
      refusal:
        "A pull request from a fork is not planned, because its code would get the workspace's credentials. Review it, and push it to a branch of this repository.",
    };
  if (!triggersOf(workspace)["speculative-enabled"])
    return { refusal: "This workspace plans no pull requests, because its speculative-enabled is off." };
  const configuration = await saveCommit(transaction, workspace, snapshot, {
    ...check.commitSourceOf(pull.headBranch),
    pull,
  });
  try {
    return { runId: (await startCommitRun(transaction, workspace, configuration, snapshot)).id };
  } catch (error) {
    if (error instanceof RequestError) return { refusal: error.message };
    throw error;
  }
}

function settingsFingerprint(workspace: Workspace): string {
  const { executionMode, terraformVersion, dialect } = workspace;
  return JSON.stringify([triggersOf(workspace), executionMode, terraformVersion, dialect]);
}
