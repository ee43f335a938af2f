import { html } from "hono/html";
import { hasRestoreHold, mayLackWorkspaces } from "../database/restore-hold.js";
import { may } from "../security/access.js";
import { apiForm } from "./api-forms.js";
import { type Html, notice } from "./layout.js";
import type { OrganizationPageRequest } from "./organization-frame.js";

const form = {
  button: "End the hold",
  question:
    "End the hold? Runs that wait because of the restore or failover then apply, and create again any object that their state lacks.",
};

/** The hold after a restore or a failover, for the list of workspaces. */
export async function restoreHoldNotice(request: OrganizationPageRequest): Promise<Html | false> {
  const { database, organization, token } = request;
  const { isHeld } = await database.query
    .selectNoFrom(hasRestoreHold(organization).as("isHeld"))
    .executeTakeFirstOrThrow();
  if (!isHeld) return false;
  const which = (await mayLackWorkspaces(database)) ? "held or new" : "held";
  const text = html`<b>The database may have lost writes in a failover or a restore.</b>
    The next apply of each ${which} workspace needs approval.`;
  const endpoint = `POST /organizations/${organization}/actions/end-restore` as const;
  return notice("attention", text, may(token, "own", { organization }) && apiForm(request, endpoint, form));
}
