import { html } from "hono/html";
import { inRun } from "../../http/finders.js";
import { type Route, route } from "../../http/route.js";
import { compareFiles, type Unavailable } from "../../runs/inputs/changed-files.js";
import { type ApprovedFiles, readInputRecord } from "../../runs/inputs/input-record.js";
import { runPath } from "../../runs/notify.js";
import { may } from "../../security/access.js";
import type { Html } from "../layout.js";
import type { RunPageRequest } from "../workspace-frame.js";
import { fileEntry } from "./file-entry.js";
import { sendPart } from "./send-part.js";

/** It needs the permission that a download of the files needs. */
export const changedFilesPage: Route = route(
  "GET /app/:organization/:workspace/runs/:run/files",
  "plan",
  inRun,
  async (request) => {
    const approved = (await readInputRecord(request.database, request.run.id))?.approved;
    const none = html`<p>This run has no approved files to compare with.</p>`;
    return sendPart(request, "Changed files", "files", approved ? await comparison(request, approved) : none);
  },
);

/** For the run's page, which must not wait for a comparison. The script replaces the link with what it leads to. */
export function filesPart(request: RunPageRequest, approved: ApprovedFiles): Html | false {
  const { workspace, run, token } = request;
  if (approved.configurationId === run.configurationId || !may(token, "plan", { workspace })) return false;
  const path = filesPath(request);
  return html`<div id="files" data-include="${path}"><p><a href="${path}">Compare the files with the approved ones</a></p></div>`;
}

function filesPath({ workspace, run }: RunPageRequest): string {
  return `${runPath(workspace, run.id)}/files`;
}

export const sameFiles = html`<p>The files are the same as the approved ones.</p>`;

const causes: Readonly<Record<Unavailable, string>> = {
  deleted: "the server no longer has both versions",
  unreadable: "one version is too large or cannot be read",
};

async function comparison(request: RunPageRequest, approved: ApprovedFiles): Promise<Html> {
  if (approved.configurationId === request.run.configurationId) return sameFiles;
  const changed = await compareFiles(request.database, request, approved);
  if (typeof changed === "string")
    return html`<p>The files cannot be compared with the approved ones, because ${causes[changed]}.</p>`;
  const { files, total, diffs } = changed;
  if (total === 0) return sameFiles;
  const entries = files.map((file) => fileEntry(file, typeof diffs === "string" ? undefined : diffs.get(file.name)));
  return html`<a class="full-window" href="${filesPath(request)}">Full window</a>
    <p><b>${total === 1 ? "1 file differs" : `${total} files differ`}</b> from the approved ones.
      ${total > files.length && `These are the first ${files.length}.`}
      ${typeof diffs === "string" && `Their lines cannot be shown, because ${causes[diffs]}.`}</p>
    <div class="entries">${entries}</div>`;
}
