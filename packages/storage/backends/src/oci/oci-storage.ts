import path from "node:path";
import type { SideObjects } from "@landform/state";
import type { Arguments } from "../arguments/read-arguments.js";
import { recordLocking } from "../object-storage/record-locking.js";
import { absent, lockedStates, mapResult, type Storage, withoutValue } from "../object-storage/storage.js";
import { stateName } from "./oci-arguments.js";
import { type Headers, noteHeader, type OciBucket } from "./oci-bucket.js";
import { ociHistory } from "./oci-history.js";

/** The headers by which the service encrypts states and side objects. */
interface Encryption {
  readonly read: Headers;
  readonly write: Headers;
}

/** The state `KEY` or `PREFIX/WORKSPACE/KEY`, and beside it `.lock` and the side objects `.landform.*`. */
export function ociStorage(bucket: OciBucket, given: Arguments): Storage {
  const [key, prefix] = [given.text("key"), given.text("workspace_key_prefix")];
  const folder = path.posix.join("/", prefix, "/").slice(1);
  const encryption = readEncryption(given);
  const workspaceOf = (name: string): readonly string[] => {
    const [workspace = ""] = name.split("/");
    return workspace !== "" && stateName(key, prefix, workspace) === folder + name ? [workspace] : [];
  };
  return {
    locksWithoutState: true,
    workspaces: async ({ withLocked }) =>
      mapResult(await bucket.list(folder), (names) =>
        [...names, ...(withLocked ? lockedStates(names, ".lock") : [])].flatMap(workspaceOf),
      ),
    workspace(workspace) {
      const name = stateName(key, prefix, workspace);
      const lockName = `${name}.lock`;
      const headers = { "content-type": "application/json", ...encryption.write };
      return {
        state: {
          location: bucket.location(name),
          read: () => bucket.get(name, encryption.read),
          write: (snapshot, version, note) =>
            bucket.put(name, snapshot, version, { ...headers, ...(note && { [noteHeader]: note }) }),
          delete: async () => withoutValue(await bucket.delete(name)),
        },
        locking: recordLocking({
          location: bucket.location(lockName),
          path: name,
          read: () => bucket.get(lockName),
          create: (data) => bucket.put(lockName, data, absent),
          delete: (etag) => bucket.delete(lockName, etag),
        }),
        sideObjects: sideObjects(bucket, `${name}.landform.`, key, encryption),
        history: ociHistory(bucket, name, encryption.read),
        notePlace: "metadata",
      };
    },
  };
}

function readEncryption({ text }: Arguments): Encryption {
  if (text("kms_key_id") !== "") return { read: {}, write: { "opc-sse-kms-key-id": text("kms_key_id") } };
  if (text("sse_customer_key") === "") return { read: {}, write: {} };
  const headers = {
    "opc-sse-customer-algorithm": text("sse_customer_algorithm"),
    "opc-sse-customer-key": text("sse_customer_key"),
    "opc-sse-customer-key-sha256": text("sse_customer_key_sha256"),
  };
  return { read: headers, write: headers };
}

function sideObjects(bucket: OciBucket, prefix: string, key: string, encryption: Encryption): SideObjects {
  // Terraform takes any object that ends with the key for a workspace, and a key such as "db" can end a random name.
  const objectOf = (name: string) => `${prefix}${name}${name.endsWith(key) ? "~" : ""}`;
  return {
    encryption: Object.values(encryption.write).join(),
    async put(name, data) {
      const result = await bucket.put(objectOf(name), data, undefined, encryption.write);
      return result.kind === "refused" ? { ...result, kind: "failed" } : withoutValue(result);
    },
    get: async (name) => mapResult(await bucket.get(objectOf(name), encryption.read), ({ data }) => data),
    list: async () =>
      mapResult(await bucket.list(prefix), (names) => names.flatMap((name) => /^[a-z0-9-]+(?=~?$)/.exec(name) ?? [])),
    delete: async (name) => withoutValue(await bucket.delete(objectOf(name))),
  };
}
