import type { Transaction } from "../database/database.js";
import { messageOf } from "../runs/commit-run.js";
import { triggersOf } from "../runs/file-triggers.js";
import type { FoundMember } from "../runs/group/find-members.js";
import { startGroup } from "../runs/group/start-group.js";
import type { GroupMember } from "../store/run-groups.js";
import type { Workspace } from "../store/workspaces.js";
import type { Check } from "./check.js";
import { type CommitSource, ingressAttributesOf } from "./commit-runs.js";
import { refuseIfIncomplete, type Snapshot } from "./snapshot.js";

export interface CommitMember
  extends FoundMember,
    Partial<Pick<GroupMember, "hasOwnChanges" | "previewId" | "pausedRunId">> {
  /** The commit's files, as this workspace gets them. */
  readonly snapshot: Snapshot;
}

/**
 * Whether a workspace of the same repository and branch is planned when outputs that it uses change. A pull request could
 * use the credentials of such a workspace anyway, by changing its files.
 */
export function plansPullRequests(workspace: Workspace): boolean {
  return triggersOf(workspace)["speculative-enabled"] && workspace.executionMode !== "local";
}

const noFiles = Buffer.alloc(0);

/** Start the run group for a commit. The transaction must have locked the members' workspaces. */
export async function startCommitGroup(
  transaction: Transaction,
  { repository }: Check,
  commitSource: CommitSource,
  members: readonly CommitMember[],
): Promise<void> {
  const requests = members.map(({ workspace, snapshot, ...member }) => {
    const usable = refuseIfIncomplete(workspace, snapshot);
    const files = {
      ingress: ingressAttributesOf(snapshot, commitSource),
      archive: snapshot.kind === "files" ? snapshot.archive : noFiles,
    };
    return { ...member, files, filesRefusal: usable.kind === "refused" ? usable.reason : null };
  });
  const { ingress = null } = requests[0]?.files ?? {};
  const group = {
    organization: repository.organization,
    kind: commitSource.pull ? "plan" : "apply",
    message: messageOf(ingress),
    createdBy: "repository",
    creatorTokenId: null,
    autoApply: true,
    repositoryId: repository.id,
    commitId: ingress?.commit ?? null,
    pullNumber: commitSource.pull?.number ?? null,
  } as const;
  await startGroup(transaction, group, requests);
}
