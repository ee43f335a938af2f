import type { Diagnostic } from "@landform/diagnostics";
import type { SideObjects, StateLocking, StateStore } from "@landform/state";
import { formatSeconds, type Notify } from "./recovery-settings.js";

const longestSilenceMs = 15_000;
/** After a timeout, the calls that clean up get only this long, so that their waits do not add up. */
const lastChanceMs = 5000;

/** Reports a backend that does not answer, and gives up on it. */
export class Watchdog {
  readonly #timeoutMs: number;
  readonly #notify: Notify;
  #hasWarned = false;
  #gaveUpAt = Number.NEGATIVE_INFINITY;

  constructor(timeoutMs: number, notify: Notify) {
    this.#timeoutMs = timeoutMs;
    this.#notify = notify;
  }

  /** The result of `call`, or of `onTimeout` if it takes too long. */
  async watch<T>(call: () => Promise<T>, onTimeout: (error: Diagnostic) => T): Promise<T> {
    const isFailing = performance.now() - this.#gaveUpAt < 2 * lastChanceMs;
    const timeoutMs = isFailing ? Math.min(this.#timeoutMs, lastChanceMs) : this.#timeoutMs;
    const silenceMs = Math.min(longestSilenceMs, this.#timeoutMs / 2);
    const timers = [setTimeout(() => this.#warn(silenceMs), silenceMs)];
    const timeout = new Promise<T>((resolve) => {
      const giveUp = () => {
        this.#gaveUpAt = performance.now();
        resolve(onTimeout(backendTimeout(this.#timeoutMs)));
      };
      timers.push(setTimeout(giveUp, timeoutMs));
    });
    try {
      const answer = call().finally(() => {
        this.#hasWarned = false;
        this.#gaveUpAt = Number.NEGATIVE_INFINITY;
      });
      return await Promise.race([answer, timeout]);
    } finally {
      for (const timer of timers) clearTimeout(timer);
    }
  }

  #warn(silenceMs: number): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    const detail = `A request to the state backend has had no answer for ${formatSeconds(silenceMs)}. The run gives up on it after ${formatSeconds(this.#timeoutMs)}.`;
    this.#notify({
      severity: "warning",
      summary: "The state backend is not answering",
      detail,
      extra: { kind: "backendTimeout" },
    });
  }
}

/** A remote store whose calls all end in time. `beforeWrite` returns the errors that forbid a write. */
export function watchStore(
  store: StateStore,
  watchdog: Watchdog,
  beforeWrite: () => Promise<readonly Diagnostic[]>,
): StateStore {
  const { locking, sideObjects, writeBackup } = store;
  /** Set while a write that timed out could still arrive, and replace a later one. */
  let abandoned: readonly Diagnostic[] | undefined;
  return {
    writesUnchanged: store.writesUnchanged,
    writesConditionally: store.writesConditionally === true,
    get snapshotIntervalMs() {
      return store.snapshotIntervalMs ?? 0;
    },
    checkUse: (use) => store.checkUse?.(use) ?? [],
    read: () =>
      watchdog.watch(
        () => store.read(),
        (error) => ({ value: undefined, diagnostics: [error] }),
      ),
    async write(snapshot, details) {
      const problems = abandoned ?? (await beforeWrite());
      if (problems.length > 0) return problems;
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
    ...(writeBackup && { writeBackup: writeBackup.bind(store) }),
    ...(locking && { locking: watchLocking(locking, watchdog) }),
    ...(sideObjects && { sideObjects: watchSideObjects(sideObjects, watchdog) }),
  };
}

function watchLocking(locking: StateLocking, watchdog: Watchdog): StateLocking {
  const { holder, confirm } = locking;
  return {
    hidesHolder: locking.hidesHolder === true,
    tryLock: (info) => watchdog.watch(() => locking.tryLock(info), failed),
    unlock: (id) => watchdog.watch(() => locking.unlock(id), failed),
    ...(holder && { holder: () => watchdog.watch(holder.bind(locking), failed) }),
    ...(confirm && { confirm: () => watchdog.watch(confirm.bind(locking), () => "unknown" as const) }),
  };
}

function watchSideObjects(objects: SideObjects, watchdog: Watchdog): SideObjects {
  return {
    put: (name, data) => watchdog.watch(() => objects.put(name, data), failed),
    get: (name) => watchdog.watch(() => objects.get(name), failed),
    list: () => watchdog.watch(() => objects.list(), failed),
    delete: (name) => watchdog.watch(() => objects.delete(name), failed),
  };
}

function failed({ detail }: Diagnostic): { readonly kind: "failed"; readonly message: string } {
  return { kind: "failed", message: detail };
}

function backendTimeout(timeoutMs: number): Diagnostic {
  const detail = `The state backend did not answer within ${formatSeconds(timeoutMs)}. Check the service and the network, or set LANDFORM_BACKEND_TIMEOUT to a higher number of seconds.`;
  return {
    severity: "error",
    summary: "The state backend is not answering",
    detail,
    extra: { kind: "backendTimeout" },
  };
}
