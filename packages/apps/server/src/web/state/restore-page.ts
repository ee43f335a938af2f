import { abridge } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { readStateFile, type State } from "@landform/state";
import { html } from "hono/html";
import { lackedObjects } from "landform/internal";
import { inStateVersion } from "../../http/finders.js";
import { type Route, route } from "../../http/route.js";
import { readState, type StateVersion } from "../../store/state-versions.js";
import { apiForm, fixedLink } from "../api-forms.js";
import { workspacePath } from "../describe.js";
import { type Html, notice } from "../layout.js";
import { sendTab, type WorkspacePageRequest } from "../workspace-frame.js";
import { openVersions } from "./view-versions.js";

type VersionPageRequest = WorkspacePageRequest & { readonly version: StateVersion };

const mostAddresses = 500;

/** Asks before a restore. The query's `seen` is the version that was current on the page before. */
export const restorePage: Route = route(
  "GET /app/:organization/:workspace/states/:version/restore",
  "write-state",
  inStateVersion,
  async (request) => {
    const { http, workspace, version } = request;
    const [states, currentId] = [`${workspacePath(workspace)}/states`, workspace.stateVersionId];
    if (currentId === null || currentId === version.id) return http.redirect(states);
    const hasChanged = (http.req.query("seen") ?? currentId) !== currentId;
    const change = html`The state has changed since you opened the last page. A restore also undoes <a href="${states}">the newer versions</a>.`;
    const fields = html`<p>This stores a copy of serial ${version.serial} as the newest version, and changes no object.</p>
      ${await forgottenObjects(request, currentId)}
      ${fixedLink(version.id, "rollback-state-version")}${fixedLink(currentId, "state-version")}`;
    const form = {
      heading: `Restore serial ${version.serial}?`,
      button: "Restore",
      look: "danger",
      back: states,
    } as const;
    const question = apiForm(request, `PATCH /workspaces/${workspace.id}/state-versions`, form, fields);
    return sendTab(request, "States", html`${hasChanged && notice("attention", change)}${question}`);
  },
);

async function forgottenObjects(request: VersionPageRequest, currentId: string): Promise<Html> {
  const [current, earlier] = [await stateOf(request, currentId), await stateOf(request, request.version.id)];
  if (current === undefined || earlier === undefined)
    return html`<p>The server cannot compare the two versions, because one is encrypted or has an old format.
      The state would forget every object that was created since.</p>`;
  const lacked = new Set(lackedObjects(current, earlier));
  if (lacked.size === 0) return html`<p>That version has every object of the current state.</p>`;
  // The viewer hides the keys that come from secrets.
  const versions = await openVersions(request);
  const viewer = versions.viewer([]);
  const forgotten = [...versions.current.entries.values()].filter(({ address }) =>
    lacked.has(address.replace(/ \(deposed[^()]*\)$/, "")),
  );
  const addresses = abridge(forgotten.map((entry) => viewer.address(entry)).sort(), mostAddresses);
  return html`<p><b>That version lacks these objects.</b> They would go on existing, and the state would forget them:</p>
    <ul>${addresses.map((address) => html`<li><code class="value">${address}</code></li>`)}</ul>`;
}

async function stateOf({ database }: VersionPageRequest, id: string): Promise<State | undefined> {
  const content = await readState(database, id);
  return content && readStateFile(content, dialects.tofu).value?.state;
}
