import type { StoredChanges } from "@landform/ci";
import type { Transaction } from "../database/database.js";
import { forgetPullPlan, forgetWaitingPlans, mergedPlans, unmergedPlanRuns } from "../store/pull-requests.js";
import { readArtifact, saveArtifact, sealArtifact } from "../store/run-artifacts.js";
import type { Check } from "./check.js";
import { changedFiles } from "./pull-files.js";

/** Filter the `files` that changed between `from` and `commit` to those that no reviewed plan of the workspace has covered. */
export async function unshownFiles(
  check: Check,
  workspaceId: string,
  { from, commit }: { readonly from: string; readonly commit: string },
  files: readonly string[] | undefined,
): Promise<readonly string[] | undefined> {
  const shown = (await mergedPlans(check.database, workspaceId, commit)).find(({ isShown }) => isShown);
  if (shown === undefined) return files;
  const own = await changedFiles(check, from, shown.headCommit);
  // If the forge cannot list all files of a very large change, report none. The plan itself is still compared.
  return own === undefined || files === undefined ? [] : files.filter((file) => !own.includes(file));
}

/**
 * Mark the plans of open pull requests, and of those merged in the `later` commits, as outdated because the workspace's
 * files changed without a reviewed plan.
 */
export async function markPlansOutdated(
  transaction: Transaction,
  workspaceId: string,
  later: readonly string[],
): Promise<void> {
  await forgetWaitingPlans(transaction, workspaceId);
  for (const runId of await unmergedPlanRuns(transaction, workspaceId, later)) {
    const stored = await readArtifact(transaction, runId, "changes");
    if (stored === undefined) await forgetPullPlan(transaction, runId);
    else {
      const changes: StoredChanges = { ...JSON.parse(stored.toString()), isOutdated: true };
      const content = Buffer.from(JSON.stringify(changes));
      await saveArtifact(transaction, await sealArtifact(transaction.keys, runId, "changes", content));
    }
  }
}
