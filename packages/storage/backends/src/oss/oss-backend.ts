import path from "node:path";
import type { Value } from "@landform/cty";
import { type Diagnostic, quoted } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { HttpClient, isSignInProblem } from "@landform/http";
import { type Backend, type BackendContext, type CreatedBackend, defaultWorkspace } from "../backend.js";
import { type FolderStorage, folderBackend } from "../object-storage/folder-backend.js";
import { cleanPrefix } from "../object-storage/folder-layout.js";
import { notConfigured } from "../object-storage/storage-backend.js";
import { LockTable } from "./lock-table.js";
import { OssBucket } from "./oss-bucket.js";
import { readOssSettings } from "./oss-settings.js";
import { OssStateStore } from "./oss-state-store.js";
import { signIn } from "./sign-in.js";
import { tablestoreRoute } from "./tablestore-route.js";

export async function createOssBackend(config: Value, context: BackendContext): Promise<CreatedBackend> {
  const settings = await readOssSettings(config, context);
  if (typeof settings === "string") return notConfigured("oss", { message: settings });
  const { dialect, env, log, patience } = context;
  const http = new HttpClient({ dialect, env });
  const accessKey = signIn(settings.accessKey, settings.role, http);
  const first = await accessKey();
  if (isSignInProblem(first)) return notConfigured("oss", first);
  const connection = { http, accessKey, log, patience };
  const bucket = new OssBucket(settings.bucket, connection);
  const table =
    settings.table &&
    new LockTable(settings.table, { ...connection, http: tablestoreRoute(settings.table.endpoint, context) });
  const { layout } = settings;
  const hasPrefix = cleanPrefix(layout.prefix) !== "";
  const storage: FolderStorage = {
    layout,
    // Without a prefix, Terraform looks under "/" and finds nothing. So other roots' prefixes are no workspaces.
    list: ({ isExhaustive }) =>
      bucket.list(isExhaustive && !hasPrefix ? "" : path.posix.normalize(`${layout.prefix}/`)),
    showsWorkspace: () => true,
    store: (key) => new OssStateStore(bucket, key, table, log),
  };
  const backend = folderBackend(storage, context);
  return { value: hasPrefix ? backend : refusingDoubtfulWorkspaces(backend, context), diagnostics: [] };
}

/**
 * Without a prefix, a workspace's state has the same key as that of a root whose prefix is the workspace's name. So a
 * migration can neither copy such a state nor leave it behind.
 */
function refusingDoubtfulWorkspaces(backend: Backend, { dialect }: BackendContext): Backend {
  return {
    ...backend,
    async workspaces(options) {
      const listed = await backend.workspaces(options);
      const folders = options?.isExhaustive ? listed.value.filter((name) => name !== defaultWorkspace) : [];
      if (folders.length === 0) return listed;
      return { value: [defaultWorkspace], diagnostics: [doubtfulWorkspaces(folders, commandOf(dialect))] };
    },
  };
}

function doubtfulWorkspaces(folders: readonly string[], command: string): Diagnostic {
  return {
    severity: "error",
    summary: "Cannot tell which states belong to this root",
    detail: `With prefix = "", each of these folders of the bucket is either a workspace of this root or another root's prefix: ${folders.map((name) => quoted(name)).join(", ")}. Nothing was copied.

Put the old backend settings back, and save each workspace of this root with "TF_WORKSPACE=NAME ${command} state pull". Then change the settings, run "${command} init -reconfigure", and store each state with "workspace new" and "state push".`,
  };
}
