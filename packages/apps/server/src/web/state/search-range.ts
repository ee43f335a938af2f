import { html } from "hono/html";
import { notFound } from "../../http/route.js";
import { findStateVersion, type StateVersion } from "../../store/state-versions.js";
import type { Html } from "../layout.js";
import type { WorkspacePageRequest } from "../workspace-frame.js";
import type { Revision } from "./walk-versions.js";

/** Where a search of the history begins: at the version that the query names, or else at the current one. */
export async function firstVersion({
  database,
  http,
  workspace,
}: WorkspacePageRequest): Promise<StateVersion | undefined> {
  const id = http.req.query("start");
  const version = await findStateVersion(database, id || workspace.stateVersionId);
  if (id && version?.workspaceId !== workspace.id) throw notFound();
  return version;
}

export function searchedRange(searched: readonly Revision[]): string {
  const [first, last] = [searched.at(0), searched.at(-1)];
  return `from serial ${first?.version.serial} back${last?.before ? ` to serial ${last.version.serial}` : ""}`;
}

/** What the search could not compare, and a link with `query` that continues it. */
export function searchEnd(searched: readonly Revision[], query: URLSearchParams): Html {
  const unknown = searched.filter(({ differences }) => differences === undefined).map(({ version }) => version.serial);
  const which =
    unknown.length === 1 ? `serial ${unknown[0]}` : `${unknown.length} versions from serial ${unknown[0]} back`;
  const next = searched.at(-1)?.before;
  const older = next && new URLSearchParams([...query, ["start", next.id]]).toString();
  return html`${unknown.length > 0 && html`<p class="help">The changes of ${which} are unknown, because a state is encrypted or has an old format.</p>`}
    ${older && html`<nav class="pager"><a href="?${older}">Older</a></nav>`}`;
}
