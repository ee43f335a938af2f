import { html } from "hono/html";
import { may } from "../security/access.js";
import type { ForgeConnection } from "../store/forge-connections.js";
import { checkFailure, findRepository, listRepositories } from "../store/repositories.js";
import { findLink } from "../store/repository-links.js";
import { type Html, notice } from "./layout.js";
import { type OrganizationPageRequest, tabPath } from "./organization-frame.js";
import type { WorkspacePageRequest } from "./workspace-frame.js";

const mostNames = 3;

/** Without this, a workspace whose merges go unnoticed would look applied. */
export async function repositoryNotice(request: WorkspacePageRequest): Promise<Html | false> {
  const { database, workspace, token } = request;
  const link = may(token, "read", request) ? await findLink(database, workspace.id) : undefined;
  const repository = link && (await findRepository(database, link.repositoryId));
  const failure = repository && checkFailure(repository);
  if (repository === undefined || failure === undefined) return false;
  const text = html`<b>The last check of ${repository.identifier} failed,</b> so merges and pull requests can go unnoticed. ${failure}
    See <a href="${tabPath(workspace.organization, "Forges")}">Forges</a>.`;
  return notice("bad", text);
}

/** One notice for each reason. Only whoever manages connections sees which repositories they are used for. */
export async function connectionNotices(
  { database, organization, token }: OrganizationPageRequest,
  { id }: ForgeConnection,
  title: string | undefined,
): Promise<readonly Html[]> {
  const byFailure = Map.groupBy(await listRepositories(database, id), checkFailure);
  return [...byFailure].flatMap(([failure, repositories]) => {
    if (failure === undefined) return [];
    const names = repositories.map(({ identifier }) => identifier).sort();
    const count = names.length === 1 ? "1 repository" : `${names.length} repositories`;
    const isNamed = may(token, "manage-vcs", { organization }) && names.length <= mostNames;
    return notice(
      "bad",
      html`<b>The connection ${title} fails</b> for ${isNamed ? names.join(", ") : count}. ${failure}`,
    );
  });
}
