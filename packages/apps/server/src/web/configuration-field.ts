import { html } from "hono/html";
import type { Store } from "../database/database.js";
import { deployedInputs } from "../runs/approved/deployed-inputs.js";
import { firstRunOfConfiguration } from "../store/configuration-runs.js";
import { type Configuration, currentConfiguration } from "../store/configurations.js";
import { findLink } from "../store/repository-links.js";
import { lastRunOfConfiguration } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import { hidden } from "./api-forms.js";
import { statusBadge } from "./describe.js";
import { type Html, notice, time } from "./layout.js";
import { loadWording } from "./wording.js";
import type { RunPageRequest } from "./workspace-frame.js";

/** Says which files a new run gets. If the newest upload has not been applied, the visitor chooses. */
export async function configurationField(store: Store, workspace: Workspace): Promise<Html> {
  const prefersApplied = hidden("switch:attributes.prefer-applied", "on");
  if (await findLink(store, workspace.id))
    return html`${prefersApplied}<div class="help">It uses the repository's newest commit or release.</div>`;
  const newest = await currentConfiguration(store, workspace.id);
  if (newest === undefined) return html`<div class="help">Nothing has been uploaded yet.</div>`;
  const ofNewest = await describeUpload(store, newest);
  const applied = (await deployedInputs(store, workspace))?.configuration;
  if (applied === undefined || applied.id === newest.id)
    return html`${applied && prefersApplied}<div class="help">It uses the newest upload. ${ofNewest}</div>`;
  const choice = (text: string, details: Html, isApplied: boolean): Html =>
    html`<label class="check"><input type="radio" name="switch:attributes.prefer-applied" value="${isApplied ? "on" : ""}" ${isApplied && "checked"}>
      <span>${text}<br><span class="help">${details}</span></span></label>`;
  return html`<div role="radiogroup" aria-label="Configuration">
    ${choice("The configuration that was approved last", await describeUpload(store, applied), true)}
    ${choice("The newest upload", ofNewest, false)}</div>`;
}

/** Says whose upload a run uses. */
export async function uploadLine(request: RunPageRequest, configuration: Configuration): Promise<Html | false> {
  const { database, workspace, run } = request;
  const { id, ingress } = configuration;
  if (ingress !== null) return false;
  const firstId = (await firstRunOfConfiguration(database, id)) ?? run.id;
  if (firstId === run.id) return notice("neutral", describeUploader(configuration));
  const wording = await loadWording(request, workspace.organization, [firstId]);
  return notice("neutral", html`${describeUploader(configuration)} First used in ${wording.reason(firstId)}.`);
}

async function describeUpload(store: Store, upload: Configuration): Promise<Html> {
  const last = await lastRunOfConfiguration(store, upload.id);
  return html`${describeUploader(upload)} ${last ? html`Its last run: ${statusBadge(last)}` : "It has no run."}`;
}

function describeUploader({ createdAt, uploadedBy }: Configuration): Html {
  return html`Uploaded ${time(createdAt)}${uploadedBy !== null && ` by ${uploadedBy}`}.`;
}
