import path from "node:path";
import type { Value } from "@landform/cty";
import { type Authorizer, contentOrFile, HttpClient, isSignInProblem, signInToGoogle } from "@landform/http";
import type { SideObjects } from "@landform/state";
import { type ArgumentDefaults, type Arguments, readArguments } from "../arguments/read-arguments.js";
import { textsArgument } from "../arguments/read-collections.js";
import type { BackendContext, CreatedBackend } from "../backend.js";
import { parseCustomerKey } from "../object-storage/customer-key.js";
import { recordLocking } from "../object-storage/record-locking.js";
import { sendAuthorized } from "../object-storage/rest-client.js";
import { absent, lockedStates, mapResult, type Storage, withoutValue } from "../object-storage/storage.js";
import { notConfigured, StorageBackend } from "../object-storage/storage-backend.js";
import { GcsBucket, type GcsEncryption } from "./gcs-bucket.js";
import { gcsHistory } from "./gcs-history.js";

const defaults: ArgumentDefaults = {
  credentials: { env: ["GOOGLE_BACKEND_CREDENTIALS", "GOOGLE_CREDENTIALS"] },
  encryption_key: { env: ["GOOGLE_ENCRYPTION_KEY"] },
  impersonate_service_account: {
    env: ["GOOGLE_BACKEND_IMPERSONATE_SERVICE_ACCOUNT", "GOOGLE_IMPERSONATE_SERVICE_ACCOUNT"],
  },
  kms_encryption_key: { env: ["GOOGLE_KMS_ENCRYPTION_KEY"] },
  storage_custom_endpoint: { env: ["GOOGLE_BACKEND_STORAGE_CUSTOM_ENDPOINT", "GOOGLE_STORAGE_CUSTOM_ENDPOINT"] },
  universe_domain: { env: ["GOOGLE_BACKEND_UNIVERSE_DOMAIN", "GOOGLE_CLOUD_UNIVERSE_DOMAIN"] },
};

export async function createGcsBackend(config: Value, context: BackendContext): Promise<CreatedBackend> {
  const given = readArguments(config, defaults, context.env);
  const encryption = await readEncryption(given, context);
  if (typeof encryption === "string") return notConfigured("gcs", { message: encryption });
  const bucket = await connectToBucket(config, context, "read_write");
  if ("message" in bucket) return notConfigured("gcs", bucket);
  return { value: new StorageBackend(gcsStorage(bucket, given.text("prefix"), encryption), context), diagnostics: [] };
}

/** Sign in with this OAuth scope of the storage service. */
export async function connectToBucket(
  config: Value,
  { env, dialect, directory, log, patience }: BackendContext,
  scope: "read_write" | "full_control",
): Promise<GcsBucket | { readonly message: string }> {
  const { text } = readArguments(config, defaults, env);
  const emulator = env.STORAGE_EMULATOR_HOST && `${env.STORAGE_EMULATOR_HOST.replace(/\/$/, "")}/storage/v1/`;
  const endpoint = endpointOf(text("storage_custom_endpoint") || emulator, text("universe_domain"), emulator);
  if (endpoint === undefined) return { message: "storage_custom_endpoint is not a URL." };
  const http = new HttpClient({ dialect, env });
  const signIn = {
    scope: `https://www.googleapis.com/auth/devstorage.${scope}`,
    accessToken: text("access_token"),
    credentials: text("credentials"),
    impersonate: text("impersonate_service_account"),
    delegates: textsArgument(config, "impersonate_service_account_delegates"),
    universeDomain: text("universe_domain"),
  };
  const authorize = emulator ? anonymous : await signInToGoogle(signIn, { env, http, directory });
  if (isSignInProblem(authorize)) return authorize;
  return new GcsBucket({ endpoint, name: text("bucket"), send: sendAuthorized(http, authorize) }, log, patience);
}

const anonymous: Authorizer = async () => ({ kind: "authorization", headers: {} });

function endpointOf(custom: string | undefined, universe: string, emulator: string | undefined): URL | undefined {
  const address = custom || `storage.${universe || "googleapis.com"}`;
  const withScheme = address.includes("://") ? address : `${emulator ? "http" : "https"}://${address}`;
  if (!URL.canParse(withScheme)) return undefined;
  const url = new URL(withScheme);
  url.pathname = url.pathname === "/" ? "/storage/v1/" : url.pathname.replace(/\/?$/, "/");
  return url;
}

/** A string says what is wrong. */
async function readEncryption({ text }: Arguments, context: BackendContext): Promise<GcsEncryption | string> {
  if (text("encryption_key") === "") return { kmsKey: text("kms_encryption_key") };
  if (text("kms_encryption_key") !== "") return "Set only one of encryption_key and kms_encryption_key.";
  const customerKey = parseCustomerKey(await contentOrFile(text("encryption_key"), context));
  return customerKey ? { customerKey } : "encryption_key must be 32 bytes in base64, or the path of a file with those.";
}

/** `PREFIX/NAME.tfstate`, `PREFIX/NAME.tflock` and the side objects `PREFIX/NAME.landform/*`. */
function gcsStorage(bucket: GcsBucket, prefix: string, encryption: GcsEncryption): Storage {
  const folder = path.posix.join("/", prefix, "/").slice(1);
  return {
    workspaces: async ({ withLocked }) =>
      mapResult(await bucket.list(folder), (names) => [
        ...names.filter((name) => name.endsWith(".tfstate")).map((name) => name.slice(0, -".tfstate".length)),
        ...(withLocked ? lockedStates(names, ".tflock") : []),
      ]),
    workspace(workspace) {
      const name = `${folder}${workspace}.tfstate`;
      const lockName = `${folder}${workspace}.tflock`;
      return {
        state: {
          location: bucket.location(name),
          read: () => bucket.get(name, encryption),
          write: (snapshot, version) => bucket.put(name, snapshot, encryption, version),
          delete: async () => withoutValue(await bucket.delete(name)),
        },
        locking: recordLocking({
          location: bucket.location(lockName),
          path: bucket.location(lockName),
          hasVersionAsId: true,
          refusesByPolicy: true,
          read: () => bucket.get(lockName, {}),
          create: (data) => bucket.put(lockName, data, {}, absent),
          delete: (generation) => bucket.delete(lockName, generation),
        }),
        history: gcsHistory(bucket, name, lockName, encryption),
        notePlace: "lock",
        sideObjects: sideObjects(bucket, `${folder}${workspace}.landform/`, encryption),
      };
    },
  };
}

function sideObjects(bucket: GcsBucket, folder: string, encryption: GcsEncryption): SideObjects {
  return {
    encryption: encryption.customerKey?.digest ?? encryption.kmsKey,
    async put(name, data) {
      const result = await bucket.put(folder + name, data, encryption, undefined);
      return result.kind === "refused" ? { ...result, kind: "failed" } : withoutValue(result);
    },
    get: async (name) => mapResult(await bucket.get(folder + name, encryption), ({ data }) => data),
    list: () => bucket.list(folder),
    delete: async (name) => withoutValue(await bucket.delete(folder + name)),
  };
}
