import type { Transaction } from "../../database/database.js";
import { RequestError } from "../../errors.js";
import { may } from "../../security/access.js";
import { createConfiguration, currentConfiguration, saveArchive } from "../../store/configurations.js";
import { findLink } from "../../store/repository-links.js";
import { type GroupMember, type RunGroup, readGroupFiles } from "../../store/run-groups.js";
import type { Run } from "../../store/runs.js";
import { findAuthor } from "../../store/tokens.js";
import { settingOf } from "../../store/workspace-settings.js";
import { type Workspace, workspaceForUpdate } from "../../store/workspaces.js";
import { followedInputs } from "../approved/choose-inputs.js";
import { startCommitRun } from "../commit-run.js";
import { createRun, ordinaryPlan } from "../create-run.js";
import { standsInForTrigger } from "../trigger-runs.js";

type Purpose = "run" | "preview";

/**
 * Start a member's run with its workspace's own variables, pool and policies. Throws a `RequestError` if that is not
 * allowed.
 */
export async function startMemberRun(
  transaction: Transaction,
  group: RunGroup,
  member: GroupMember,
  purpose: Purpose,
): Promise<Run> {
  const workspace = await workspaceForUpdate(transaction, member.workspaceId);
  return member.filesId === null
    ? startRunAsPerson(transaction, group, { member, workspace, purpose })
    : startRunForCommit(transaction, group, { member, workspace, purpose }, member.filesId);
}

interface Subject {
  readonly member: GroupMember;
  readonly workspace: Workspace;
  readonly purpose: Purpose;
}

async function startRunForCommit(
  transaction: Transaction,
  group: RunGroup,
  { member, workspace, purpose }: Subject,
  filesId: string,
): Promise<Run> {
  // A member can wait for days, and its workspace may have been disconnected from the repository by then.
  if ((await findLink(transaction, workspace.id))?.repositoryId !== group.repositoryId)
    throw new RequestError(409, `${workspace.name} no longer follows this repository.`);
  if (group.pullNumber !== null && !settingOf(workspace, "speculative-enabled"))
    throw new RequestError(409, `${workspace.name} no longer plans pull requests.`);
  const { ingress, archive } = await readGroupFiles(transaction, filesId);
  const reason = member.filesRefusal;
  const isSpeculative = purpose === "preview";
  const settings = {
    workspaceId: workspace.id,
    isSpeculative,
    isProvisional: reason !== null,
    queuesRun: false,
    ingress,
  };
  const own = await saveArchive(
    transaction,
    await createConfiguration(transaction, settings, group.createdAt),
    archive,
  );
  if (reason !== null) return startCommitRun(transaction, workspace, own, { kind: "refused", reason });
  // A run that was started by hand in the meantime may have taken a newer commit, which this one must not undo.
  const current = isSpeculative ? undefined : await currentConfiguration(transaction, workspace.id);
  const autoApply = workspace.autoApply || standsInForTrigger(member, workspace);
  return startCommitRun(transaction, workspace, current?.ingress ? current : own, { kind: "files" }, autoApply);
}

/** Start a member's run with the rights of the person who started the group, or else of the one who approved it. */
async function startRunAsPerson(
  transaction: Transaction,
  group: RunGroup,
  { member, workspace, purpose }: Subject,
): Promise<Run> {
  for (const id of [group.creatorTokenId, member.approverTokenId]) {
    const token = id === null ? undefined : await findAuthor(transaction, id);
    if (token === undefined || !may(token, "plan", { workspace })) continue;
    const allowsAutoApply = workspace.autoApply || standsInForTrigger(member, workspace);
    return createRun(transaction, {
      ...(await followedInputs(transaction, workspace, "staged")),
      kind: purpose === "run" ? "apply" : "speculative",
      source: "tfe-api",
      autoApply: group.autoApply && allowsAutoApply && may(token, "apply", { workspace }),
      message: group.message,
      options: ordinaryPlan,
      token,
    });
  }
  throw new RequestError(
    403,
    `${group.createdBy} started the group with a token that has since ended or lost the right to plan.`,
  );
}
