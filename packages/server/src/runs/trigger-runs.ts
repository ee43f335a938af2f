import { RequestError } from "../errors.js";
import { listRunTriggers } from "../store/run-triggers.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import type { RunChange } from "./change-run.js";
import { createRun, currentInputs, ordinaryPlan } from "./create-run.js";

/** Start a run in each workspace that follows this one. The apply's log says what became of each. */
export async function triggerRuns(change: RunChange): Promise<void> {
  const { transaction, workspace: source, run } = change;
  for (const { workspaceId, workspaceName } of await listRunTriggers(transaction, "sourceId", source.id)) {
    try {
      const workspace = await workspaceForUpdate(transaction, workspaceId);
      const started = await createRun(transaction, {
        ...(await currentInputs(transaction, workspace)),
        kind: "apply",
        source: "tfe-run-trigger",
        autoApply: workspace.autoAppliesTriggered,
        message: `Triggered by ${run.id} in ${source.name}`,
        options: ordinaryPlan,
        token: undefined,
      });
      await change.log(`\nStarted ${started.id} in ${workspaceName}.\n`);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      await change.log(`\nWarning: No run was triggered in ${workspaceName}\n\n${error.message}\n`);
    }
  }
}
