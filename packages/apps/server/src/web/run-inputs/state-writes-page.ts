import type { EntryChange } from "@landform/plan/state-view";
import { html } from "hono/html";
import type { Store } from "../../database/database.js";
import { inRun } from "../../http/finders.js";
import { type Route, route } from "../../http/route.js";
import { type ApprovedFiles, readInputRecord } from "../../runs/inputs/input-record.js";
import { runPath } from "../../runs/notify.js";
import { may } from "../../security/access.js";
import { writesSinceApproval } from "../../store/since-approval.js";
import { findStateVersion, type StateVersion, versionBefore } from "../../store/state-versions.js";
import { workspacePath } from "../describe.js";
import { ago, type Html } from "../layout.js";
import { changeBadges, taintBadges } from "../state/change-badges.js";
import { changedAddress } from "../state/show-values.js";
import { openVersions } from "../state/view-versions.js";
import { differencesBetween } from "../state/walk-versions.js";
import type { RunPageRequest } from "../workspace-frame.js";
import { sendPart } from "./send-part.js";

/** The limits of one request. */
const most = { writes: 10, stateBytes: 32 * 2 ** 20, addressesOfWrite: 20 };

/** It needs the permission that a version's page of changes needs. */
export const stateWritesPage: Route = route(
  "GET /app/:organization/:workspace/runs/:run/state-writes",
  "read-state-history",
  inRun,
  async (request) => sendPart(request, "Writes to the state", "writes", await writeList(request)),
);

/** For the run's page, which must not wait while states are read. False if nobody has written the state without a run. */
export async function writesPart(request: RunPageRequest, approved: ApprovedFiles): Promise<Html | false> {
  const { database, workspace, run, token } = request;
  if (!may(token, "read-state-history", { workspace })) return false;
  if ((await writesSinceApproval(database, run, approved.runId, 1)).total === 0) return false;
  const path = `${runPath(workspace, run.id)}/state-writes`;
  return html`<div id="writes" data-include="${path}"><p><a href="${path}">See what was written to the state without a run</a></p></div>`;
}

async function writeList(request: RunPageRequest): Promise<Html> {
  const { database, workspace, run } = request;
  const approved = (await readInputRecord(database, run.id))?.approved;
  const found = approved && (await writesSinceApproval(database, run, approved.runId, most.writes));
  if (!found?.total) return html`<p>The server knows of no write between the last approval and this run.</p>`;
  const writes = await findWrites(database, found.ids);
  const versions = await openVersions(request);
  const compared = await Array.fromAsync(writes, ({ version, before, isRead }) =>
    isRead ? differencesBetween(versions, before, version) : undefined,
  );
  const viewer = versions.viewer(
    [],
    compared.flatMap((differences) => differences ?? []),
  );
  const entries = writes.map(({ version, isRead }, index) => {
    const unreadable = "The server cannot read this state, because it is encrypted or has an old format.";
    const changes = compared[index]?.map((difference) => viewer.change(difference));
    return writeEntry(
      request,
      version,
      changes ? addressList(changes) : note(isRead ? unreadable : "The states are too large to compare here."),
    );
  });
  const rest = html`These are the last ${writes.length} of <a href="${workspacePath(workspace)}/states">its versions</a>.`;
  return html`<p><b>The state was written ${found.total === 1 ? "once" : `${found.total} times`}</b> without a run.
      ${found.total > writes.length && rest}</p>
    <div class="entries">${entries}</div>`;
}

interface Write {
  readonly version: StateVersion;
  readonly before: StateVersion | undefined;
  /** Both versions are within the limit of the request. */
  readonly isRead: boolean;
}

async function findWrites(store: Store, ids: readonly string[]): Promise<readonly Write[]> {
  const writes: Write[] = [];
  let bytes = 0;
  for (const id of ids) {
    const version = await findStateVersion(store, id);
    if (version === undefined) continue;
    const before = await versionBefore(store, version);
    bytes += version.size + (before?.size ?? 0);
    writes.push({ version, before, isRead: bytes <= most.stateBytes });
  }
  return writes;
}

function writeEntry({ workspace }: RunPageRequest, version: StateVersion, content: Html): Html {
  const { id, serial, createdBy, createdAt, restoredFrom, restoredSerial } = version;
  const source = restoredSerial === null ? "an earlier state" : `serial ${restoredSerial}`;
  const verb = restoredFrom === null ? "wrote" : `restored ${source} as`;
  return html`<details open><summary class="entry"><span><b>${createdBy}</b> ${verb} serial ${serial} · ${ago(createdAt)}</span>
    <a href="${workspacePath(workspace)}/states/${id}/changes">Details</a></summary>${content}</details>`;
}

function addressList(changes: readonly EntryChange[]): Html {
  if (changes.length === 0) return note("No object or output has changed.");
  const items = changes
    .slice(0, most.addressesOfWrite)
    .map(
      (change) =>
        html`<li>${changedAddress(change)} ${change.taint ? taintBadges[change.taint] : changeBadges[change.action]}</li>`,
    );
  const more = changes.length - items.length;
  return html`<ul>${items}${more > 0 && html`<li class="help">and ${more} more</li>`}</ul>`;
}

function note(text: string): Html {
  return html`<p class="help">${text}</p>`;
}
