import { html } from "hono/html";
import type { Store } from "../database/database.js";
import { chosenWorkers } from "../runs/chosen-workers.js";
import { findLink, repositoryUrl } from "../store/repository-links.js";
import type { Workspace } from "../store/workspaces.js";
import { badge, type Html } from "./layout.js";
import { tabPath } from "./organization-frame.js";

/** The line below a workspace's name, with its repository, its release and its workers. */
export async function workspaceFacts(store: Store, workspace: Workspace): Promise<Html> {
  const { id, dialect, terraformVersion } = workspace;
  const link = await findLink(store, id);
  const repository =
    link && html`Repository: <a href="${repositoryUrl(link.forgeUrl, link.identifier)}">${link.identifier}</a> · `;
  const release = dialect === "auto" ? terraformVersion : dialect;
  return html`${repository}Release: ${release} · ${await workersOf(store, workspace)}`;
}

async function workersOf(store: Store, workspace: Workspace): Promise<Html | string> {
  if (workspace.executionMode === "local") return "Runs on the client";
  const { pool, refusal } = await chosenWorkers(store, workspace);
  const name = pool ? html`<a href="${tabPath(workspace.organization, "Pools")}/${pool.id}">${pool.name}</a>` : "none";
  return html`Pool: ${name} ${refusal && badge("bad", "Not allowed")}`;
}
