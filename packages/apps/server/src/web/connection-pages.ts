import { html } from "hono/html";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { triggerNames } from "../runs/words/knowledge.js";
import { listRunTriggers } from "../store/run-triggers.js";
import { accessPage } from "./access-page.js";
import { apiForm, deleteButton, workspaceField } from "./api-forms.js";
import { table } from "./layout.js";
import { notificationPage } from "./notification-page.js";
import { sendTab } from "./workspace-frame.js";

const base = "/app/:organization/:workspace";

/** The tabs that connect a workspace to teams, other workspaces and other services. */
export const connectionPages: readonly Route[] = [
  accessPage,
  route(`GET ${base}/triggers`, "admin", inWorkspace, async (request) => {
    const { id, organization } = request.workspace;
    const inbound = await listRunTriggers(request.database, "workspaceId", id);
    const names = await triggerNames(request.database, request.token, inbound);
    const rows = inbound.map((trigger) => {
      const name = names.get(trigger.sourceId);
      return [
        name === undefined ? "Another workspace" : html`<a href="/app/${organization}/${name}">${name}</a>`,
        deleteButton(request, `/run-triggers/${trigger.id}`, "this trigger"),
      ];
    });
    const form = { heading: "Start a run after each apply of another workspace", button: "Add" };
    const body = html`${table(["Source", ""], rows, "No other workspace starts runs here.")}
      ${apiForm(request, `POST /workspaces/${id}/run-triggers`, form, workspaceField(organization, "sourceable"))}`;
    return sendTab(request, "Triggers", body);
  }),
  notificationPage,
];
