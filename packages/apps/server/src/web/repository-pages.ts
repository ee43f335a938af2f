import { html } from "hono/html";
import type { Ingress } from "../database/schema.js";
import { inWorkspace } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { withPrefix } from "../ids.js";
import { triggersOf } from "../runs/file-triggers.js";
import { may } from "../security/access.js";
import { findConfiguration } from "../store/configurations.js";
import { listConnections } from "../store/forge-connections.js";
import { openPullPlan } from "../store/pull-requests.js";
import { findRepository } from "../store/repositories.js";
import { type DescribedLink, findLink, repositoryUrl } from "../store/repository-links.js";
import type { Run } from "../store/runs.js";
import { apiForm, type Choice, choiceField, field, switchField, textArea, textField } from "./api-forms.js";
import { workspacePath } from "./describe.js";
import { type Html, time } from "./layout.js";
import { tabPath } from "./organization-frame.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

export const repositoryPage: Route = route(
  "GET /app/:organization/:workspace/repository",
  "read",
  inWorkspace,
  async (request) => {
    const { database, workspace, token } = request;
    const link = await findLink(database, workspace.id);
    const state = link ? await linkState(request, link) : html`<p class="empty">No repository is connected.</p>`;
    const form = may(token, "admin", { workspace }) && (await linkForm(request, link));
    return sendTab(request, "Repository", html`${state}${form}`);
  },
);

/** The commit of a run, for its page. Empty for an upload. */
export async function commitLine(request: WorkspacePageRequest & { readonly run: Run }): Promise<Html | false> {
  const { database, run, token, workspace } = request;
  const { ingress } = (await findConfiguration(database, run.configurationId)) ?? {};
  if (!ingress) return false;
  const mayRepeat = run.endedAt !== null && may(token, "plan", { workspace }) && (await openPullPlan(database, run.id));
  const form = { button: "Plan again", back: workspacePath(workspace) };
  return html`<div class="notice"><span>${commitText(ingress)}</span>
    ${mayRepeat && apiForm(request, `POST /runs/${run.id}/actions/plan-again`, form)}</div>`;
}

export function commitText({ commit, commitUrl, branch, tag, identifier, author, pull }: Ingress): Html {
  return html`Commit <a href="${commitUrl}"><code>${commit.slice(0, 7)}</code></a> on <code>${tag ?? branch}</code> of ${identifier},
    by ${author}${pull && html`, in <a href="${pull.url}">pull request #${pull.number}</a>`}`;
}

async function linkState(request: WorkspacePageRequest, link: DescribedLink): Promise<Html> {
  const { checkedAt, problems = [] } = (await findRepository(request.database, link.repositoryId)) ?? {};
  const all = [...problems, ...(link.problem === null ? [] : [link.problem])];
  const branch = link.branch === "" ? "default branch" : html`<code>${link.branch}</code>`;
  const followed = link.tagsRegex === "" ? branch : html`tags that match <code>${link.tagsRegex}</code>,`;
  return html`<div class="notice"><span><a href="${repositoryUrl(link.forgeUrl, link.identifier)}">${link.identifier}</a>,
      ${followed} at <code>${link.seenCommit.slice(0, 7)}</code>.
      ${checkedAt ? html`Checked ${time(checkedAt)}` : "Not checked yet"}</span></div>
    ${all.map((problem) => html`<p class="notice bad" role="alert">${problem}</p>`)}`;
}

async function linkForm(request: WorkspacePageRequest, link: DescribedLink | undefined): Promise<Html> {
  const { database, workspace } = request;
  const connections = await listConnections(database, workspace.organization);
  if (connections.length === 0)
    return html`<p><a href="${tabPath(workspace.organization, "Forges")}">Connect the organization to a forge</a> first.</p>`;
  const forges = connections.map(({ id, name, url }): Choice => [withPrefix("ot", id), `${name} ${url}`]);
  const triggers = triggersOf(workspace);
  const lines = (label: string, name: "trigger-patterns" | "trigger-prefixes"): Html =>
    field(label, textArea(`lines:attributes.${name}`, triggers[name].join("\n"), 2));
  const fields = html`${choiceField("Forge", "vcs-repo.oauth-token-id", forges, link && withPrefix("ot", link.connectionId))}
    <div class="row">${textField("Repository, as OWNER/NAME", "vcs-repo.identifier", link?.identifier)}
      ${textField("Branch, if not the default", "vcs-repo.branch", link?.branch)}</div>
    ${textField("Working directory", "working-directory", workspace.workingDirectory)}
    ${textField("Tags (optional)", "vcs-repo.tags-regex", link?.tagsRegex, "A regular expression. Then tags that match start runs, and neither merges nor pull requests do.")}
    ${switchField("Fetch submodules", "vcs-repo.ingress-submodules", link?.hasSubmodules)}
    ${switchField("Plan pull requests", "speculative-enabled", triggers["speculative-enabled"])}
    ${switchField("Apply a merge without approval if its changes are those that were reviewed", "auto-apply", workspace.autoApply)}
    ${switchField("Skip commits that cannot affect this workspace", "file-triggers-enabled", triggers["file-triggers-enabled"])}
    <div class="row">${lines("Trigger patterns (optional, one a line)", "trigger-patterns")}${lines("Trigger prefixes (optional, one a line)", "trigger-prefixes")}</div>`;
  const endpoint = `PATCH /workspaces/${workspace.id}` as const;
  const form = link ? { heading: "Settings", button: "Save" } : { heading: "Connect a repository", button: "Connect" };
  const disconnect = {
    button: "Disconnect",
    question: `Disconnect ${workspace.name} from its repository?`,
    dependsOn: link?.repositoryId,
  };
  return html`${apiForm(request, endpoint, form, fields)}
    ${link && apiForm(request, endpoint, disconnect, html`<input type="hidden" name="null:attributes.vcs-repo">`)}`;
}
