import { html } from "hono/html";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { dependenciesOf, dependentsOf } from "../store/dependencies.js";
import { listRunTriggers } from "../store/run-triggers.js";
import { findWorkspaces, type Workspace } from "../store/workspaces.js";
import { workspacePath } from "./describe.js";
import { type Html, live, table } from "./layout.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";
import { statusBadges, withCurrentRuns } from "./workspace-status.js";

export const dependenciesPage: Route = route(
  "GET /app/:organization/:workspace/dependencies",
  "read",
  inWorkspace,
  async (request) => {
    const { database, workspace } = request;
    const sources = (await listRunTriggers(database, "workspaceId", workspace.id)).map(({ sourceId }) => sourceId);
    const targets = (await listRunTriggers(database, "sourceId", workspace.id)).map(({ workspaceId }) => workspaceId);
    const upstream = await linkTable(request, "This workspace reads no other, and none starts its runs.", {
      "Its state is read here": await dependenciesOf(database, workspace),
      "Its applies start runs here": await findWorkspaces(database, sources),
    });
    const downstream = await linkTable(request, "No workspace reads this one, and it starts no runs elsewhere.", {
      "Reads this state": await dependentsOf(database, workspace),
      "Runs after each apply here": await findWorkspaces(database, targets),
    });
    const body = html`<h2>Depends on</h2>${upstream}<h2>Used by</h2>${downstream}
      <p class="help">Reads are the <code>terraform_remote_state</code> and <code>tfe_outputs</code> data sources in the current states.</p>`;
    return sendTab(request, "Dependencies", live("dependencies", body));
  },
);

/** `byRelation` has workspaces by the words for their link. The table lacks those that the visitor may not see. */
async function linkTable(
  { database, token }: WorkspacePageRequest,
  whenEmpty: string,
  byRelation: Readonly<Record<string, readonly Workspace[]>>,
): Promise<Html> {
  const relations = Object.entries(byRelation);
  const all = new Map(relations.flatMap(([, workspaces]) => workspaces).map((each) => [each.name, each]));
  const visible = [...all.keys()]
    .sort()
    .flatMap((name) => all.get(name) ?? [])
    .filter((workspace) => may(token, "read", { workspace }));
  const rows = (await withCurrentRuns(database, visible)).map(([workspace, run]) => [
    html`<a class="name" href="${workspacePath(workspace)}">${workspace.name}</a>`,
    relations
      .flatMap(([text, workspaces]) => (workspaces.some(({ id }) => id === workspace.id) ? text : []))
      .join(" · "),
    statusBadges(workspace, run),
  ]);
  return table(["Workspace", "Link", "Status"], rows, all.size > 0 ? "None that you may see." : whenEmpty, "even");
}
