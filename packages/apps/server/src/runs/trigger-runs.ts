import { RequestError } from "../errors.js";
import { findGroup, type GroupMember, memberOfRun, updateMember } from "../store/run-groups.js";
import { listRunTriggers } from "../store/run-triggers.js";
import { markRestored, type Workspace, workspaceForUpdate } from "../store/workspaces.js";
import { followedInputs } from "./approved/choose-inputs.js";
import type { RunChange } from "./change-run.js";
import { createRun, ordinaryPlan } from "./create-run.js";
import { loadGroup } from "./group/load-group.js";
import { transitiveDependenciesOf } from "./group/progress.js";

/**
 * Start a run in each workspace that follows this one, unless the run's group has one for it. The apply's log says what became
 * of each. It has their IDs and not their names, because its readers may not see those workspaces.
 */
export async function triggerRuns(change: RunChange): Promise<void> {
  const { transaction, workspace: source, run } = change;
  const triggers = await listRunTriggers(transaction, "sourceId", source.id);
  const below = triggers.length > 0 ? await dependentMembers(change) : [];
  for (const { workspaceId, workspaceName } of triggers) {
    const member = below.find((each) => each.workspaceId === workspaceId);
    // If the member turns out to be unchanged, the group starts the triggered run. The row's lock lets only one of the two do so.
    const { outcome } = member
      ? await updateMember(transaction, member, { triggerRunId: run.id })
      : { outcome: "unchanged" };
    if (outcome === "unchanged") await triggerRun(change, workspaceId, workspaceName);
    else
      await change.log(`\nNo run was triggered in the workspace ${workspaceId}, which is in the group of this run.\n`);
  }
}

/** Start the run that the apply of `change` triggers in one workspace. */
export async function triggerRun(change: RunChange, workspaceId: string, workspaceName: string): Promise<void> {
  const { transaction, workspace: source, run } = change;
  try {
    const workspace = await workspaceForUpdate(transaction, workspaceId);
    // If the source repeats an apply, this trigger has fired before too.
    if (source.isRestored) await markRestored(transaction, [workspaceId]);
    const started = await createRun(transaction, {
      ...(await followedInputs(transaction, workspace, "staged")),
      kind: "apply",
      source: "tfe-run-trigger",
      autoApply: workspace.autoAppliesTriggered,
      message: `Triggered by ${run.id} in ${source.name}`,
      options: ordinaryPlan,
      token: undefined,
    });
    await change.log(`\nStarted ${started.id} in the workspace ${workspaceId}.\n`);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    const reason = error.message.replace(new RegExp(`^${RegExp.escape(workspaceName)}(?= has )`), "That workspace");
    await change.log(`\nWarning: No run was triggered in the workspace ${workspaceId}\n\n${reason}\n`);
  }
}

/** The member's run takes the place of a triggered one that would have needed no approval. */
export function standsInForTrigger({ triggerRunId, hasOwnChanges }: GroupMember, workspace: Workspace): boolean {
  return triggerRunId !== null && !hasOwnChanges && workspace.autoAppliesTriggered;
}

async function dependentMembers({ transaction, run }: RunChange): Promise<readonly GroupMember[]> {
  const group = await findGroup(transaction, (await memberOfRun(transaction, run.id))?.groupId ?? "");
  const { members = [] } = (group && (await loadGroup(transaction, group))) ?? {};
  return members.flatMap((each) =>
    transitiveDependenciesOf(each).some(({ member }) => member.runId === run.id) ? each.member : [],
  );
}
