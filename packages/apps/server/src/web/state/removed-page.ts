import { html } from "hono/html";
import { inWorkspace } from "../../http/finders.js";
import { matchesSearch, type Route, route } from "../../http/route.js";
import { ago, type Html, table } from "../layout.js";
import { sendTab, type WorkspacePageRequest } from "../workspace-frame.js";
import { historyPath } from "./history-page.js";
import { firstVersion, searchEnd, searchedRange } from "./search-range.js";
import { addressFilter } from "./show-values.js";
import { loadAuthors } from "./version-facts.js";
import { openVersions, type Versions } from "./view-versions.js";
import { type Revision, revisionsFrom } from "./walk-versions.js";

/** A page ends with the write that reaches this number. */
const rowsPerPage = 50;

/** The objects that have left the state, the latest first. */
export const removedPage: Route = route(
  "GET /app/:organization/:workspace/resources/removed",
  "read-state-history",
  inWorkspace,
  async (request) =>
    sendTab(
      request,
      "Resources",
      html`<h2>Removed resources</h2>${addressFilter(request)}${await removedList(request)}`,
    ),
);

async function removedList(request: WorkspacePageRequest): Promise<Html> {
  const newest = await firstVersion(request);
  if (newest === undefined) return html`<p class="empty">The workspace has no state yet.</p>`;
  const versions = await openVersions(request);
  const searched: Revision[] = [];
  const removals: (Pick<Revision, "version"> & { readonly address: string })[] = [];
  for await (const revision of revisionsFrom(versions, newest)) {
    searched.push(revision);
    for (const address of removedBy(versions, revision))
      if (matchesSearch(request, address)) removals.push({ address, version: revision.version });
    if (removals.length >= rowsPerPage) break;
  }
  const authors = await loadAuthors(request, [...new Set(removals.map(({ version }) => version))]);
  const rows = removals.map(({ address, version }) => [
    html`<a href="${historyPath(request.workspace, address, version.id)}"><code>${address}</code></a>`,
    html`${ago(version.createdAt)}, in serial ${version.serial}`,
    authors.get(version.id),
  ]);
  const q = request.http.req.query("q") ?? "";
  const none = `No version ${searchedRange(searched)} has removed ${q ? "a matching" : "an"} object.`;
  return html`${table(["Address", "Removed", "By"], rows, none, "even")}${searchEnd(searched, new URLSearchParams({ q }))}`;
}

/** The addresses as pages show them. */
function removedBy(versions: Versions, { differences = [] }: Revision): readonly string[] {
  const removed = differences.filter(({ action, entry }) => action === "removed" && entry.kind === "managed");
  const viewer = versions.viewer([], removed);
  return removed.map((each) => viewer.change(each).address);
}
