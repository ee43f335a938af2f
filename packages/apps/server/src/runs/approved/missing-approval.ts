import type { StoredChanges } from "@landform/ci";
import type { GroupMember } from "../../store/run-groups.js";
import type { RunChange } from "../change-run.js";
import { isStartedByCommit } from "../status.js";
import type { RunInputs } from "./deployed-inputs.js";
import type { HistoryQueries } from "./history-queries.js";
import { readHistory } from "./read-history.js";
import { objectionToUnattendedApply, objectionToUpload, withoutStateEdits } from "./rule.js";

export interface MissingApproval {
  readonly reason: string;
  /** The server has chosen the run's inputs, so newer ones may take their place. */
  readonly yieldsToNewer: boolean;
}

/**
 * Why the inputs of a run need a person although it has auto-apply. Undefined if they do not. The plan of a merge must have
 * passed `unreviewedChanges`.
 */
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
  const follows = run.follows !== null && !run.isApprovedByAuthor;
  // The commit has changed only what this workspace depends on. Its pull request has approved the commit itself.
  const followsCommit = isStartedByCommit(run) && member?.hasOwnChanges === false && workspace.approvedRunId !== null;
  if (!run.hasChanges || !(follows || followsCommit)) {
    const reason = objectionToUpload(inputs.configuration);
    return reason === undefined ? undefined : { reason, yieldsToNewer: false };
  }
  const reason = followsCommit
    ? await objectionToDependentMerge(change, inputs, queries)
    : objectionToUnattendedApply(await readHistory(change, inputs, queries));
  return reason === undefined ? undefined : { reason, yieldsToNewer: true };
}

/** The rule for a reviewed plan of a commit that changes only what the workspace depends on. */
export async function objectionToDependentMerge(
  change: Pick<RunChange, "workspace" | "run">,
  inputs: RunInputs,
  queries: HistoryQueries,
): Promise<string | undefined> {
  const history = { ...(await readHistory(change, inputs, queries)), hasApprovedInputs: true };
  return objectionToUnattendedApply(onlyUpdates(await queries.plannedChanges()) ? withoutStateEdits(history) : history);
}

/** False for a plan that leaves work to a later round, because the rule does not judge that round. Outputs are no objects. */
function onlyUpdates(planned: StoredChanges | undefined): boolean {
  if (planned?.version !== 3 || planned.root.isUnfinished) return false;
  const isMoveOrImport = (attribute: string): boolean => /^\((?:moved|imported) from\)/.test(attribute);
  return planned.root.changes.every(
    ({ address, action, values }) =>
      address.startsWith("output.") ||
      (action === "update" && !values.some(([attribute]) => isMoveOrImport(attribute))),
  );
}
