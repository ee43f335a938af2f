import { html } from "hono/html";
import { runPath } from "../../runs/notify.js";
import { trailTo } from "../describe.js";
import { type Html, sendPage } from "../layout.js";
import type { RunPageRequest } from "../workspace-frame.js";

/** Send a costly part of a run's page as a page of its own. The run's page includes the element `id` from it. */
export function sendPart(
  request: RunPageRequest,
  title: string,
  id: string,
  content: Html,
): Response | Promise<Response> {
  const { workspace, run } = request;
  const trail = [...trailTo(workspace), { text: "Run", href: runPath(workspace, run.id) }];
  const body = html`<h1>${title}</h1><div class="since"><div id="${id}">${content}</div></div>`;
  return sendPage(request, { title: `${title} · ${workspace.name}`, trail, body });
}
