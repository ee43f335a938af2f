import type { StateVersions, StoreResult } from "@landform/state";
import { memberAt, parseDocument } from "../json-document.js";
import { type ApiResource, decodeResource, textOf } from "./json-api.js";
import { isTfeError, type TfeClient, type TfeError } from "./tfe-client.js";
import type { TfeConnection } from "./tfe-connection.js";

/** The history that the server keeps of a workspace's state. `lastRead` gives the ID of the version that the store has read. */
export function stateVersions(
  workspace: ApiResource,
  connection: TfeConnection,
  lastRead: () => string | undefined,
): StateVersions {
  const { client } = connection;
  return {
    lastRead,
    async list(count) {
      const query = new URLSearchParams({ ...versionFilter(workspace, connection), "page[size]": String(count) });
      const response = await client.call("GET", `state-versions?${query}`);
      if (isTfeError(response)) return failure(response);
      const data = memberAt(parseDocument(response.body), "data");
      const versions = Array.isArray(data) ? data.flatMap((item) => decodeResource(item) ?? []) : [];
      const value = versions.map((version) => ({
        id: version.id,
        who: textOf(version, "created-by"),
        created: textOf(version, "created-at"),
      }));
      return { kind: "done", value };
    },
    async read(id) {
      const content = await downloadVersion(client, workspace, id);
      return isTfeError(content) ? failure(content) : { kind: "done", value: content };
    },
  };
}

export function versionFilter(workspace: ApiResource, { settings }: TfeConnection): Readonly<Record<string, string>> {
  return {
    "filter[organization][name]": settings.organization,
    "filter[workspace][name]": textOf(workspace, "name"),
    "filter[status]": "finalized",
  };
}

/** Undefined if the workspace has no such version. */
export async function findVersion(
  client: TfeClient,
  workspace: ApiResource,
  id: string,
): Promise<ApiResource | TfeError | undefined> {
  const version = await client.resource("GET", `state-versions/${encodeURIComponent(id)}`);
  if (isTfeError(version)) return version.status === 404 ? undefined : version;
  const owner = memberAt(version.relationships, "workspace", "data", "id");
  return owner === undefined || owner === workspace.id ? version : undefined;
}

export async function downloadVersion(
  client: TfeClient,
  workspace: ApiResource,
  id: string,
): Promise<Uint8Array | TfeError | undefined> {
  const version = await findVersion(client, workspace, id);
  if (version === undefined || isTfeError(version)) return version;
  const url = textOf(version, "hosted-state-download-url");
  const status = textOf(version, "status");
  if (url === "" && status !== "" && status !== "finalized")
    return { kind: "tfeError", status: 410, message: `the version has the status ${status}, and no content` };
  if (url === "") return { kind: "tfeError", status: 403, message: "the server gave no address for the state" };
  const response = await client.download(url);
  return isTfeError(response) ? response : response.body;
}

function failure({ message }: TfeError): StoreResult<never> {
  return { kind: "failed", message };
}
