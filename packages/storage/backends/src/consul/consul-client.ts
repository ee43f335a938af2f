import { HttpClient, isHttpProblem, retryAfterMs } from "@landform/http";
import type { StoreResult } from "@landform/state";
import type { BackendContext } from "../backend.js";
import { memberAt, parseDocument } from "../json-document.js";
import { longestRetryAfterMs, noPatience, type Patience } from "../patience.js";
import { readStateBytes } from "../state-size.js";
import type { ConsulSettings } from "./consul-settings.js";

export interface ConsulError {
  readonly kind: "consulError";
  readonly status?: number;
  readonly message: string;
  /** The wait that the answer has asked for. */
  readonly askedMs?: number | undefined;
  readonly isTemporary?: boolean;
}

export type ConsulResult<T> = { readonly kind: "ok"; readonly value: T } | ConsulError;

export interface Entry {
  readonly bytes: Buffer;
  readonly modifyIndex: number;
  /** The session that has locked the key. */
  readonly session: string | undefined;
}

/** A key/value operation in a transaction. `Value` is in base64. */
export interface Operation {
  readonly Verb: "cas" | "check-session" | "delete" | "delete-tree" | "set";
  readonly Key: string;
  readonly Value?: string;
  readonly Index?: number;
  readonly Session?: string;
}

type Query = Readonly<Record<string, string>>;

interface CallOptions {
  readonly query?: Query;
  readonly body?: string | Uint8Array;
  readonly signal?: AbortSignal;
}

export function consulError(message: string): ConsulError {
  return { kind: "consulError", message };
}

export function storeResult<T, U>(result: ConsulResult<T>, decode: (value: T) => U): StoreResult<U> {
  if (result.kind === "ok") return { kind: "done", value: decode(result.value) };
  return { kind: result.status === 403 ? "denied" : "failed", message: result.message };
}

const retryDelaysMs = [250, 1000, 2000];
const stallMs = 20_000;

/** Requests to the HTTP API of a Consul agent. A request is repeated if its answer is lost or the cluster is unavailable. */
export class ConsulClient {
  readonly #settings: ConsulSettings;
  readonly #http: HttpClient;
  readonly #patience: Patience;

  constructor(settings: ConsulSettings, { dialect, env, patience = noPatience }: BackendContext) {
    this.#patience = patience;
    this.#settings = settings;
    this.#http = new HttpClient({ dialect, env, tls: settings.tls, socketPath: settings.socketPath });
  }

  /** The value is undefined if the key does not exist. */
  async get(key: string): Promise<ConsulResult<Entry | undefined>> {
    const result = await this.#call("GET", `kv/${key}`);
    if (result.kind !== "ok") return result.status === 404 ? { kind: "ok", value: undefined } : result;
    const modifyIndex = memberAt(result.value, 0, "ModifyIndex");
    if (typeof modifyIndex !== "number") return consulError("Consul's response is malformed");
    const bytes = Buffer.from(String(memberAt(result.value, 0, "Value") ?? ""), "base64");
    const session = memberAt(result.value, 0, "Session");
    return { kind: "ok", value: { bytes, modifyIndex, session: typeof session === "string" ? session : undefined } };
  }

  /** The keys that start with `prefix` and have no slash after it. */
  async keys(prefix: string): Promise<ConsulResult<readonly string[]>> {
    const result = await this.#call("GET", `kv/${prefix}`, { query: { keys: "", separator: "/" } });
    if (result.kind !== "ok") return result.status === 404 ? { kind: "ok", value: [] } : result;
    const keys = Array.isArray(result.value) ? result.value.map(String) : [];
    return { kind: "ok", value: keys.filter((key) => !key.endsWith("/")) };
  }

  put(path: string, body: string | Uint8Array = "", query: Query = {}): Promise<ConsulResult<unknown>> {
    return this.#call("PUT", path, { query, body });
  }

  /** Gives up after `timeoutMs`, with all its attempts. The status is 404 if the session has ended. */
  renew(session: string, timeoutMs: number): Promise<ConsulResult<unknown>> {
    return this.#call("PUT", `session/renew/${session}`, { signal: AbortSignal.timeout(timeoutMs) });
  }

  delete(key: string): Promise<ConsulResult<unknown>> {
    return this.#call("DELETE", `kv/${key}`);
  }

  /** Apply all operations or none. A failed condition gives the status 409. */
  transact(operations: readonly Operation[]): Promise<ConsulResult<unknown>> {
    return this.put("txn", JSON.stringify(operations.map((KV) => ({ KV }))));
  }

  #call(method: string, path: string, options: CallOptions = {}): Promise<ConsulResult<unknown>> {
    const { signal } = options;
    // An aborted request must not count as an answer of the server.
    const isUnanswered = (result: ConsulResult<unknown>): boolean => isTemporary(result) || signal?.aborted === true;
    return this.#patience.outlast(() => this.#send(method, path, options), isUnanswered, {
      signal,
      retries: retryDelaysMs.length,
      retryWaitMs: (result, attempts) => Math.max(retryDelaysMs[attempts - 1] ?? 0, askedWaitMs(result) ?? 0),
      askedWaitMs,
      stallMs,
    });
  }

  async #send(method: string, path: string, { query = {}, body, signal }: CallOptions): Promise<ConsulResult<unknown>> {
    const url = new URL(this.#settings.url);
    url.pathname += path.split("/").map(encodeURIComponent).join("/");
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    const { headers } = this.#settings;
    // A redirect would take the token header to another host.
    const answer = await this.#http.send({ url, method, headers, redirects: 0, signal, ...(body && { body }) });
    if (isHttpProblem(answer)) return { ...consulError(answer.message), isTemporary: answer.isTemporary };
    const bytes = await readStateBytes(answer);
    if (isHttpProblem(bytes)) return { ...consulError(bytes.message), isTemporary: bytes.isTemporary };
    const { status } = answer;
    const value = parseDocument(bytes);
    if (status === 200) return { kind: "ok", value };
    const reason = String(memberAt(value, "Errors", 0, "What") ?? bytes).trim();
    const askedMs = retryAfterMs(answer.headers, longestRetryAfterMs);
    return {
      ...consulError(`Unexpected response code: ${status} (${reason})`),
      status,
      askedMs,
      isTemporary: status === 429 || status >= 500,
    };
  }
}

function askedWaitMs(result: ConsulResult<unknown>): number | undefined {
  return result.kind === "ok" ? undefined : result.askedMs;
}

function isTemporary(result: ConsulResult<unknown>): boolean {
  return result.kind !== "ok" && result.isTemporary === true;
}
