import { html } from "hono/html";
import type { RequestError } from "../errors.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { sendPage, table } from "./layout.js";
import { pageAfterSignIn } from "./session.js";
import { isUntouched, shownIn } from "./shown-values.js";

/** The fields that people type in. Those with which a decision says what its page has shown are not among them. */
const typed = /^(?:text|lines|tags|workspaces?|path|body):(?!\/(?:warnings|version)$)/;
/** Whether a variable is sensitive may have changed, so no value comes back. A variable's name is its plain `key`. */
const secret = /(?:value|url|token|-key|secret|password|text|string)$/;

/** The script shows only the reason, in the form that still has its input. Without the script, this page keeps the input. */
export function refusalPage(
  request: AuthenticatedRequest,
  { status, message }: RequestError,
  fields: URLSearchParams,
): Response | Promise<Response> {
  const before = shownIn(fields);
  const rows = [...fields]
    .filter(([name, text]) => text !== "" && typed.test(name) && !isUntouched(fields, before, name))
    .map(([name, text]) => [
      name.replace(/^\w+:\/?|attributes\.|relationships\.?|\.data$/g, "") || name.replace(/:.*/, ""),
      secret.test(name) ? html`<span class="muted">Not shown</span>` : html`<code class="value">${text}</code>`,
    ]);
  const body = html`<div class="card" role="alert"><h1>Refused</h1><p>${message}</p>
    <a href="${pageAfterSignIn(fields.get("page") ?? undefined)}">Back</a></div>
    ${rows.length > 0 && table(["Field", "What you entered"], rows, "", "pairs")}`;
  return sendPage(request, { title: "Refused", body }, status);
}
