import { html } from "hono/html";
import { hasRestoreHold } from "../database/restore-hold.js";
import { type Html, notice } from "./layout.js";
import type { OrganizationPageRequest } from "./organization-frame.js";

/** The hold after a restore or a failover, for the list of workspaces. */
export async function restoreHoldNotice({ database }: OrganizationPageRequest): Promise<Html | false> {
  const hold = await database.query.selectFrom("settings").select("name").where(hasRestoreHold).executeTakeFirst();
  const text = html`<b>The database may have lost writes in a failover or a restore.</b>
    The next apply of each held or new workspace needs a person.`;
  return hold !== undefined && notice("attention", text);
}
