import path from "node:path";
import { compareStrings } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { StateStore, StoreResult } from "@landform/state";
import { type Backend, type BackendContext, defaultWorkspace, type ListOptions } from "../backend.js";
import { makeWorkspace } from "../make-workspace.js";
import { problem } from "../remote-problems.js";
import { cleanPrefix, type FolderLayout, stateKey } from "./folder-layout.js";
import { lockedStates } from "./storage.js";

export interface FolderStorage {
  readonly layout: FolderLayout;
  /** A listing may lack a new object, so only reading a state shows whether it exists. */
  readonly listsLate?: boolean;
  /** The whole keys among which workspaces are looked for. */
  list(options: ListOptions): Promise<StoreResult<readonly string[]>>;
  /** Whether Terraform takes the object's folder for a workspace, whichever root has written it. */
  showsWorkspace(key: string): boolean;
  store(key: string): StateStore & { delete(): Promise<readonly Diagnostic[]> };
}

/** A backend with a folder for each workspace, on a service without conditional writes. */
export function folderBackend(storage: FolderStorage, context: BackendContext): Backend {
  const { layout } = storage;
  const folder = cleanPrefix(path.posix.join(layout.prefix || ".", "/"));
  const keyOf = (workspace: string): string => stateKey(layout, workspace);
  const folderOf = (key: string): string => /^[^/]+(?=\/)/.exec(key.slice(folder.length))?.[0] ?? defaultWorkspace;

  const workspaces: Backend["workspaces"] = async (options = {}) => {
    const listed = await storage.list(options);
    if (listed.kind !== "done") return { value: [defaultWorkspace], diagnostics: [problem(listed.message)] };
    const keys = listed.value.filter((key) => key.startsWith(folder) && key !== keyOf(defaultWorkspace));
    const states = [...keys, ...(options.withLocked ? lockedStates(keys, ".tflock") : [])];
    const own = states.filter((key) => keyOf(folderOf(key)) === key).map(folderOf);
    const value = [...new Set([defaultWorkspace, ...own.sort(compareStrings)])];
    return { value, selectable: keys.filter(storage.showsWorkspace).map(folderOf), diagnostics: [] };
  };

  return {
    hasWorkspaces: true,
    workspaces,
    async open(workspace) {
      const store = storage.store(keyOf(workspace));
      if (workspace === defaultWorkspace || context.readOnly === true) return { value: store, diagnostics: [] };
      const { value, diagnostics } = storage.listsLate ? await store.read() : await workspaces();
      if (diagnostics.length > 0) return { value: undefined, diagnostics };
      const exists = Array.isArray(value) ? value.includes(workspace) : value !== undefined;
      return exists ? { value: store, diagnostics } : makeWorkspace(store, context);
    },
    async deleteWorkspace(workspace, { evenDefault } = {}) {
      const isRefused = keyOf(workspace) === keyOf(defaultWorkspace) && !(evenDefault && workspace !== "");
      return isRefused ? [problem("can't delete default state")] : storage.store(keyOf(workspace)).delete();
    },
  };
}
