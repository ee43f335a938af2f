import type { StateContents, StateViewer } from "@landform/plan/state-view";
import { html } from "hono/html";
import { sendState } from "../api/state-routes.js";
import { inStateVersion, inWorkspace } from "../http/finders.js";
import { pageRequest } from "../http/input.js";
import { matchesSearch, notFound, type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import type { Page } from "../store/pages.js";
import {
  findStateVersion,
  listStateVersions,
  type StateVersion,
  versionBefore,
  versionsBefore,
} from "../store/state-versions.js";
import { type Choice, select } from "./api-forms.js";
import { workspacePath } from "./describe.js";
import { ago, badge, type Html, pager, table, time } from "./layout.js";
import { historyPage, historyPath } from "./state/history-page.js";
import { removedPage } from "./state/removed-page.js";
import { addressFilter, changeEntry, notesOn, notesOnChanges, valueList } from "./state/show-values.js";
import { loadAuthors, restoreButton, versionTitle } from "./state/version-facts.js";
import { openVersions } from "./state/view-versions.js";
import { differencesBetween } from "./state/walk-versions.js";
import { sendTab, type WorkspacePageRequest } from "./workspace-frame.js";

type VersionPageRequest = WorkspacePageRequest & { readonly version: StateVersion };

const base = "/app/:organization/:workspace";

export const statePages: readonly Route[] = [
  route(`GET ${base}/outputs`, "read-outputs", inWorkspace, async (request) =>
    sendTab(request, "Outputs", await viewCurrent(request, outputList)),
  ),
  route(`GET ${base}/resources`, "read-state", inWorkspace, async (request) =>
    sendTab(request, "Resources", await viewCurrent(request, (viewer, state) => resourceList(request, viewer, state))),
  ),
  historyPage,
  removedPage,
  route(`GET ${base}/states`, "read-state-history", inWorkspace, async (request) => {
    const page = await listStateVersions(request.database, request.workspace.id, pageRequest(request));
    const authors = await loadAuthors(request, page.items);
    const rows = page.items.map((version) => versionRow(request, version, authors.get(version.id)));
    const list = table(["Version", "Stored", "By", "Objects", ""], rows, "The workspace has no state yet.");
    return sendTab(request, "States", html`${list}${pager(request, page)}`);
  }),
  route(`GET ${base}/states/:version`, "read-state-history", inStateVersion, (request) => {
    const { http, workspace, version } = request;
    http.header("Content-Disposition", `attachment; filename="${workspace.name}.${version.serial}.tfstate"`);
    return sendState(request, version);
  }),
  route(`GET ${base}/states/:version/changes`, "read-state-history", inStateVersion, showChanges),
];

const unreadable = html`<p class="empty">The server cannot read this state, because it is encrypted or has an old format.</p>`;

async function viewCurrent(
  request: WorkspacePageRequest,
  show: (viewer: StateViewer, state: StateContents) => Html,
): Promise<Html> {
  const versions = await openVersions(request);
  const state = await versions.read(request.workspace.stateVersionId);
  return state === undefined ? unreadable : show(versions.viewer([]), state);
}

function pageOf<Item>(request: WorkspacePageRequest, all: readonly Item[]): Page<Item> {
  const { number, size } = pageRequest(request, 50);
  return { number, size, total: all.length, items: all.slice((number - 1) * size, number * size) };
}

function outputList(viewer: StateViewer, { entries }: StateContents): Html {
  const outputs = [...entries.values()]
    .filter((entry) => entry.kind === "output")
    .map((output) => ({ name: output.name, values: viewer.values(output) }));
  const rows = outputs.map(({ name, values }) => [html`<code class="name">${name}</code>`, valueList(values)]);
  return html`${table(["Name", "Value"], rows, "The state has no outputs.", "pairs")}${notesOn(outputs.flatMap(({ values }) => values))}`;
}

function resourceList(request: WorkspacePageRequest, viewer: StateViewer, state: StateContents): Html {
  const objects = [...state.entries.values()].filter((entry) => entry.kind !== "output");
  const mayReadHistory = may(request.token, "read-state-history", request);
  const query = new URLSearchParams({ q: request.http.req.query("q") ?? "" }).toString();
  const removed =
    mayReadHistory &&
    request.workspace.stateVersionId !== null &&
    html`<a href="${workspacePath(request.workspace)}/resources/removed?${query}">Removed resources</a>`;
  if (objects.length === 0) return html`<p class="empty">The state has no resources. ${removed}</p>`;
  const found = objects
    .filter((object) => matchesSearch(request, viewer.address(object)))
    .sort((a, b) => Number(a.kind === "data") - Number(b.kind === "data"));
  const page = pageOf(request, found);
  // OpenTofu does not mark the sensitive attributes of a data source.
  const shown = page.items.map((object) => ({ object, values: object.kind === "data" ? [] : viewer.values(object) }));
  const entries = shown.map(({ object, values }) => {
    const address = viewer.address(object);
    const history =
      mayReadHistory &&
      object.kind !== "data" &&
      html`<a href="${historyPath(request.workspace, address)}">History</a>`;
    const id = values.find(({ path }) => path === "id")?.text;
    const content =
      object.kind === "data" ? html`<p class="help">The results of data sources are not shown.</p>` : valueList(values);
    return html`<details><summary><code>${address}</code> ${object.isTainted && badge("bad", "Tainted")}
      <span class="aside">${id}</span><span class="muted">${object.provider.namespace}/${object.provider.type}</span>${history}</summary>${content}</details>`;
  });
  return html`${addressFilter(request, removed)}
    ${entries.length > 0 ? html`<div class="entries">${entries}</div>` : html`<p class="empty">No address matches.</p>`}
    ${pager(request, page)}${notesOn(shown.flatMap(({ values }) => values))}`;
}

async function showChanges(request: VersionPageRequest): Promise<Response> {
  const { database, http, workspace, version } = request;
  const from = await earlierVersion(request);
  if (from !== undefined && from.createdAt > version.createdAt)
    return http.redirect(`${workspacePath(workspace)}/states/${from.id}/changes?from=${version.id}`);
  const earlier = [...(await versionsBefore(database, version, 100)), ...(from ? [from] : [])];
  const choices = [...new Map(earlier.map((each) => [each.id, each])).values()].map(
    ({ id, serial, createdAt }): Choice => [id, `Serial ${serial} of ${createdAt.toISOString().slice(0, 10)}`],
  );
  const changes = await changeList(request, from);
  const author = (await loadAuthors(request, [version])).get(version.id);
  const body = html`<div class="version">
      <span>${versionTitle(request, version)} · ${author} · ${time(version.createdAt)}</span>
      <div class="row">${from && restoreButton(request, from, "page")}${restoreButton(request, version, "page")}</div>
    </div>
    <form class="row filters" role="search"><b>Changes in serial ${version.serial} since</b>
      ${select("from", from ? choices : [["", "The empty state"], ...choices], from?.id, "Earlier version")}<button>Compare</button>
    </form>${changes}`;
  return sendTab(request, "States", body);
}

async function changeList(request: VersionPageRequest, from: StateVersion | undefined): Promise<Html> {
  const versions = await openVersions(request);
  const all = await differencesBetween(versions, from, request.version);
  if (all === undefined) return unreadable;
  if (all.length === 0) return html`<p class="empty">The two versions have the same objects and outputs.</p>`;
  const [page, viewer] = [pageOf(request, all), versions.viewer([], all)];
  const shown = page.items.map((each) => viewer.change(each)).map((change) => ({ change, values: change.values() }));
  const notes = notesOnChanges(shown.flatMap(({ values }) => values));
  return html`<div class="entries">${shown.map(({ change, values }) => changeEntry(change, values))}</div>${pager(request, page)}${notes}`;
}

/** The one that the query names, or else the one before. */
async function earlierVersion({ database, http, version }: VersionPageRequest): Promise<StateVersion | undefined> {
  const id = http.req.query("from");
  if (!id) return versionBefore(database, version);
  const chosen = await findStateVersion(database, id);
  if (chosen?.workspaceId !== version.workspaceId) throw notFound();
  return chosen;
}

function versionRow(
  request: WorkspacePageRequest,
  version: StateVersion,
  author: Html | string | undefined,
): readonly unknown[] {
  const path = `${workspacePath(request.workspace)}/states/${version.id}`;
  return [
    versionTitle(request, version),
    ago(version.createdAt),
    author,
    version.resourceCount,
    html`<div class="row end">${restoreButton(request, version, "row")}<a href="${path}/changes">Changes</a><a href="${path}">Download</a></div>`,
  ];
}
