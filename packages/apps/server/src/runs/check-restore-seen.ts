import { restoreReason } from "../database/restore-hold.js";
import { RequestError } from "../errors.js";
import { publishedUrl } from "../store/settings.js";
import type { RunChange } from "./change-run.js";
import { runPath } from "./notify.js";

/**
 * Refuse an approval that does not come from a page, if a restore needs a person. A pipeline approves a saved plan, or a run
 * without auto-apply, as a matter of course. No client does that for a run which the server has held.
 */
export async function checkRestoreSeen({ transaction, workspace, run }: RunChange): Promise<void> {
  const isHeld = run.status === "planned" && run.holdReason !== null;
  if (!workspace.isRestored || !run.hasChanges || isHeld) return;
  const url = (await publishedUrl(transaction)) + runPath(workspace, run.id);
  throw new RequestError(409, `${restoreReason} A person must approve this run at ${url}`);
}
