import { html } from "hono/html";
import type { InWorkspace } from "../http/finders.js";
import type { AuthenticatedRequest } from "../http/route.js";
import { holdsLock } from "../runs/locks.js";
import { runPath } from "../runs/notify.js";
import { may } from "../security/access.js";
import { driftBadge, trailTo, workspacePath } from "./describe.js";
import { type Html, postButton, sendPage } from "./layout.js";

export type WorkspacePageRequest = AuthenticatedRequest & InWorkspace;

/** The path of each, and the permission that it needs. */
const tabs = {
  Runs: ["", "read"],
  States: ["/states", "read-state-history"],
  Variables: ["/variables", "read-variables"],
  Settings: ["/settings", "read"],
  Repository: ["/repository", "read"],
  Access: ["/access", "admin"],
  Triggers: ["/triggers", "admin"],
  Notifications: ["/notifications", "admin"],
} as const;

/** One tab of a workspace, below its name, drift and lock. */
export async function sendTab(request: WorkspacePageRequest, tab: keyof typeof tabs, content: Html): Promise<Response> {
  const { workspace, token } = request;
  const { name, description, resourceCount, appliedRunId } = workspace;
  const path = workspacePath(workspace);
  const shown = Object.entries(tabs).filter(([, [, permission]]) => may(token, permission, { workspace }));
  const canCheck = appliedRunId !== null && resourceCount > 0 && may(token, "plan", { workspace });
  const body = html`<div class="heading">
      <div><h1>${name}</h1><p class="muted">${description && `${description} · `}${resourceCount} ${resourceCount === 1 ? "object" : "objects"}</p></div>
      <div class="row"><span>${driftBadge(workspace)}</span>${canCheck && postButton(`${path}/check-drift`, "Check for drift")}</div>
    </div>
    ${await lockNotice(request)}
    <nav class="tabs">${shown.map(([text, [suffix]]) => html`<a href="${path}${suffix}" aria-current="${text === tab ? "page" : "false"}">${text}</a>`)}</nav>
    ${content}`;
  return sendPage(request, { title: name, trail: trailTo(workspace), body });
}

/** After a form has been handled. */
export function backTo({ http, workspace }: WorkspacePageRequest, tab: keyof typeof tabs): Response {
  return http.redirect(workspacePath(workspace) + tabs[tab][0], 303);
}

async function lockNotice({ database, workspace, token }: WorkspacePageRequest): Promise<Html | false> {
  const { lockHolder, lockRunId, lockReason } = workspace;
  if (lockRunId !== null)
    return html`<p class="notice busy"><span><a href="${runPath(workspace, lockRunId)}">A run</a> holds the lock. Later applies wait for it.</span></p>`;
  const question = "Unlock only if the holder has stopped. Otherwise two runs can change the same objects.";
  const path = workspacePath(workspace);
  const isOwn = may(token, "lock", { workspace }) && (await holdsLock(database, workspace, token));
  const button = isOwn
    ? postButton(`${path}/unlock`, "Unlock", question)
    : may(token, "admin", { workspace }) && postButton(`${path}/force-unlock`, "Force unlock", question);
  return (
    lockHolder !== null &&
    html`<div class="notice attention"><span>Locked by ${lockHolder}${lockReason && `: ${lockReason}`}</span>${button}</div>`
  );
}
