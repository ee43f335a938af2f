import type { GroupMember } from "../../store/run-groups.js";
import type { RunChange } from "../change-run.js";
import { isStartedByCommit } from "../status.js";
import type { HistoryQueries } from "./history-queries.js";
import { readHistory } from "./read-history.js";
import { objectionToUnattendedApply, objectionToUpload } from "./rule.js";

export interface MissingApproval {
  readonly reason: string;
  /** The server has chosen the run's inputs, so newer ones may take their place. */
  readonly yieldsToNewer: boolean;
}

/** Why the inputs of a run need a person although it has auto-apply. Undefined if they do not. */
export async function missingApproval(
  change: Pick<RunChange, "workspace" | "run">,
  member: GroupMember | undefined,
  queries: HistoryQueries,
): Promise<MissingApproval | undefined> {
  const { workspace, run } = change;
  // A later round has the inputs with which the first was approved.
  if (run.options.round?.previousRunId !== undefined) return undefined;
  const inputs = await queries.inputsOfRun(run);
  if (inputs === undefined) return undefined;
  // During an upgrade, an earlier release starts triggered runs without `follows`.
  const follows = (run.follows !== null && !run.isApprovedByAuthor) || run.source === "tfe-run-trigger";
  // The commit has changed only what this workspace depends on. Its pull request has approved the commit itself.
  const followsCommit = isStartedByCommit(run) && member?.hasOwnChanges === false && workspace.approvedRunId !== null;
  if (!run.hasChanges || !(follows || followsCommit)) {
    const reason = objectionToUpload(inputs.configuration);
    return reason === undefined ? undefined : { reason, yieldsToNewer: false };
  }
  const history = await readHistory(change, inputs, queries);
  const reason = objectionToUnattendedApply(followsCommit ? { ...history, hasApprovedInputs: true } : history);
  return reason === undefined ? undefined : { reason, yieldsToNewer: true };
}
