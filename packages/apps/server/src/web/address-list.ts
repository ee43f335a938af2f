import { abridge } from "@landform/diagnostics";
import { hasMarks } from "@landform/plan/marks";
import { html } from "hono/html";
import type { Store } from "../database/database.js";
import { effectiveVariables } from "../runs/effective-variables.js";
import { upstreamSecrets } from "../runs/secrets/current-secrets.js";
import { listSecrets } from "../store/known-secrets.js";
import { lastStartedApply } from "../store/last-applies.js";
import { listedAddresses } from "../store/run-progress.js";
import { readMarks } from "../store/stored-marks.js";
import type { Workspace } from "../store/workspaces.js";
import type { Html } from "./layout.js";
import { openVersions } from "./state/view-versions.js";

const mostAddresses = 20;

const textKey = /\["(?:[^"\\]|\\.)*"]/g;

interface Place {
  readonly database: Store;
  readonly workspace: Workspace;
}

/** For a notice: addresses from a state or a journal, without their secret instance keys. */
export async function addressList(place: Place, addresses: readonly string[]): Promise<Html> {
  const items = await withoutSecretKeys(place, abridge(addresses, mostAddresses));
  return html`${items.map((each, index) => html`${index > 0 && ", "}<code>${each}</code>`)}`;
}

/**
 * The server has no configuration, and an apply that was killed has not recorded which keys come from secrets. So where a
 * secret can enter, a key is shown only if the record of the state or the page of the last apply shows it.
 */
async function withoutSecretKeys(place: Place, addresses: readonly string[]): Promise<readonly string[]> {
  const { database, workspace } = place;
  if (!addresses.some((address) => address.includes('["'))) return addresses;
  const versions = await openVersions(place);
  const { current } = versions;
  const viewer = versions.viewer([]);
  const last = await lastStartedApply(database, workspace.id);
  const listed = last && (await listedAddresses(database, last.id, addresses));
  const takesSecrets = await mayTakeSecrets(place);
  return addresses.map((address) => {
    const entry = current.entries.get(address);
    const isRecorded = entry !== undefined && current.marks.isComplete;
    if (takesSecrets && !isRecorded && !listed?.has(address)) return address.replace(textKey, "[(sensitive)]");
    return entry === undefined ? address : viewer.address(entry);
  });
}

/** Whether a secret without a mark can reach the configuration, or could earlier. Only such a one can be a key. */
async function mayTakeSecrets({ database, workspace }: Place): Promise<boolean> {
  const { latest } = await readMarks(database, workspace.id);
  return (
    hasMarks(latest) ||
    latest.isLost ||
    (await effectiveVariables(database, workspace)).some(({ isSensitive }) => isSensitive) ||
    (await listSecrets(database, workspace.id)).length > 0 ||
    (await upstreamSecrets(database, workspace)).length > 0
  );
}
