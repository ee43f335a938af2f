import { RequestError } from "../errors.js";
import { publishedUrl } from "../store/settings.js";
import { objectionToDestruction } from "./auto-apply.js";
import type { RunChange } from "./change-run.js";
import { runPath } from "./notify.js";

/** The kind of block with which a command reaches the server. */
export type Confirmer = "cloud" | "remote";

/**
 * Refuse the confirmation of a run that needs a person, if the command may have asked nobody. The `remote` backend sends the
 * same request for `-auto-approve` as for "yes". With a `cloud` block, only `apply FILE` confirms without a prompt.
 */
export async function checkPersonConfirms(
  { transaction, workspace, run }: RunChange,
  command: Confirmer,
): Promise<void> {
  if (command === "cloud" && run.kind !== "saved") return;
  const isHeldSavedPlan = run.status === "planned_and_saved" && run.holdReason !== null;
  if (run.status !== "planned" && !isHeldSavedPlan) return;
  const reason = run.holdReason ?? objectionToDestruction(run, workspace);
  if (reason === undefined) return;
  const url = (await publishedUrl(transaction)) + runPath(workspace, run.id);
  throw new RequestError(409, `${reason}\n\nThis command cannot confirm the run. A person can confirm it at ${url}`);
}
