import type { StateStore } from "./state-store.js";

/** `store` with some members replaced. The others follow it, because a store learns about its server during a run. */
export function overrideStore(
  store: StateStore,
  overrides: Partial<Pick<StateStore, "read" | "write" | "locking" | "sideObjects" | "history">>,
): StateStore {
  const { locking, sideObjects, versions, history, versionId, notePlace, writeBackup, checkWritable, checkUse } = store;
  return {
    writesUnchanged: store.writesUnchanged,
    isRateLimited: store.isRateLimited === true,
    isInMemory: store.isInMemory === true,
    get writesConditionally() {
      return store.writesConditionally === true;
    },
    get snapshotIntervalMs() {
      return store.snapshotIntervalMs ?? 0;
    },
    read: (options) => store.read(options),
    write: (snapshot, details) => store.write(snapshot, details),
    ...(checkUse && { checkUse: checkUse.bind(store) }),
    ...(checkWritable && { checkWritable: checkWritable.bind(store) }),
    ...(writeBackup && { writeBackup: writeBackup.bind(store) }),
    ...(locking && { locking }),
    ...(sideObjects && { sideObjects }),
    ...(versions && { versions }),
    ...(history && { history }),
    ...(versionId && { versionId: versionId.bind(store) }),
    ...(notePlace && { notePlace }),
    ...overrides,
  };
}
