import type { SideObjects, StoreResult } from "@landform/state";
import { textOf } from "./json-api.js";
import { isTfeError, type TfeClient, type TfeError } from "./tfe-client.js";

/** The journals that interrupted runs have left on a landform server. A client's own journal travels in its snapshots. */
export function serverJournal(client: TfeClient, workspaceId: string): SideObjects {
  const path = `workspaces/${workspaceId}/journal-entries`;
  let listed = new Map<string, Uint8Array>();
  return {
    endWithState: true,
    async list() {
      const entries = await client.list(path);
      if (isTfeError(entries)) return failure(entries);
      listed = new Map(entries.map((entry) => [entry.id, Buffer.from(textOf(entry, "content"), "base64")]));
      return { kind: "done", value: [...listed.keys()] };
    },
    get: async (name) => ({ kind: "done", value: listed.get(name) }),
    put: async () => ({ kind: "denied", message: "only the server's runs write beside its states" }),
    async delete(name) {
      const response = await client.call("DELETE", `${path}/${name}`);
      return isTfeError(response) ? failure(response) : { kind: "done", value: undefined };
    },
  };
}

function failure({ status, message }: TfeError): StoreResult<never> {
  return { kind: status === 403 || status === 404 ? "denied" : "failed", message };
}
