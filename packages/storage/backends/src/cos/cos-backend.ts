import path from "node:path";
import { compareStrings, type Value } from "@landform/cty";
import { type Backend, type BackendContext, type CreatedBackend, defaultWorkspace } from "../backend.js";
import { makeWorkspace } from "../make-workspace.js";
import { notConfigured } from "../object-storage/storage-backend.js";
import { problem } from "../remote-problems.js";
import type { Connection } from "./cloud-api.js";
import { connect } from "./connect.js";
import { CosBucket } from "./cos-bucket.js";
import { type KeyLayout, stateKey } from "./cos-locator.js";
import { readCosSettings } from "./cos-settings.js";
import { CosStateStore } from "./cos-state-store.js";

export async function createCosBackend(config: Value, context: BackendContext): Promise<CreatedBackend> {
  const settings = readCosSettings(config, context);
  if (typeof settings === "string") return notConfigured("cos", { message: settings });
  return { value: cosBackend(connect(settings, context)), diagnostics: [] };
}

/** The default workspace has the key `PREFIX/KEY`, and each other one `PREFIX/NAME/KEY`. */
function cosBackend(connection: Connection): Backend {
  const { settings, context } = connection;
  const storeOf = (workspace: string) => new CosStateStore(connection, stateKey(settings, workspace));
  return {
    hasWorkspaces: true,
    async workspaces() {
      // No slash is added, so that a policy that admits Terraform's listing admits this one.
      const keys = await new CosBucket(connection).list(normalized(settings.prefix));
      if (keys.kind !== "done") return { value: [defaultWorkspace], diagnostics: [problem(keys.message)] };
      const names = keys.value.flatMap((key) => workspaceAt(key, settings) ?? []);
      return { value: [defaultWorkspace, ...names.sort(compareStrings)], diagnostics: [] };
    },
    async open(workspace) {
      const store = storeOf(workspace);
      if (workspace === defaultWorkspace || context.readOnly === true) return { value: store, diagnostics: [] };
      const { value: snapshot, diagnostics } = await store.read();
      if (diagnostics.length > 0) return { value: undefined, diagnostics };
      return snapshot === undefined ? makeWorkspace(store, context) : { value: store, diagnostics };
    },
    async deleteWorkspace(workspace, { evenDefault } = {}) {
      const isDefault = stateKey(settings, workspace) === stateKey(settings, defaultWorkspace);
      return isDefault && !evenDefault ? [problem("can't delete default state")] : storeOf(workspace).delete();
    },
  };
}

/** The workspace, other than the default one, whose state has this key. */
function workspaceAt(key: string, layout: KeyLayout): string | undefined {
  const depth = normalized(layout.prefix).split("/").filter(Boolean).length;
  const name = key.split("/")[depth];
  return name && name !== defaultWorkspace && stateKey(layout, name) === key ? name : undefined;
}

function normalized(prefix: string): string {
  return path.posix.normalize(prefix).replace(/^\.\/?$/, "");
}
