import {
  formatLockInfoJson,
  type LockAttempt,
  type LockInfo,
  parseLockInfoJson,
  type StateLocking,
  type UnlockResult,
} from "@landform/state";
import { memberAt } from "../json-document.js";
import type { ConsulClient } from "./consul-client.js";

/** Consul's client libraries accept a key as a lock only if it has these flags. */
const lockFlags = "3304740253564472344";
const sessionSettings = JSON.stringify({ Name: "landform state lock", TTL: "15s", LockDelay: "5s" });
const renewalIntervalMs = 5000;

/** A lock held by a Consul session, whose ID is the lock's. It expires soon after this process ends. */
export class SessionLock implements StateLocking {
  readonly #client: ConsulClient;
  readonly #path: string;
  readonly #lockKey: string;
  readonly #infoKey: string;
  #session: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #renewal: Promise<void> | undefined;

  constructor(client: ConsulClient, path: string) {
    this.#client = client;
    this.#path = path;
    this.#lockKey = `${path}/.lock`;
    this.#infoKey = `${path}/.lockinfo`;
  }

  async tryLock(info: LockInfo): Promise<LockAttempt> {
    const attempt = await this.#lockInNewSession(info);
    if (attempt.kind !== "locked") return attempt;
    this.#timer = setInterval(() => {
      this.#renewal ??= this.#renew(info);
    }, renewalIntervalMs).unref();
    return attempt;
  }

  async unlock(id: string): Promise<UnlockResult> {
    clearInterval(this.#timer);
    await this.#renewal;
    const session = this.#session ?? id;
    const mismatch = this.#session ? "consul lock was lost" : `lock ID "${id}" does not match existing lock`;
    this.#session = undefined;
    const result = await this.#client.transact([
      { Verb: "check-session", Key: this.#lockKey, Session: session },
      { Verb: "delete", Key: this.#infoKey },
      { Verb: "delete", Key: this.#lockKey },
    ]);
    if (result.kind !== "ok") return { kind: "failed", message: result.status === 409 ? mismatch : result.message };
    await this.#client.put(`session/destroy/${session}`);
    return { kind: "unlocked" };
  }

  /** A session that expired during an outage is replaced. Other failures are left to the next renewal. */
  async #renew(info: LockInfo): Promise<void> {
    const result = await this.#client.put(`session/renew/${this.#session}`);
    if (result.kind !== "ok" && result.status === 404) await this.#lockInNewSession(info);
    this.#renewal = undefined;
  }

  async #lockInNewSession(info: LockInfo): Promise<LockAttempt> {
    const created = await this.#client.put("session/create", sessionSettings);
    if (created.kind !== "ok") return { kind: "failed", message: created.message };
    const id = String(memberAt(created.value, "ID"));
    const attempt = await this.#acquire({ ...info, id, info: `consul session: ${id}`, path: this.#path });
    if (attempt.kind === "locked") this.#session = id;
    else await this.#client.put(`session/destroy/${id}`);
    return attempt;
  }

  async #acquire(info: LockInfo): Promise<LockAttempt> {
    const acquired = await this.#client.put(`kv/${this.#lockKey}`, "", { acquire: info.id, flags: lockFlags });
    if (acquired.kind !== "ok") return { kind: "failed", message: acquired.message };
    if (acquired.value !== true) return this.#conflict();
    const recorded = await this.#client.put(`kv/${this.#infoKey}`, formatLockInfoJson(info));
    if (recorded.kind !== "ok") return { kind: "failed", message: recorded.message };
    return { kind: "locked", id: info.id, diagnostics: [] };
  }

  async #conflict(): Promise<LockAttempt> {
    const entry = await this.#client.get(this.#infoKey);
    const holder = entry.kind === "ok" && entry.value && parseLockInfoJson(entry.value.bytes.toString());
    return { kind: "held", message: "the state is already locked", retryLater: true, ...(holder && { holder }) };
  }
}
