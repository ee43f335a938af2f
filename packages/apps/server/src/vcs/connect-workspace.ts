import type { Database, Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { compareWorkspaces } from "../runs/behind/compare.js";
import { startCommitRun } from "../runs/commit-run.js";
import { triggersOf } from "../runs/file-triggers.js";
import type { Changes } from "../store/changes.js";
import { type Configuration, currentConfiguration } from "../store/configurations.js";
import { hintWorkspace, useRepository } from "../store/repositories.js";
import { deleteLink, findLink, type RepositoryLink, recordDue, saveLink } from "../store/repository-links.js";
import { type Workspace, workspaceForUpdate } from "../store/workspaces.js";
import { type CommitSource, saveCommit } from "./commit-runs.js";
import { keyOfTag, matchingTags } from "./follow-tags.js";
import { type Account, askForge, connectionOf, repositoriesOf } from "./open-forge.js";
import { refuseIfIncomplete, type Snapshot, takeSnapshot } from "./snapshot.js";
import { withSubmodules } from "./submodules.js";

const targetMembers = ["connectionId", "installationId", "identifier", "branch", "hasSubmodules", "tagsRegex"] as const;

type Target = Pick<RepositoryLink, (typeof targetMembers)[number]>;

interface Head {
  readonly snapshot: Snapshot;
  readonly commitSource: CommitSource;
  readonly seen: Pick<RepositoryLink, "seenCommit" | "seenTags">;
}

/**
 * The changes to a workspace's repository settings in an API request. Null disconnects it, and undefined changes
 * nothing.
 */
export type LinkChange = Changes<Omit<Target, keyof Account> & { readonly account: Account }> | null | undefined;

/**
 * Create or change a workspace with `save`, and its connection to a repository in the same transaction. The forge is asked
 * first, so a repository or a branch that cannot be read changes nothing.
 */
export async function saveWithLink(
  database: Database,
  { organization, id = "" }: { readonly organization: string; readonly id?: string },
  change: LinkChange,
  save: (transaction: Transaction) => Promise<Workspace>,
): Promise<Workspace> {
  const before = change ? await findLink(database, id) : undefined;
  const target = change && (await targetOf(database, organization, change, before));
  const isNew = targetMembers.some((name) => target?.[name] !== before?.[name]);
  const head = target && isNew ? await readHead(database, organization, target) : undefined;
  const saveBoth = async (transaction: Transaction): Promise<Workspace> => {
    const repository =
      head && (await useRepository(transaction, head.commitSource.connection, head.commitSource.identifier));
    const workspace = await save(transaction);
    // A changed setting can change which pull requests affect the workspace.
    await hintWorkspace(transaction, workspace.id);
    if (change === null) await deleteLink(transaction, workspace.id);
    if (!target || head === undefined || repository === undefined) return workspace;
    const link = { ...target, workspaceId: workspace.id, repositoryId: repository.id };
    if (
      before?.repositoryId === repository.id &&
      before.branch === target.branch &&
      before.tagsRegex === target.tagsRegex
    ) {
      await saveLink(transaction, link, head.seen);
      return workspace;
    }
    checkUsable(refuseIfIncomplete(workspace, head.snapshot), head.commitSource);
    await deleteLink(transaction, workspace.id);
    await saveLink(transaction, link, head.seen);
    await hintWorkspace(transaction, workspace.id);
    const configuration = await saveCommit(transaction, workspace, head.snapshot, head.commitSource);
    if (triggersOf(workspace)["queue-all-runs"] === true) {
      await recordDue(transaction, [workspace.id], head.snapshot.commit.id);
      await startCommitRun(transaction, workspace, configuration, head.snapshot);
    }
    return workspace;
  };
  return database.transaction(async (transaction) => {
    const workspace = await saveBoth(transaction);
    // Whether a workspace is behind depends on its execution mode and its repository.
    await compareWorkspaces(transaction, [workspace.id]);
    return workspaceForUpdate(transaction, workspace.id);
  });
}

/** The configuration of the branch's newest commit, or of the last tag that has started a run. Undefined if the workspace has no repository. */
export async function newestCommit(
  database: Database,
  workspace: Workspace,
  isSpeculative: boolean,
): Promise<Configuration | undefined> {
  const link = await findLink(database, workspace.id);
  if (link === undefined) return undefined;
  const current = await currentConfiguration(database, workspace.id);
  if (link.tagsRegex !== "" && current?.ingress?.tag !== undefined) return current;
  const { snapshot, commitSource } = await readHead(database, workspace.organization, link);
  checkUsable(refuseIfIncomplete(workspace, snapshot), commitSource);
  if (current?.ingress?.commit === snapshot.commit.id) return current;
  return database.transaction((transaction) =>
    saveCommit(transaction, workspace, snapshot, commitSource, isSpeculative),
  );
}

async function targetOf(
  database: Database,
  organization: string,
  change: NonNullable<LinkChange>,
  before: Target | undefined,
): Promise<Target> {
  const { account = before, identifier = before?.identifier, branch = before?.branch ?? "" } = change;
  const { hasSubmodules = before?.hasSubmodules ?? false, tagsRegex = before?.tagsRegex ?? "" } = change;
  if (account === undefined || identifier === undefined)
    throw new RequestError(422, "vcs-repo needs an identifier, and an oauth-token-id or a github-app-installation-id.");
  const { id: connectionId } = await connectionOf(database, organization, account, identifier);
  return { connectionId, installationId: account.installationId, identifier, branch, hasSubmodules, tagsRegex };
}

/** The commit to start from: that of the highest matching tag, or else the branch's head. */
async function readHead(database: Database, organization: string, target: Target): Promise<Head> {
  const { identifier, hasSubmodules, tagsRegex } = target;
  const connection = await connectionOf(database, organization, target, identifier);
  return askForge(database, connection, identifier, async (forge, signal) => {
    const defaultBranch = await forge.defaultBranch();
    const tags = tagsRegex === "" ? [] : await matchingTags(await forge.tags(), tagsRegex);
    const tag = tags.at(-1);
    const branch = tag ? "" : target.branch || defaultBranch;
    const commitSource = {
      connection,
      identifier,
      branch,
      isDefaultBranch: branch === defaultBranch,
      ...(tag && { tag: tag.name }),
    };
    const own = await takeSnapshot(forge, tag?.commit ?? (await forge.branchHead(branch)));
    const snapshot = hasSubmodules
      ? await withSubmodules(own, identifier, repositoriesOf(database, connection, identifier, signal))
      : own;
    checkUsable(snapshot, commitSource);
    return { snapshot, commitSource, seen: { seenCommit: snapshot.commit.id, seenTags: tags.map(keyOfTag) } };
  });
}

function checkUsable(snapshot: Snapshot, { identifier, branch, tag = branch }: CommitSource): void {
  if (snapshot.kind === "refused")
    throw new RequestError(422, `The archive of ${identifier} at ${tag} was refused: ${snapshot.reason}.`);
}
