import type { PullRequest } from "@landform/forge";
import type { Transaction } from "../database/database.js";
import type { Ingress } from "../database/schema.js";
import { type Configuration, createConfiguration, saveArchive } from "../store/configurations.js";
import type { ForgeConnection } from "../store/forge-connections.js";
import { repositoryUrl } from "../store/repository-links.js";
import type { Workspace } from "../store/workspaces.js";
import type { Snapshot } from "./snapshot.js";

/** Where a commit comes from. */
export interface CommitSource {
  readonly connection: ForgeConnection;
  readonly identifier: string;
  readonly branch: string;
  readonly isDefaultBranch: boolean;
  /** The tag's name, if the commit comes from a tag instead of a branch. */
  readonly tag?: string;
  /** Set for the head of a pull request, which can be planned but never applied. */
  readonly pull?: PullRequest;
  readonly mergedPull?: Ingress["mergedPull"] | undefined;
}

/** Store a commit as a configuration. Unless it is speculative, it becomes the workspace's current configuration. */
export async function saveCommit(
  transaction: Transaction,
  workspace: Workspace,
  snapshot: Snapshot,
  commitSource: CommitSource,
  isSpeculative = commitSource.pull !== undefined,
): Promise<Configuration> {
  const configuration = await createConfiguration(transaction, {
    workspaceId: workspace.id,
    isSpeculative,
    isProvisional: snapshot.kind === "refused",
    queuesRun: false,
    ingress: ingressAttributesOf(snapshot, commitSource),
  });
  return saveArchive(transaction, configuration, snapshot.kind === "files" ? snapshot.archive : Buffer.alloc(0));
}

export function ingressAttributesOf(
  snapshot: Snapshot,
  { connection, identifier, branch, isDefaultBranch, tag, pull, mergedPull }: CommitSource,
): Ingress {
  const { commit } = snapshot;
  const submoduleRepositories = snapshot.kind === "files" ? snapshot.submoduleRepositories : undefined;
  const url = repositoryUrl(connection.url, identifier);
  const linked = (given: string): string => (/^https?:\/\//.test(given) ? storableText(given) : url);
  return {
    forge: connection.kind,
    identifier,
    repositoryUrl: url,
    branch: storableText(branch),
    ...(tag !== undefined && { tag: storableText(tag) }),
    isDefaultBranch,
    commit: commit.id,
    commitUrl: linked(commit.url),
    message: storableText(commit.message.trim()),
    author: storableText(pull?.author ?? commit.author),
    ...(submoduleRepositories && { submoduleRepositories }),
    ...(mergedPull && { mergedPull }),
    ...(pull && { pull: { number: pull.number, url: linked(pull.url), title: storableText(pull.title) } }),
  };
}

/** Shorten a forge's text, and remove what PostgreSQL's JSON refuses: NUL and halves of surrogate pairs. */
export function storableText(text: string): string {
  return Buffer.from(text.slice(0, 900).replaceAll("\0", "")).toString();
}
