import type { Database } from "../../database/database.js";
import { RequestError } from "../../errors.js";
import { groupForUpdate, updateMember } from "../../store/run-groups.js";
import type { Token } from "../../store/tokens.js";
import { lockWorkspaces } from "../../store/workspaces.js";
import { checkWarningsSeen } from "../approval-warnings.js";
import { decideIn } from "../decisions.js";
import { groupVersionOf, mayApprove, membersAwaitingApproval } from "./describe-group.js";
import { loadGroup } from "./load-group.js";
import { awaitsApproval } from "./progress.js";

export const groupDecisions = ["apply", "discard"] as const;

export interface GroupDecision {
  readonly decision: (typeof groupDecisions)[number];
  readonly token: Token;
  readonly comment: string;
  /** The group's `version` on the page that the person has reviewed. */
  readonly seenVersion: string | undefined;
  /** The digests of the warnings on that page. */
  readonly seenWarnings: readonly string[] | undefined;
}

/**
 * Approve or discard the runs that wait for a person. An approval also covers the previews of the members that depend on them.
 * Resolves to the IDs of the workspaces that the decision covers.
 */
export function decideGroup(database: Database, id: string, request: GroupDecision): Promise<readonly string[]> {
  const { decision, token, comment, seenVersion, seenWarnings } = request;
  return database.transaction(async (transaction) => {
    const group = await groupForUpdate(transaction, id);
    if (group === undefined) throw new RequestError(404, "The group has been deleted.");
    await lockWorkspaces(transaction, [...(await loadGroup(transaction, group)).workspaces.keys()]);
    const loaded = await loadGroup(transaction, group);
    const waiting = loaded.members.flatMap(({ run }) => (run?.status === "planned" ? run : []));
    if (waiting.length === 0) throw new RequestError(409, "No run of this group waits for a person.");
    if (decision === "apply") {
      if (!mayApprove(token, loaded))
        throw new RequestError(
          403,
          'To approve a group, a token needs the role "apply", or a team with the right "runs: apply", in all of its workspaces that are still to be applied.',
        );
      if (!awaitsApproval(loaded.members))
        throw new RequestError(
          409,
          "Some workspaces of this group are not planned yet. Wait for them, or approve each run by itself.",
        );
      if (seenVersion !== undefined && seenVersion !== groupVersionOf(loaded))
        throw new RequestError(409, "The group has new plans since you opened this page. Review those first.");
      const reviewed = waiting.flatMap((run) => {
        const workspace = loaded.workspaces.get(run.workspaceId);
        return workspace === undefined ? [] : { run, workspace };
      });
      // All come first, because the approval of one run can change the warnings of another.
      if (seenWarnings !== undefined) await checkWarningsSeen(transaction, reviewed, token, seenWarnings);
      for (const { member, kind } of membersAwaitingApproval(loaded))
        if (kind === "waiting")
          await updateMember(transaction, member, { approvedBy: token.name, approverTokenId: token.id });
    }
    // The group's version covers the attempts of its runs.
    for (const { id, attempt } of waiting)
      await decideIn(transaction, id, {
        decision,
        token,
        comment,
        seenAttempt: seenVersion === undefined ? undefined : attempt,
      });
    return membersAwaitingApproval(loaded).map(({ member }) => member.workspaceId);
  });
}
