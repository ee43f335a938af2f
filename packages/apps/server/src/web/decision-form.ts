import { html } from "hono/html";
import type { AuthenticatedRequest } from "../http/route.js";
import type { ApprovalWarning } from "../runs/approval-warnings.js";
import { hidden } from "./api-forms.js";
import { type Html, live } from "./layout.js";

/**
 * The form that decides on a run or a group. Only its buttons are kept current, so a typed comment stays. Without a button
 * or a comment, the style sheet hides it. The disabled button is the form's default, so Enter in the comment decides nothing.
 */
export function decisionForm({ http }: AuthenticatedRequest, buttons: readonly Html[], isLive: boolean): Html {
  if (!isLive) return live("buttons", false, false);
  return html`<form id="decision" class="row decision" method="post" action="/forms">
      ${hidden("back", http.req.path)}${hidden("page", http.req.path)}<button disabled hidden></button>
      <input name="text:/comment" maxlength="1000" placeholder="Comment (optional)" aria-label="Comment">${live("buttons", html`${buttons}`)}
    </form>`;
}

/** A field that tells the server what the visitor has seen. It belongs in the live part that shows that, so both change together. */
export function seenField(name: string, value: string | number): Html {
  return html`<input type="hidden" form="decision" name="${name}" value="${value}">`;
}

export function seenWarningsField(warnings: readonly ApprovalWarning[]): Html {
  return seenField("lines:/warnings", warnings.map(({ digest }) => digest).join("\n"));
}
