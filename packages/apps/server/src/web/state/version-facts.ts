import { html } from "hono/html";
import { runPath } from "../../runs/notify.js";
import { may } from "../../security/access.js";
import { findRuns } from "../../store/runs.js";
import type { StateVersion } from "../../store/state-versions.js";
import { hidden } from "../api-forms.js";
import { workspacePath } from "../describe.js";
import { badge, type Html } from "../layout.js";
import { loadWording, triggerMessagesOf } from "../wording.js";
import type { WorkspacePageRequest } from "../workspace-frame.js";

export function versionTitle({ workspace }: WorkspacePageRequest, version: StateVersion): Html {
  const [isCurrent, label] = [version.id === workspace.stateVersionId, labelOf(version)];
  return html`<b>Serial ${version.serial}</b> ${isCurrent && badge("good", "Current")} ${label && badge("neutral", label)}`;
}

function labelOf({ restoredFrom, restoredSerial, settlement }: StateVersion): string | false {
  if (restoredSerial !== null) return `Restored from serial ${restoredSerial}`;
  if (restoredFrom !== null) return "Restored";
  return settlement !== null && (settlement === "accept-objects" ? "Objects accepted" : "Interruption dismissed");
}

/** Who has stored each version, by its ID. A run that no person has started has its title, which names its cause. */
export async function loadAuthors(
  request: WorkspacePageRequest,
  versions: readonly StateVersion[],
): Promise<ReadonlyMap<string, Html | string>> {
  const { database, workspace } = request;
  const ids = versions.flatMap(({ runId }) => runId ?? []);
  const unattended = (await findRuns(database, ids)).filter(({ creatorTokenId }) => creatorTokenId === null);
  const wording = await loadWording(request, workspace.organization, triggerMessagesOf(unattended));
  const titles = new Map(unattended.map((run) => [run.id, wording.title(run)]));
  const authorOf = ({ runId, createdBy }: StateVersion): Html | string =>
    runId === null
      ? createdBy
      : html`<a href="${runPath(workspace, runId)}">${titles.get(runId) ?? `Run by ${createdBy}`}</a>`;
  return new Map(versions.map((version) => [version.id, authorOf(version)]));
}

/** False for the current version, and for a visitor who may not write states. */
export function restoreButton(
  request: WorkspacePageRequest,
  { id, serial }: StateVersion,
  place: "row" | "history" | "page",
): Html | false {
  const { workspace, token } = request;
  if (id === workspace.stateVersionId || !may(token, "write-state", { workspace })) return false;
  const buttons = {
    row: "Restore",
    // Beside the change of one object, "Restore" would seem to concern only that object.
    history: "Restore the whole state",
    page: `Restore serial ${serial}`,
  };
  return html`<form action="${workspacePath(workspace)}/states/${id}/restore">${hidden("seen", workspace.stateVersionId ?? "")}
    <button class="${place !== "page" && "quiet"}">${buttons[place]}</button></form>`;
}
