import { messageOf } from "@landform/diagnostics";
import { type Forge, ForgeError, type PullRequest } from "@landform/forge";
import type { Database } from "../database/database.js";
import { type Log, RequestError } from "../errors.js";
import { findConnection } from "../store/forge-connections.js";
import { modulesOfRepository } from "../store/modules.js";
import { unsettledPulls, unsettlePulls } from "../store/pull-requests.js";
import {
  deleteUnusedRepository,
  type Repository,
  readWebhookSecret,
  takeHints,
  updateRepository,
} from "../store/repositories.js";
import { endRestore, listLinks } from "../store/repository-links.js";
import { publishedUrl } from "../store/settings.js";
import { addUnreported, listUnreported } from "../store/unreported-commits.js";
import { findWorkspaces } from "../store/workspaces.js";
import { Check, CheckOvertaken } from "./check.js";
import { followBranch } from "./follow-branch.js";
import { followTags } from "./follow-tags.js";
import { noticeForgottenRuns } from "./notice-forgotten-runs.js";
import { describeFailure, openForge } from "./open-forge.js";
import { planPull } from "./plan-pull.js";
import { publishTags } from "./publish-modules.js";
import { reportPulls } from "./report-pulls.js";
import { reportPush } from "./report-push.js";
import { reportQueue } from "./report-queue.js";
import { trackClosedPull, trackPull } from "./track-pulls.js";

/** Runs one step of a check. On failure it records why and resolves to false, so that the other steps continue. */
type Attempt = (subject: string, work: () => Promise<unknown>) => Promise<boolean>;

const checkTimeoutMs = 600_000;

export function webhookPath(repositoryId: string): `/${string}` {
  return `/webhooks/vcs/${repositoryId}`;
}

/**
 * Compare a repository on the forge with the database, and start the missing runs and comments. It is safe to repeat or
 * interrupt at any point. Resolves to the problems that occurred.
 */
export async function checkRepository(
  database: Database,
  repository: Repository,
  log: Log,
): Promise<readonly string[]> {
  const problems: string[] = [];
  const signal = AbortSignal.timeout(checkTimeoutMs);
  const attempt: Attempt = (subject, work) =>
    work().then(
      () => true,
      (error: unknown) => {
        const isExpected = error instanceof ForgeError || error instanceof RequestError || signal.aborted;
        if (!isExpected && !(error instanceof CheckOvertaken)) log(`${repository.id}: ${messageOf(error)}`);
        problems.push(`${subject}: ${signal.aborted ? "The check took too long." : problemOf(error)}`);
        return false;
      },
    );
  await attempt(repository.identifier, async () => {
    await database.restoreWatch.settle();
    await database.transaction(async (transaction) => {
      const commits = await takeHints(transaction, repository.id);
      await unsettlePulls(transaction, repository.id, commits);
      await addUnreported(transaction, repository.id, commits);
    });
    const connection = await findConnection(database, repository.connectionId);
    if (connection === undefined) return;
    const forge = await openForge(database, connection, repository.identifier, signal);
    const links = new Map((await listLinks(database, repository.id)).map((link) => [link.workspaceId, link]));
    const modules = await modulesOfRepository(database, repository.id);
    if (links.size + modules.length === 0) return deleteIfUnused(database, repository, forge);
    const defaultBranch = await forge.defaultBranch();
    const linked = (await findWorkspaces(database, [...links.keys()])).flatMap((workspace) => {
      const link = links.get(workspace.id);
      return link ? { workspace, link } : [];
    });
    const followers = linked
      .filter(({ link }) => link.tagsRegex === "")
      .map((each) => ({ ...each, branch: each.link.branch || defaultBranch }));
    const tagFollowers = linked.filter(({ link }) => link.tagsRegex !== "");
    const check = new Check({
      database,
      repository,
      connection,
      forge,
      signal,
      defaultBranch,
      followers,
      tagFollowers,
    });
    if (await noticeForgottenRuns(check)) return;
    await attempt("No webhook could be set up, so changes are noticed later", () => ensureWebhook(check));
    // Publish module versions first, because runs may need those that are tagged on their commit.
    for (const module of modules)
      await attempt(`Module ${module.name}`, async () => publishTags(database, forge, module, await check.tags()));
    for (const { link } of tagFollowers)
      if (await attempt(`Tags ${link.tagsRegex}`, () => followTags(check, link))) await endRestore(database, [link]);
    if (links.size > 0) await followBranches(check, attempt);
  });
  return problems;
}

/**
 * Start the runs of new commits and pull requests, and update the comments and statuses. Pull requests are fetched before
 * branches, so that the head of a branch includes every merge that has been recorded.
 */
async function followBranches(check: Check, attempt: Attempt): Promise<void> {
  const { database, forge, repository } = check;
  const open: PullRequest[] = [];
  for (const pull of await forge.openPullRequests()) if (await trackPull(check, pull)) open.push(pull);
  const failedBranches = new Set<string>();
  for (const known of await unsettledPulls(database, repository.id)) {
    if (known.mergeCommit !== null || open.some(({ number }) => number === known.number)) continue;
    if (!(await attempt(`#${known.number}`, () => trackClosedPull(check, known)))) failedBranches.add(known.baseBranch);
  }
  for (const branch of check.branches.filter((each) => !failedBranches.has(each))) {
    const links = check.followersOf(branch).map(({ link }) => link);
    if (await attempt(branch, () => followBranch(check, branch))) await endRestore(database, links);
    else failedBranches.add(branch);
  }
  for (const pull of open) await attempt(`#${pull.number}`, () => planPull(check, pull));
  const reported = (await unsettledPulls(database, repository.id)).filter(({ number, mergeCommit, baseBranch }) =>
    mergeCommit === null
      ? open.some((pull) => pull.number === number)
      : check.branches.includes(baseBranch) && !failedBranches.has(baseBranch),
  );
  await reportPulls(check, reported, (pull, work) => attempt(`#${pull.number}`, work));
  await attempt("The merge queue", () => reportQueue(check, open));
  for (const commit of await listUnreported(database, repository.id))
    await attempt(commit.slice(0, 10), () => reportPush(check, commit));
}

async function ensureWebhook({ database, forge, repository }: Check): Promise<void> {
  const webhookUrl = (await publishedUrl(database)) + webhookPath(repository.id);
  if (repository.webhookUrl === webhookUrl) return;
  const webhookId = await forge.ensureWebhook(webhookUrl, (await readWebhookSecret(database, repository.id)) ?? "");
  await updateRepository(database, repository.id, { webhookId, webhookUrl });
  if (repository.webhookId !== null && repository.webhookId !== webhookId)
    await forge.deleteWebhook(repository.webhookId);
}

async function deleteIfUnused(database: Database, { id, webhookId }: Repository, forge: Forge): Promise<void> {
  const isDeleted = await database.transaction((transaction) => deleteUnusedRepository(transaction, id));
  if (isDeleted && webhookId !== null) await forge.deleteWebhook(webhookId);
}

function problemOf(error: unknown): string {
  if (error instanceof ForgeError) return describeFailure(error);
  return error instanceof RequestError ? error.message : "The worker failed. Its log has the cause.";
}
