import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import {
  type HistoryProblem,
  type HistoryResult,
  overrideStore,
  type SideObjects,
  type StateHistory,
  type StateLocking,
  type StateStore,
  type StoreResult,
} from "@landform/state";
import type { Backend } from "./backend.js";
import type { Watchdog } from "./watchdog.js";

/** A backend whose calls all end in time, as do those of its remote stores. */
export function watchBackend(backend: Backend, watchdog: Watchdog): Backend {
  const { hasWorkspaces, mapping } = backend;
  const { openRemote } = backend;
  return {
    hasWorkspaces,
    ...(mapping && { mapping }),
    workspaces: (options) =>
      watchdog.watch(
        () => backend.workspaces(options),
        (error) => ({ value: [], diagnostics: [error] }),
      ),
    async open(workspace) {
      const { value: store, diagnostics } = await watchdog.watch(() => backend.open(workspace), withoutValue);
      return { value: store === undefined || store.writesUnchanged ? store : watchStore(store, watchdog), diagnostics };
    },
    ...(openRemote && {
      openRemote: (workspace) => watchdog.watch(() => openRemote.call(backend, workspace), withoutValue),
    }),
    deleteWorkspace: (workspace, options) =>
      watchdog.watch(
        () => backend.deleteWorkspace(workspace, options),
        (error) => [error],
      ),
  };
}

export function withoutValue(error: Diagnostic): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: [error] };
}

function watchStore(store: StateStore, watchdog: Watchdog): StateStore {
  const { locking, sideObjects, history } = store;
  /** Set while a write that timed out could still arrive, and replace a later one. */
  let abandoned: readonly Diagnostic[] | undefined;
  return overrideStore(store, {
    read: (options) => watchdog.watch(() => store.read(options), withoutValue),
    async write(snapshot, details) {
      if (abandoned !== undefined) return abandoned;
      const cancel = new AbortController();
      const write = () =>
        store.write(snapshot, details && { ...details, signal: cancel.signal }).finally(() => {
          abandoned = undefined;
        });
      return watchdog.watch(write, (error) => {
        abandoned = [error];
        cancel.abort();
        return [error];
      });
    },
    ...(locking && { locking: watchLocking(locking, watchdog) }),
    ...(sideObjects && { sideObjects: watchSideObjects(sideObjects, watchdog) }),
    ...(history && { history: watchHistory(history, watchdog) }),
  });
}

function watchLocking(locking: StateLocking, watchdog: Watchdog): StateLocking {
  const { holder, confirm, beginChanges } = locking;
  return {
    endsWithConnection: locking.endsWithConnection === true,
    endsWithProcess: locking.endsWithProcess === true,
    tryLock: (info) => watchdog.watch(() => locking.tryLock(info), failed),
    unlock: (id, options) => watchdog.watch(() => locking.unlock(id, options), failed),
    ...(holder && { holder: () => watchdog.watch(() => holder.call(locking), failed) }),
    ...(beginChanges && { beginChanges: () => watchdog.watch<StoreResult<void>>(beginChanges.bind(locking), failed) }),
    ...(confirm && { confirm: () => watchdog.watch(confirm.bind(locking), () => "unknown" as const) }),
  };
}

function watchSideObjects(objects: SideObjects, watchdog: Watchdog): SideObjects {
  return {
    endWithState: objects.endWithState === true,
    encryption: objects.encryption,
    put: (name, data) => watchdog.watch(() => objects.put(name, data), failed),
    get: (name) => watchdog.watch(() => objects.get(name), failed),
    list: () => watchdog.watch(() => objects.list(), failed),
    delete: (name) => watchdog.watch(() => objects.delete(name), failed),
  };
}

function watchHistory(history: StateHistory, watchdog: Watchdog): StateHistory {
  const { softDeleted } = history;
  const timedOut = (problem: Diagnostic): HistoryProblem => ({ kind: "failed", problem });
  async function* watchEach<T>(items: AsyncIterable<HistoryResult<T>>): AsyncIterable<HistoryResult<T>> {
    const iterator = items[Symbol.asyncIterator]();
    for (;;) {
      const next = await watchdog.watch(
        () => iterator.next(),
        (problem) => ({ value: timedOut(problem) }),
      );
      if (next.done === true) return;
      yield next.value;
      if (next.value.kind !== "done") return;
    }
  }
  return {
    hasUnmarkedSecrets: history.hasUnmarkedSecrets === true,
    entries: (since) => watchEach(history.entries(since)),
    versions: () => watchEach(history.versions()),
    serialOf: (id) => watchdog.watch(() => history.serialOf(id), timedOut),
    read: (id) => watchdog.watch(() => history.read(id), timedOut),
    softDeleted: softDeleted && (() => watchdog.watch(softDeleted, () => undefined)),
  };
}

function failed({ detail }: Diagnostic): { readonly kind: "failed"; readonly message: string } {
  return { kind: "failed", message: detail };
}
