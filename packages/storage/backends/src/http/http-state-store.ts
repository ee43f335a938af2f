import { createHash } from "node:crypto";
import type { Diagnostic, Log, WithDiagnostics } from "@landform/diagnostics";
import {
  discardBody,
  type HttpAnswer,
  HttpClient,
  type HttpRequest,
  isHttpProblem,
  readBytes,
  type TlsSettings,
} from "@landform/http";
import {
  formatLockInfoJson,
  type LockAttempt,
  type LockInfo,
  type LockStatus,
  parseLockInfoJson,
  type SnapshotDetails,
  type StateLocking,
  type StateStore,
  type UnlockResult,
} from "@landform/state";
import { isAlreadyStored } from "../already-stored.js";
import type { BackendContext } from "../backend.js";
import { loadingProblem, savingProblem } from "../remote-problems.js";
import { type ContentEtag, findContentEtag, type TaggedBody } from "./content-etag.js";
import { type RetriedAnswer, type RetryRule, withRetries } from "./with-retries.js";

export interface HttpStateSettings extends Address {
  readonly updateMethod: string;
  /** Without: states are not locked. */
  readonly lock?: HttpCall;
  /** Without: locks are never given up. */
  readonly unlock?: HttpCall;
  /** `user:password` */
  readonly credentials?: string;
  /** Sent with each request. */
  readonly headers: Readonly<Record<string, string>>;
  readonly tls: TlsSettings;
  readonly retries: RetryRule;
}

type Address = Pick<HttpRequest, "url" | "path">;

interface HttpCall extends Address {
  readonly method: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** One state, kept by an HTTP server. */
export class HttpStateStore implements StateStore {
  readonly writesUnchanged = false;
  /** GitLab.com allows as few as 100 requests a minute. */
  readonly isRateLimited = true;
  readonly locking?: StateLocking;
  readonly #settings: HttpStateSettings;
  readonly #client: HttpClient;
  readonly #log: Log;
  #held: LockInfo | undefined;
  /** The server has refused a repeated request for the held lock, so granting one means that the lock was gone. */
  #refusesHolder = false;
  /** The lock is no longer this run's. Many servers ignore the ID in an unlock request, and would release another run's. */
  #isGone = false;
  /** The snapshot last read or written. */
  #snapshot: Uint8Array | undefined;
  /** The last download, until the next read examines its ETag. Most commands read only once. */
  #download: TaggedBody | undefined;
  /** Learned from downloads alone, because the ETag in the answer to an upload may describe that answer. */
  #etagOf: ContentEtag | undefined;

  constructor(settings: HttpStateSettings, { dialect, env, log, patience }: BackendContext) {
    this.#settings = { ...settings, retries: { ...settings.retries, patience } };
    this.#client = new HttpClient({ dialect, env, tls: settings.tls });
    this.#log = log;
    const { lock } = settings;
    if (lock !== undefined)
      this.locking = {
        tryLock: (info) => this.#tryLock(lock, info),
        unlock: (id) => this.#unlock(id),
        confirm: () => this.#confirm(lock),
      };
  }

  read(): Promise<WithDiagnostics<Uint8Array | undefined>> {
    this.#etagOf ??= this.#download && findContentEtag(this.#download);
    this.#download = undefined;
    const bytes = this.#snapshot;
    return this.#read(bytes && this.#etagOf && { bytes, etag: this.#etagOf(bytes) });
  }

  /** Download the state, unless the server confirms that it is `expected`. */
  async #read(expected?: TaggedBody): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const headers = { ...(expected && { "If-None-Match": expected.etag }) };
    const answer = await this.#ask("get state", { ...addressOf(this.#settings, undefined), method: "GET", headers });
    if (typeof answer === "string") return unreadable(answer);
    if (answer.status !== 200) discardBody(answer);
    // Any other status may be a refusal of the condition.
    if (expected !== undefined && answer.status !== 200)
      return answer.status === 304 ? { value: expected.bytes, diagnostics: [] } : this.#read();
    if (answer.status === 204 || answer.status === 404) return { value: undefined, diagnostics: [] };
    const bytes = answer.download;
    if (bytes === undefined) return unreadable(refusalOf(answer));
    const etag = answer.headers.get("etag");
    this.#download = etag ? { etag, bytes } : undefined;
    this.#snapshot = bytes.length === 0 ? undefined : bytes;
    return { value: this.#snapshot, diagnostics: [] };
  }

  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    const { updateMethod: method } = this.#settings;
    let conflicts: readonly Diagnostic[] = [];
    const objection = async () => {
      conflicts = (await details?.checkUnchanged?.()) ?? [];
      return conflicts[0]?.summary;
    };
    const call = { ...addressOf(this.#settings, this.#held), method };
    const answer = await this.#ask("upload state", call, snapshot, { signal: details?.signal, objection });
    if (conflicts.length > 0) return conflicts;
    if (typeof answer === "string") return [savingProblem(answer)];
    discardBody(answer);
    const isStored = [200, 201, 204].includes(answer.status) || (await isAlreadyStored(this, snapshot));
    if (isStored) this.#snapshot = snapshot;
    return isStored ? [] : [savingProblem(`HTTP error: ${answer.status}`)];
  }

  async #tryLock(call: HttpCall, info: LockInfo): Promise<LockAttempt> {
    this.#held = undefined;
    let attempt = await this.#requestLock(call, info);
    // Only a second request shows whether one without an answer took the lock.
    if (attempt.kind === "failed" && this.#settings.retries.max === 0) attempt = await this.#requestLock(call, info);
    const isOwn = attempt.kind === "locked" || (attempt.kind === "held" && attempt.holder?.id === info.id);
    if (!isOwn) return attempt;
    this.#held = info;
    this.#isGone = false;
    return { kind: "locked", id: info.id, diagnostics: [] };
  }

  /** The protocol cannot read a lock, but a refused request for it names the holder. */
  async #confirm(call: HttpCall): Promise<LockStatus> {
    const held = this.#held;
    if (held === undefined) return "unknown";
    const attempt = await this.#requestLock(call, held);
    if (attempt.kind === "locked") {
      if (!this.#refusesHolder) return "unknown";
      // Someone has forced the lock open, and the question must not close it again.
      this.#isGone = (await this.#unlock(held.id)).kind === "unlocked";
      return "lost";
    }
    if (attempt.kind === "failed" || !attempt.holder?.id) return "unknown";
    this.#isGone = attempt.holder.id !== held.id;
    this.#refusesHolder = true;
    return this.#isGone ? "lost" : "held";
  }

  async #requestLock(call: HttpCall, info: LockInfo): Promise<LockAttempt> {
    const answer = await this.#ask("lock", call, Buffer.from(formatLockInfoJson(info)));
    if (typeof answer === "string") return { kind: "failed", message: answer };
    if (answer.status === 409 || answer.status === 423) return heldBy(answer, info);
    discardBody(answer);
    if (answer.status !== 200) return { kind: "failed", message: refusalOf(answer) };
    return { kind: "locked", id: info.id, diagnostics: [] };
  }

  async #unlock(id: string): Promise<UnlockResult> {
    const { unlock } = this.#settings;
    const held = this.#held;
    if (unlock === undefined || this.#isGone) return { kind: "unlocked" };
    if (held !== undefined && held.id !== id)
      return { kind: "failed", message: `lock id "${id}" does not match existing lock`, holder: held };
    const body = formatLockInfoJson(held ?? { ...nobody, id });
    const answer = await this.#ask("unlock", unlock, Buffer.from(body));
    if (typeof answer === "string") return { kind: "failed", message: answer };
    discardBody(answer);
    if (answer.status !== 200) return { kind: "failed", message: `Unexpected HTTP response code ${answer.status}` };
    this.#held = undefined;
    return { kind: "unlocked" };
  }

  /** A text: why there is no answer. */
  async #ask(
    what: string,
    call: HttpCall,
    body?: Uint8Array,
    { signal, objection }: Pick<HttpRequest, "signal"> & Pick<RetryRule, "objection"> = {},
  ): Promise<RetriedAnswer | string> {
    const { credentials, retries } = this.#settings;
    this.#log.debug?.(`Executing HTTP remote state request for: ${JSON.stringify(what)}`);
    const headers = {
      ...this.#settings.headers,
      ...call.headers,
      ...(credentials !== undefined && { Authorization: `Basic ${Buffer.from(credentials).toString("base64")}` }),
      ...(body !== undefined && { "Content-Type": "application/json", "Content-MD5": md5(body) }),
    };
    const answer = await withRetries(
      this.#client,
      { ...call, headers, signal, ...(body && { body }) },
      { ...retries, objection },
    );
    if (typeof answer === "string") return `Failed to ${what}: ${answer}`;
    this.#log.debug?.(`HTTP remote state request for ${JSON.stringify(what)} returned status code: ${answer.status}`);
    return answer;
  }
}

const nobody: LockInfo = {
  id: "",
  operation: "",
  info: "",
  who: "",
  version: "",
  created: "0001-01-01T00:00:00Z",
  path: "",
};

function refusalOf({ status }: HttpAnswer): string {
  if (status === 401) return "HTTP remote state endpoint requires auth";
  if (status === 403) return "HTTP remote state endpoint invalid auth";
  return `Unexpected HTTP response code ${status}`;
}

/** The server's answer says who holds the lock. If that can't be told, it is worth while to try again all the same. */
async function heldBy(answer: HttpAnswer, requested: LockInfo): Promise<LockAttempt> {
  const bytes = await readBytes(answer);
  if (isHttpProblem(bytes))
    return {
      kind: "held",
      message: "The state is locked, and the server's answer about the holder could not be read",
      retryLater: true,
    };
  const holder = parseLockInfoJson(bytes.toString());
  return holder === undefined
    ? {
        kind: "held",
        message: "The state is locked, and the server's answer about the holder is not valid lock information",
        retryLater: true,
      }
    : {
        kind: "held",
        message: `HTTP remote state already locked: ID=${holder.id}`,
        holder: withoutEcho(holder, requested),
      };
}

/**
 * GitLab stores only a lock's ID, user and time, and copies the other members from the request that it refuses. They
 * would describe the refused run as the holder. A holder that really has the same values cannot be told from that.
 */
function withoutEcho(holder: LockInfo, requested: LockInfo): LockInfo {
  const isEcho = (["operation", "info", "version", "path"] as const).every((key) => holder[key] === requested[key]);
  return isEcho ? { ...nobody, id: holder.id, who: holder.who, created: holder.created } : holder;
}

/** The address of the state. A write names its lock in the query, whose parameters are then sorted, as in Go. */
function addressOf({ url, path = `${url.pathname}${url.search}` }: Address, held: LockInfo | undefined): Address {
  if (held === undefined) return { url, path };
  const changed = new URL(url);
  changed.searchParams.set("ID", held.id);
  changed.searchParams.sort();
  return { url: changed, path: `${path.replace(/\?.*/, "")}${changed.search.replaceAll("%7E", "~")}` };
}

function md5(bytes: Uint8Array): string {
  return createHash("md5").update(bytes).digest("base64");
}

function unreadable(message: string): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: [loadingProblem(message)] };
}
