import { type Backend, defaultWorkspace } from "@landform/backends";
import type { LockInfo, StateStore } from "@landform/state";

/** A backend with workspaces and locks that keeps its states in memory. Several projects may share one. */
export function memoryBackend(): Backend {
  const stores = new Map<string, StateStore>();
  return {
    hasWorkspaces: true,
    workspaces: async () => ({
      value: [...new Set([defaultWorkspace, ...[...stores.keys()].sort()])],
      diagnostics: [],
    }),
    async open(workspace) {
      const store = stores.get(workspace) ?? memoryStore();
      stores.set(workspace, store);
      return { value: store, diagnostics: [] };
    },
    async deleteWorkspace(workspace) {
      stores.delete(workspace);
      return [];
    },
  };
}

function memoryStore(): StateStore {
  let stored: Uint8Array | undefined;
  let holder: LockInfo | undefined;
  return {
    writesUnchanged: false,
    isInMemory: true,
    read: async () => ({ value: stored, diagnostics: [] }),
    async write(snapshot) {
      stored = snapshot;
      return [];
    },
    locking: {
      holder: async () => ({ kind: "done", value: holder }),
      async tryLock(info) {
        if (holder !== undefined) return { kind: "held", message: "the state is locked", holder };
        holder = info;
        return { kind: "locked", id: info.id, diagnostics: [] };
      },
      async unlock(id) {
        if (holder?.id !== id) return { kind: "failed", message: `the state has no lock with the ID ${id}` };
        holder = undefined;
        return { kind: "unlocked" };
      },
    },
  };
}
