import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { expect } from "vitest";
import { HeldLock } from "../../packages/run/project/src/state/lock/held-lock.js";
import { sleep, timed } from "./fake-clock.js";
import { MemoryStateServer } from "./memory-state-server.js";

export const otherLock = { ...newLockInfo("apply", dialects.tofu), id: "other", who: "ann@laptop" };

export const refuse = async () => ({ kind: "failed", message: "refused" });

/** A run with a lease of 60 seconds. Change its `store`, `locking` or `sideObjects` to get another kind of backend. */
export function newRun(server = new MemoryStateServer(), options = {}) {
  const store = server.connect();
  const warnings = [];
  const notify = ({ summary, detail }) => warnings.push(`${summary}: ${detail}`);
  const defaults = { dialect: dialects.tofu, operation: "test", leaseMs: 60_000, timeoutMs: 0, notify };
  /** Needs `useFakeClock`. */
  const acquire = async () => {
    const { result, seconds } = await timed(HeldLock.acquire(store, { ...defaults, ...options }));
    return { lock: result.value, errors: result.diagnostics, seconds };
  };
  const hold = async () => (await acquire()).lock ?? expect.unreachable("The run did not get the lock.");
  return { server, store, locking: store.locking, sideObjects: store.sideObjects, warnings, acquire, hold };
}

/** The next request of this kind takes `seconds` to reach the server. */
export function delayRequest(service, name: string, seconds: number): void {
  const request = service[name];
  service[name] = (...args) => {
    service[name] = request;
    return sleep(seconds).then(() => request(...args));
  };
}

/** The server handles the next request of this kind at once, but its answer takes `seconds`. */
export function delayAnswer(service, name: string, seconds: number): void {
  const request = service[name];
  service[name] = async (...args) => {
    service[name] = request;
    const answer = await request(...args);
    await sleep(seconds);
    return answer;
  };
}

/** Another run gets the lock as soon as `run` releases one. Like some real servers, this one ignores the ID. */
export function loseRaceAfterUnlock({ server, locking }): void {
  locking.unlock = async () => {
    server.lock = server.lock === otherLock ? undefined : otherLock;
    return { kind: "unlocked" };
  };
}
