import { setTimeout } from "node:timers/promises";
import { timeoutSignal } from "@landform/diagnostics";
import { retry } from "@landform/system";
import { decodeResponse } from "./decode-response.js";
import { type HttpProblem, isHttpProblem, requestProblem, withoutPassword } from "./http-problem.js";
import type { HttpAnswer, HttpClientOptions, HttpRequest } from "./http-request.js";
import { resolveLiteralUrl } from "./literal-url.js";
import { backoffMs, isBusy, retryAfterMs } from "./retry-waits.js";
import { Silence } from "./silence.js";
import type { Transport } from "./transport.js";
import { credentialsHeader } from "./url-credentials.js";
import { userAgent } from "./user-agent.js";

export type { HttpAnswer, HttpClientOptions, HttpRequest, TlsSettings } from "./http-request.js";

const usualRedirects = 10;
const firstBackoffMs = 1000;
const longestBackoffMs = 30_000;
const longestRetryAfterMs = 5 * 60_000;

/** An HTTP client that behaves like Go's. It keeps connections open, so share one within a run. */
export class HttpClient {
  readonly #options: HttpClientOptions;
  #transport: Promise<Transport> | undefined;

  constructor(options: HttpClientOptions) {
    this.#options = options;
  }

  /** Never rejects: a failure is a problem. Every status is an answer, except 429 and 5xx when `retries` is set. */
  async send(given: HttpRequest): Promise<HttpAnswer | HttpProblem> {
    const request = { ...given, signal: given.signal ?? this.#options.signal };
    if (request.retries === undefined) return this.#follow(request);
    let attempts = 0;
    const attempt = async (): Promise<HttpAnswer | HttpProblem> => {
      attempts++;
      const outcome = await this.#follow(request);
      if (!isHttpProblem(outcome) && isTemporary(outcome)) discardBody(outcome);
      return outcome;
    };
    const outcome = await retry(attempt, {
      retries: request.retries,
      isTemporary: (each) => isTemporary(each) && request.signal?.aborted !== true,
      wait: (each) => this.#pause(waitMs(each, attempts), request.signal),
    });
    if (!isTemporary(outcome)) return outcome;
    if (isHttpProblem(outcome)) return { ...outcome, attempts };
    const { status, statusLine, url } = outcome;
    const message = `${statusLine} returned from ${this.#options.dialect.name === "tofu" ? withoutPassword(url) : url.host}`;
    return { kind: "httpProblem", message, status, attempts, isTemporary: true };
  }

  /** Ends early after an abort, which the next attempt reports. */
  #pause(ms: number, signal: AbortSignal | undefined): Promise<unknown> {
    return this.#options.pause?.(ms) ?? setTimeout(ms, undefined, { signal }).catch(() => undefined);
  }

  async #follow(request: HttpRequest): Promise<HttpAnswer | HttpProblem> {
    const { url, redirects = usualRedirects } = request;
    let current = request;
    for (let left = redirects; ; left--) {
      const answer = await this.#exchange(current);
      if (isHttpProblem(answer) || redirects === 0) return answer;
      const next = redirectOf(answer, current);
      if (next === undefined) return answer;
      discardBody(answer);
      if (left === 0) return { ...requestProblem("GET", next.url, tooMany(redirects)), isTemporary: false };
      current = isSameSite(url, next.url) ? next : withoutCredentials(next);
    }
  }

  async #exchange(request: HttpRequest): Promise<HttpAnswer | HttpProblem> {
    const { url, path = `${url.pathname}${url.search}`, method = "GET", body, timeoutMs } = request;
    if (url.protocol !== "http:" && url.protocol !== "https:") {
      const scheme = `unsupported protocol scheme "${url.protocol.slice(0, -1)}"`;
      return { ...requestProblem(method, url, new Error(scheme)), isTemporary: false };
    }
    const decodesGzip =
      method !== "HEAD" && !Object.keys(request.headers ?? {}).some((name) => /^(accept-encoding|range)$/i.test(name));
    const headers = {
      ...(decodesGzip && { "Accept-Encoding": "gzip" }),
      ...(body !== undefined && { "Content-Length": String(Buffer.byteLength(body)) }),
      ...credentialsHeader("Authorization", url),
      ...withUserAgent(request.headers ?? {}, this.#options),
    };
    try {
      this.#transport ??= import("./transport.js").then((loaded) => new loaded.Transport(this.#options));
      const transport = await this.#transport;
      const signal = timeoutMs === undefined ? request.signal : timeoutSignal(timeoutMs, request.signal);
      const response = await transport.send({ url, path, method, headers, body, signal, silence: Silence.current });
      return { kind: "answer", url, method, ...decodeResponse(response, decodesGzip) };
    } catch (error) {
      return requestProblem(method, url, error, this.#options.env);
    }
  }
}

/** Our name comes first, also where an SDK has set the header. */
function withUserAgent(
  headers: Readonly<Record<string, string>>,
  { dialect, env }: HttpClientOptions,
): Record<string, string> {
  const given = Object.keys(headers).find((name) => name.toLowerCase() === "user-agent") ?? "User-Agent";
  const { [given]: library, ...others } = headers;
  return { "User-Agent": userAgent(dialect, env, library), ...others };
}

/** Drop the rest of a body. The connection is closed unless the body has already arrived. */
export function discardBody({ body }: HttpAnswer): void {
  body.on("error", () => undefined);
  body.destroy();
}

function isTemporary(outcome: HttpAnswer | HttpProblem): boolean {
  return isHttpProblem(outcome) ? outcome.isTemporary : isBusy(outcome.status);
}

/** Exponential backoff, unless the server sends `Retry-After`. */
function waitMs(outcome: HttpAnswer | HttpProblem, attempts: number): number {
  const askedMs = isHttpProblem(outcome) ? undefined : retryAfterMs(outcome.headers, longestRetryAfterMs);
  return askedMs ?? backoffMs(attempts, firstBackoffMs, longestBackoffMs);
}

function redirectOf({ status, headers, url }: HttpAnswer, request: HttpRequest): HttpRequest | undefined {
  const location = headers.get("location");
  if (![301, 302, 303, 307, 308].includes(status) || location === undefined) return undefined;
  const target = resolveLiteralUrl(location, url);
  if (target === undefined) return undefined;
  const next = { ...request, ...target };
  if (status >= 307 || ["GET", "HEAD", undefined].includes(request.method)) return next;
  const { body: _, ...rest } = next;
  return { ...rest, method: "GET" };
}

/** The same origin, or its upgrade from HTTP to HTTPS. */
function isSameSite(from: URL, to: URL): boolean {
  return to.origin === from.origin || (to.protocol === "https:" && to.host === from.host);
}

function withoutCredentials({ headers = {}, ...rest }: HttpRequest): HttpRequest {
  const kept = Object.entries(headers).filter(([name]) => !/^(authorization|cookie|host)$/i.test(name));
  return { ...rest, headers: Object.fromEntries(kept) };
}

function tooMany(redirects: number): Error {
  return new Error(`stopped after ${redirects} redirects`);
}
