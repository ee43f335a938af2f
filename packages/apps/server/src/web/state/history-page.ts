import { type Difference, noContents, type StateContents, type StateViewer } from "@landform/plan/state-view";
import { html } from "hono/html";
import { ObjectTrail } from "landform/internal";
import { inWorkspace } from "../../http/finders.js";
import { type Route, route } from "../../http/route.js";
import type { Workspace } from "../../store/workspaces.js";
import { workspacePath } from "../describe.js";
import { type Html, time } from "../layout.js";
import { sendTab, type WorkspacePageRequest } from "../workspace-frame.js";
import { firstVersion, searchEnd, searchedRange } from "./search-range.js";
import { changeEntry, notesOnChanges } from "./show-values.js";
import { loadAuthors, restoreButton, versionTitle } from "./version-facts.js";
import { openVersions, type Versions } from "./view-versions.js";
import { type Revision, revisionsFrom } from "./walk-versions.js";

const revisionsPerPage = 10;

/** `address` is the one that pages show, which has no secret key. The history starts at the version `start`, if given. */
export function historyPath(workspace: Workspace, address: string, start?: string): string {
  return `${workspacePath(workspace)}/resources/history?${new URLSearchParams({ address, ...(start && { start }) })}`;
}

/** The writes that have changed one object, newest first. The object may have moved, or have left the state. */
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
  const newest = await firstVersion(request);
  if (newest === undefined) return html`<p class="empty">The workspace has no state yet.</p>`;
  const versions = await openVersions(request);
  // A later page has seen the object move, and gives its addresses of that time as `was`.
  const earlier = request.http.req.queries("was") ?? [];
  const followed = addressesIn(versions, (await versions.read(newest.id)) ?? noContents, earlier);
  const trail = new ObjectTrail(shownAs(versions, shownAddress), followed);
  const searched: Revision[] = [];
  const found: Revision[] = [];
  for await (const revision of revisionsFrom(versions, newest)) {
    searched.push(revision);
    const differences = trail.select(revision.differences ?? []);
    if (differences.length > 0 && found.push({ ...revision, differences }) === revisionsPerPage) break;
  }
  const next = (await versions.read(searched.at(-1)?.before?.id)) ?? noContents;
  const viewer = versions.viewer([next]);
  const query = new URLSearchParams({ address: shownAddress });
  for (const entry of [...trail.followed].flatMap((address) => next.entries.get(address) ?? []))
    query.append("was", viewer.address(entry, next));
  const none = html`<p class="empty">No version ${searchedRange(searched)} has changed an object with this address.</p>`;
  return html`${found.length > 0 ? await revisionList(request, versions, found) : none}
    ${searchEnd(searched, query)}`;
}

/** The stored address is never compared with the query, because a match would confirm a guess of a secret key. */
function shownAs(versions: Versions, shownAddress: string): (difference: Difference) => boolean {
  const today = addressesIn(versions, versions.current, [shownAddress]);
  const viewers = new Map<StateContents, StateViewer>();
  const beforeKeys = (address: string): string => address.replace(/\[.*/s, "");
  return (difference) => {
    const { entry, from, to, previousAddress = entry.address } = difference;
    if (![entry.address, previousAddress].map(beforeKeys).includes(beforeKeys(shownAddress))) return false;
    const shown = viewers.getOrInsertComputed(to, () => versions.viewer([from, to])).change(difference);
    return today.includes(entry.address) || [shown.address, shown.previousAddress].includes(shownAddress);
  };
}

function addressesIn(versions: Versions, contents: StateContents, shown: readonly string[]): readonly string[] {
  if (shown.length === 0) return [];
  const viewer = versions.viewer([contents]);
  const entries = [...contents.entries.values()].filter((entry) => shown.includes(viewer.address(entry, contents)));
  return entries.map(({ address }) => address);
}

async function revisionList(
  request: WorkspacePageRequest,
  versions: Versions,
  revisions: readonly Revision[],
): Promise<Html> {
  const viewer = versions.viewer(
    [],
    revisions.flatMap(({ differences = [] }) => differences),
  );
  const authors = await loadAuthors(
    request,
    revisions.map(({ version }) => version),
  );
  const shown = revisions.map(({ version, before, differences = [] }) => ({
    version,
    path: `${workspacePath(request.workspace)}/states/${version.id}/changes${before ? `?from=${before.id}` : ""}`,
    changes: differences.map((each) => viewer.change(each)).map((change) => ({ change, values: change.values() })),
  }));
  const sections = shown.map(
    ({ version, path, changes }) => html`<div class="version">
        <span>${versionTitle(request, version)} · ${authors.get(version.id)} · ${time(version.createdAt)}</span>
        <div class="row">${restoreButton(request, version, "history")}<a href="${path}">All changes</a></div>
      </div>
      <div class="entries">${changes.map(({ change, values }) => changeEntry(change, values))}</div>`,
  );
  return html`${sections}${notesOnChanges(shown.flatMap(({ changes }) => changes.flatMap(({ values }) => values)))}`;
}
