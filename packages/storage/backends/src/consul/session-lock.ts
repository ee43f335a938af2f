import { setTimeout } from "node:timers/promises";
import {
  formatLockInfoJson,
  type LockAttempt,
  type LockInfo,
  parseLockInfoJson,
  type StateLocking,
  type StoreResult,
  type UnlockResult,
} from "@landform/state";
import { memberAt } from "../json-document.js";
import { type ConsulClient, type ConsulResult, storeResult } from "./consul-client.js";

/** Consul's client libraries accept a key as a lock only if it has these flags. */
const lockFlags = "3304740253564472344";
const sessionSettings = JSON.stringify({ Name: "landform state lock", TTL: "15s", LockDelay: "5s" });
const renewalIntervalMs = 5000;
/** A stalled renewal must not hold up the next one, because the session lasts for only three intervals. */
const renewalTimeoutMs = 4500;

interface Holder {
  readonly session: string;
  readonly info: LockInfo;
}

/** A lock held by a Consul session. It expires soon after this process ends. Its ID is that of its first session. */
export class SessionLock implements StateLocking {
  readonly endsWithConnection = true;
  readonly #client: ConsulClient;
  readonly #path: string;
  readonly #lockKey: string;
  readonly #infoKey: string;
  #held: Holder | undefined;
  #isLost = false;
  #timer: NodeJS.Timeout | undefined;
  #renewal: Promise<void> | undefined;

  constructor(client: ConsulClient, path: string) {
    this.#client = client;
    this.#path = path;
    this.#lockKey = `${path}/.lock`;
    this.#infoKey = `${path}/.lockinfo`;
  }

  async tryLock(info: LockInfo): Promise<LockAttempt> {
    const attempt = await this.#lockInNewSession(info, undefined);
    if (attempt.kind !== "locked") return attempt;
    this.#isLost = false;
    this.#timer = setInterval(() => void this.#renew(), renewalIntervalMs).unref();
    return attempt;
  }

  async unlock(id: string): Promise<UnlockResult> {
    const isOwn = this.#held?.info.id === id;
    if (isOwn) {
      clearInterval(this.#timer);
      await this.#renewal;
      this.#held = undefined;
    }
    const found = await this.#readHolder();
    if (found.kind !== "ok") return { kind: "failed", message: found.message };
    if (found.value?.info.id !== id) {
      const message = isOwn ? "consul lock was lost" : `lock ID "${id}" does not match existing lock`;
      return { kind: "failed", message, ...(found.value && { holder: found.value.info }) };
    }
    const { session } = found.value;
    const result = await this.#client.transact([
      { Verb: "check-session", Key: this.#lockKey, Session: session },
      { Verb: "delete", Key: this.#infoKey },
      { Verb: "delete", Key: this.#lockKey },
    ]);
    // After a lost answer, the repeated transaction fails its check. Destroying the session releases the lock anyway.
    if (result.kind !== "ok" && result.status !== 409) return { kind: "failed", message: result.message };
    await this.#client.put(`session/destroy/${session}`);
    return { kind: "unlocked" };
  }

  readonly holder = async (): Promise<StoreResult<LockInfo | undefined>> => {
    await this.#renewal;
    let found = await this.#readHolder();
    if (found.kind === "ok" && found.value === undefined && this.#held !== undefined) {
      await this.#renew();
      found = await this.#readHolder();
    }
    return storeResult(found, (holder) => holder?.info);
  };

  #renew(): Promise<void> {
    this.#renewal ??= this.#renewOrReplace().finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal;
  }

  /** A session that expired during an outage is replaced. Other failures are left to the next renewal. */
  async #renewOrReplace(): Promise<void> {
    const held = this.#held;
    if (held === undefined || this.#isLost) return;
    const result = await this.#client.renew(held.session, renewalTimeoutMs);
    if (result.kind === "ok" || result.status !== 404) return;
    // Nobody can lock during the session's lock delay.
    for (let attempts = 0; attempts < 7; attempts++) {
      const attempt = await this.#lockInNewSession(held.info, held.info.id);
      this.#isLost = attempt.kind === "held" && attempt.holder !== undefined;
      if (attempt.kind !== "held" || this.#isLost) return;
      await setTimeout(1000);
    }
  }

  async #lockInNewSession(info: LockInfo, id: string | undefined): Promise<LockAttempt> {
    const created = await this.#client.put("session/create", sessionSettings);
    if (created.kind !== "ok") return { kind: "failed", message: created.message };
    const session = String(memberAt(created.value, "ID"));
    const holder = { session, info: { ...info, id: id ?? session, path: this.#path } };
    const attempt = await this.#acquire(holder);
    if (attempt.kind === "locked") this.#held = holder;
    else await this.#client.put(`session/destroy/${session}`);
    return attempt;
  }

  async #acquire({ session, info }: Holder): Promise<LockAttempt> {
    const acquired = await this.#client.put(`kv/${this.#lockKey}`, "", { acquire: session, flags: lockFlags });
    if (acquired.kind !== "ok") return { kind: "failed", message: acquired.message };
    if (acquired.value !== true) return this.#conflict();
    const json = formatLockInfoJson({ ...info, info: `${info.info} consul session: ${session}`.trimStart() });
    const recorded = await this.#client.put(`kv/${this.#infoKey}`, json);
    if (recorded.kind !== "ok") return { kind: "failed", message: recorded.message };
    return { kind: "locked", id: info.id, diagnostics: [] };
  }

  async #conflict(): Promise<LockAttempt> {
    const found = await this.#readHolder();
    const holder = found.kind === "ok" && found.value?.info;
    return { kind: "held", message: "the state is already locked", retryLater: true, ...(holder && { holder }) };
  }

  /** The description outlives an expired session, so it counts only if it names the session that has the lock. */
  async #readHolder(): Promise<ConsulResult<Holder | undefined>> {
    const lock = await this.#client.get(this.#lockKey);
    if (lock.kind !== "ok") return lock;
    const session = lock.value?.session;
    if (session === undefined) return { kind: "ok", value: undefined };
    const entry = await this.#client.get(this.#infoKey);
    if (entry.kind !== "ok") return entry;
    const described = parseLockInfoJson(entry.value?.bytes.toString() ?? "");
    const isCurrent = described !== undefined && (described.id === session || described.info.endsWith(session));
    const info = isCurrent
      ? { ...described, info: described.info.replace(/ consul session: \S+$/, "") }
      : { ...undescribed, id: session, path: this.#path };
    return { kind: "ok", value: { session, info } };
  }
}

const undescribed = { operation: "", info: "", who: "", version: "", created: "0001-01-01T00:00:00Z" };
