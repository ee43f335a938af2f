import { html } from "hono/html";
import type { InWorkspace } from "../http/finders.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { findUnconfirmed } from "../runs/interrupted-apply.js";
import { may } from "../security/access.js";
import { addressList } from "./address-list.js";
import { apiForm, fixedLink } from "./api-forms.js";
import { type Html, notice } from "./layout.js";

/** The objects that an apply has found wrong, with the button that accepts them as they are. */
export async function unconfirmedNotice(request: AuthenticatedRequest & InWorkspace): Promise<Html | false> {
  const { database, workspace, token } = request;
  const { id, lockHolder, stateVersionId } = workspace;
  if (stateVersionId === null || !may(token, "read", { workspace })) return false;
  const addresses = await findUnconfirmed(database, stateVersionId);
  if (addresses.length === 0) return false;
  const question = "Accept these objects as they are? Later applies no longer check that they are as declared.";
  const seen = fixedLink(stateVersionId, "state-version");
  const button =
    lockHolder === null &&
    may(token, "write-state", { workspace }) &&
    apiForm(request, `POST /workspaces/${id}/actions/accept-objects`, { button: "Accept", question }, seen);
  const items = await addressList(request, addresses);
  const text = html`<b>Objects are unconfirmed.</b> An apply found these missing, or different from what it had applied: ${items}. Each apply reads them again, until they are repaired or accepted.`;
  return notice("attention", text, button);
}
