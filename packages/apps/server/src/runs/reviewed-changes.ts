import {
  changesBeyondReview,
  ignoredAttributeTestFromSources,
  type PlannedRoot,
  parseStoredChanges,
  type toRecordedRoot,
} from "@landform/ci";
import { abridge } from "@landform/diagnostics";
import { findConfiguration } from "../store/configurations.js";
import { markShown, mergedPlans } from "../store/pull-requests.js";
import { readArtifact } from "../store/run-artifacts.js";
import { findRun, type Run } from "../store/runs.js";
import type { RunChange } from "./change-run.js";
import { isStartedByCommit } from "./status.js";

const mostAddresses = 20;

/**
 * Why a plan of a repository's commit must not be applied unless a person approves it. Undefined if it may be, and for
 * a run that a person, a trigger or a tag has started.
 */
export async function unreviewedChanges(change: RunChange): Promise<string | undefined> {
  const { transaction, run, workspace } = change;
  const { commit, tag } = (await findConfiguration(transaction, run.configurationId))?.ingress ?? {};
  if (commit === undefined || tag !== undefined || !isStartedByCommit(run)) return undefined;
  const { previousRunId } = run.options.round ?? {};
  // The pull request or a person has approved the previous round, with the changes that it deferred.
  if (previousRunId !== undefined)
    return run.autoApply ? changesBeyondPreview(change, previousRunId, "in the previous round") : undefined;
  const merged = await mergedPlans(transaction, workspace.id, commit);
  const { number, runId = null, isShown, reviewFiles } = merged.find((each) => each.isShown) ?? merged[0] ?? {};
  if (number === undefined) return run.autoApply ? "No pull request has shown these changes." : undefined;
  const shown = runId !== null && isShown && (await readArtifact(transaction, runId, "changes"));
  const planned = await readArtifact(transaction, run.id, "changes");
  if (!shown || !planned)
    return `Pull request ${number} did not show a plan for this workspace when it was merged, or its comment had been edited.`;
  // A branch that is reset to this commit later must not be applied on the same review.
  await markShown(transaction, [runId], false);
  const before = parseStoredChanges(shown.toString());
  const after = parseStoredChanges(planned.toString());
  if (before === undefined || after === undefined)
    return `The stored plan of pull request ${number} or of its merge is damaged, so the two cannot be compared.`;
  if (before.version !== 3 || after.version !== 3)
    return `An earlier version of the server has planned pull request ${number} or its merge, so the plans cannot be compared in full.`;
  const differing = differingAddresses(before.root, after.root, reviewFiles ?? []);
  const outdated = `Files that this workspace reads have changed without a pull request's plan since pull request ${number} was planned.`;
  if (differing === "") return before.isOutdated ? outdated : undefined;
  return `The changes differ from those that pull request ${number} showed: ${differing}.`;
}

/** Why the approval of its preview does not cover a run's plan. Undefined if it does. */
export async function changesBeyondPreview(
  { transaction, run }: RunChange,
  previewId: string | null,
  occasion = "with the group",
): Promise<string | undefined> {
  const preview = await findRun(transaction, previewId);
  const read = async ({ id, configurationId }: Run) => ({
    changes: parseStoredChanges((await readArtifact(transaction, id, "changes"))?.toString() ?? ""),
    files: (await findConfiguration(transaction, configurationId))?.ingress?.commit ?? configurationId,
  });
  const before = preview && (await read(preview));
  const after = await read(run);
  if (before?.changes?.version !== 3 || after.changes?.version !== 3)
    return `The plan that was approved ${occasion} is gone or damaged, so the two cannot be compared.`;
  if (before.files !== after.files) return "The workspace has got another configuration since the group was approved.";
  const differing = differingAddresses(before.changes.root, after.changes.root, before.changes.reviewFiles ?? []);
  return differing === "" ? undefined : `The changes differ from those that were approved ${occasion}: ${differing}.`;
}

/** By the rule of `landform ci`, with the `review` blocks in `reviewFiles`. Empty if `shown` covers `planned`. */
function differingAddresses(
  shown: ReturnType<typeof toRecordedRoot>,
  planned: PlannedRoot,
  reviewFiles: readonly string[],
): string {
  const differences = changesBeyondReview([shown], planned, ignoredAttributeTestFromSources(reviewFiles));
  const names = differences.map(({ address, attribute }) => (attribute ? `${address} (${attribute})` : address));
  return abridge([...new Set(names)], mostAddresses).join(", ");
}

/** Why a merge's plan without changes does not end its run: its pull request planned some, which may never have been made. */
export async function missingChanges({ transaction, run, workspace }: RunChange): Promise<string | undefined> {
  const commit = (await findConfiguration(transaction, run.configurationId))?.ingress?.commit;
  if (commit === undefined || !isStartedByCommit(run)) return undefined;
  for (const { number, runId } of await mergedPlans(transaction, workspace.id, commit)) {
    const shown = await findRun(transaction, runId);
    // If the state has changed since, another run has made them, such as that of an earlier merge or a retry.
    if (shown?.hasChanges && shown.plannedStateId === run.plannedStateId)
      return `The changes that pull request ${number} showed are no longer planned. Check that they have been made.`;
  }
  return undefined;
}
