import { compareStates, noContents } from "@landform/plan/state-view";
import { html } from "hono/html";
import { inWorkspace } from "../../http/finders.js";
import { notFound, type Route, route } from "../../http/route.js";
import { findStateVersion, type StateVersion, versionBefore } from "../../store/state-versions.js";
import type { Workspace } from "../../store/workspaces.js";
import { workspacePath } from "../describe.js";
import { type Html, olderLink, time } from "../layout.js";
import { sendTab, type WorkspacePageRequest } from "../workspace-frame.js";
import { findRevisions, type Revision } from "./find-revisions.js";
import { changeEntry, notesOnChanges } from "./show-values.js";
import { loadAuthors, restoreButton, versionTitle } from "./version-facts.js";
import { viewVersions } from "./view-versions.js";

/** `address` is the one that pages show, which has no secret key. */
export function historyPath(workspace: Workspace, address: string): string {
  return `${workspacePath(workspace)}/resources/history?${new URLSearchParams({ address })}`;
}

/** The versions of the state that have changed one object, newest first. */
export const historyPage: Route = route(
  "GET /app/:organization/:workspace/resources/history",
  "read-state-history",
  inWorkspace,
  async (request) => {
    const shownAddress = request.http.req.query("address") ?? "";
    const body = html`<h2>History of <code>${shownAddress}</code></h2>${await history(request, shownAddress)}`;
    return sendTab(request, "Resources", body);
  },
);

async function history(request: WorkspacePageRequest, shownAddress: string): Promise<Html> {
  const addresses = await addressesShownAs(request, shownAddress);
  const newest = await firstVersion(request);
  if (addresses.length === 0 || newest === undefined)
    return html`<p class="empty">The state has no object with this address.</p>`;
  const { found, stoppedAfter, unreadable } = await findRevisions(request.database, newest, addresses);
  const range = `from serial ${newest.serial} back${stoppedAfter ? ` to serial ${stoppedAfter.serial}` : ""}`;
  return html`${found.length > 0 ? await revisionList(request, found, addresses) : html`<p class="empty">No version ${range} has changed it.</p>`}
    ${unreadable && html`<p class="help">The history ends at serial ${unreadable.serial}, which is encrypted or has an old format.</p>`}
    ${stoppedAfter && olderLink(request, stoppedAfter.id)}`;
}

/** The stored address is never compared with the query, because a match would confirm a guess of a secret key. */
async function addressesShownAs(request: WorkspacePageRequest, shownAddress: string): Promise<readonly string[]> {
  const { viewer, contents } = await viewVersions(request, []);
  const { entries } = contents.get(request.workspace.stateVersionId) ?? noContents;
  return [...entries.values()].filter((entry) => viewer.address(entry) === shownAddress).map(({ address }) => address);
}

/** The current version, or the one at which the previous page has stopped. */
async function firstVersion({ database, http, workspace }: WorkspacePageRequest): Promise<StateVersion | undefined> {
  const id = http.req.query("before");
  if (!id) return findStateVersion(database, workspace.stateVersionId);
  const last = await findStateVersion(database, id);
  if (last?.workspaceId !== workspace.id) throw notFound();
  return versionBefore(database, last);
}

async function revisionList(
  request: WorkspacePageRequest,
  revisions: readonly Revision[],
  addresses: readonly string[],
): Promise<Html> {
  const ids = revisions.flatMap(({ version, before }) => [version.id, before?.id]);
  const { viewer, contents } = await viewVersions(request, ids);
  const authors = await loadAuthors(
    request,
    revisions.map(({ version }) => version),
  );
  const shown = revisions.map(({ version, before }) => ({
    version,
    changes: compareStates(contents.get(before?.id) ?? noContents, contents.get(version.id) ?? noContents)
      .filter(({ entry }) => addresses.includes(entry.address))
      .map((difference) => viewer.change(difference))
      .map((change) => ({ change, values: change.values() })),
  }));
  const sections = shown.map(
    ({ version, changes }) => html`<div class="version">
        <span>${versionTitle(request, version)} · ${authors.get(version.id)} · ${time(version.createdAt)}</span>
        <div class="row">${restoreButton(request, version, "history")}<a href="${workspacePath(request.workspace)}/states/${version.id}/changes">All changes</a></div>
      </div>
      <div class="entries">${changes.map(({ change, values }) => changeEntry(change, values))}</div>`,
  );
  return html`${sections}${notesOnChanges(shown.flatMap(({ changes }) => changes.flatMap(({ values }) => values)))}`;
}
