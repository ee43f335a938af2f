import http, { type ClientRequest, type IncomingMessage } from "node:http";
import https from "node:https";
import type { Duplex } from "node:stream";
import { type ConnectionOptions, connect, TLSSocket } from "node:tls";
import { codeOf } from "@landform/diagnostics";
import { connectTimeoutMs, dialOptions, endpointOf, serverNameOf } from "./endpoint.js";
import { wantsPostQuantumKeys } from "./go-debug.js";
import type { HttpClientOptions } from "./http-request.js";
import { proxyFor } from "./proxy-for.js";
import { isSocksProxy, openTunnel } from "./proxy-tunnel.js";
import type { Silence } from "./silence.js";
import { SmallHelloAgent } from "./small-hello-agent.js";
import { afterHandshake, limitHandshake, markStalledHandshake } from "./tls-handshake.js";
import { tlsOptions } from "./tls-options.js";
import { credentialsHeader } from "./url-credentials.js";
import { userAgent } from "./user-agent.js";
import { watchSocket } from "./watch-socket.js";

/** A request exactly as it is sent. */
export interface WireRequest {
  readonly url: URL;
  readonly path: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array | undefined;
  readonly signal: AbortSignal | undefined;
  /** Is told of the progress. */
  readonly silence: Silence | undefined;
}

/** How requests reach one origin. */
interface Route {
  readonly agent: http.Agent;
  /** A proxy that takes the request itself rather than opening a tunnel. */
  readonly forwarder?: URL;
}

/** Go's limit. Node's 16 KiB is too small for some gateways' cookies and security policies. */
const maxHeaderSize = 10 * 1024 * 1024;
const silenceTimeoutMs = 300_000;
/** Shorter than the time after which common servers close an idle connection. */
const idleTimeoutMs = 4000;
const sliceBytes = 64 * 1024;

/** Sends single requests, directly or through a proxy, and keeps their connections for reuse. */
export class Transport {
  readonly #options: HttpClientOptions;
  readonly #routes = new Map<string, Promise<Route>>();
  #tls: Promise<ConnectionOptions> | undefined;

  constructor(options: HttpClientOptions) {
    this.#options = options;
  }

  /** Resolves when the response's headers have arrived. */
  async send(request: WireRequest): Promise<IncomingMessage> {
    const { url } = request;
    const route = this.#routes.get(url.origin) ?? this.#openRoute(url);
    this.#routes.set(url.origin, route);
    return exchange(request, await route);
  }

  async #openRoute(url: URL): Promise<Route> {
    const proxy = this.#options.proxy ?? proxyFor(url, this.#options.env);
    if (proxy !== undefined && !isSocksProxy(proxy) && !/^https?:$/.test(proxy.protocol)) {
      throw new Error(`unsupported proxy scheme "${proxy.protocol.slice(0, -1)}": use http, https or socks5`);
    }
    const serverName = this.#options.tls?.serverName;
    if (proxy === undefined) return { agent: await this.#createAgent(url, serverName) };
    // Many HTTP proxies allow tunnels only for TLS.
    if (url.protocol === "http:" && !isSocksProxy(proxy)) {
      return { agent: await this.#createAgent(proxy), forwarder: proxy };
    }
    const agent = await this.#createAgent(url, serverName);
    const createConnection = (_: unknown, done: (error: unknown, socket?: Duplex) => void): void => {
      this.#connectThrough(proxy, url).then((socket) => done(null, socket), done);
    };
    return { agent: Object.assign(agent, { createConnection }) };
  }

  async #connectThrough(proxy: URL, url: URL): Promise<Duplex> {
    const { dialect, env } = this.#options;
    const socket = await openTunnel(proxy, url, { tls: await this.#tlsFor(proxy), userAgent: userAgent(dialect, env) });
    if (url.protocol === "http:") return socket;
    const tls = await this.#tlsFor(url, this.#options.tls?.serverName);
    // Node drops a connected socket that has bytes to read when a request takes it, as one does during its handshake.
    return afterHandshake(connect({ ...tls, ...endpointOf(url), socket }));
  }

  async #createAgent(peer: URL, serverName?: string): Promise<http.Agent> {
    const { env, singleConnection, socketPath } = this.#options;
    const maxSockets = singleConnection === true ? 1 : Number.POSITIVE_INFINITY;
    const options = { ...dialOptions, keepAlive: true, timeout: idleTimeoutMs, maxSockets, socketPath };
    if (peer.protocol === "http:") return new http.Agent(options);
    const secure = { ...(await this.#tlsFor(peer, serverName)), ...options };
    return wantsPostQuantumKeys(env) ? new https.Agent(secure) : new SmallHelloAgent(secure);
  }

  async #tlsFor(peer: URL, serverName?: string): Promise<ConnectionOptions> {
    if (peer.protocol !== "https:") return {};
    this.#tls ??= tlsOptions(this.#options.env, this.#options.tls);
    return { ...(await this.#tls), ...serverNameOf(serverName || endpointOf(peer).host) };
  }
}

function exchange(request: WireRequest, route: Route): Promise<IncomingMessage> {
  const { method, body, signal } = request;
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const outgoing = startRequest(request, route);
    let response: IncomingMessage | undefined;
    const fail = (error: Error): void => {
      (response ?? outgoing).destroy(error);
      reject(error);
    };
    const abort = (): void => {
      const reason = signal?.reason;
      fail(reason?.name === "TimeoutError" ? markStalledHandshake(reason, outgoing.socket) : reason);
    };
    signal?.addEventListener("abort", abort);
    outgoing.on("close", () => signal?.removeEventListener("abort", abort));
    limitWaiting(outgoing, request.url, fail);
    if (request.silence !== undefined) reportProgress(outgoing, request.url, request.silence, fail);
    outgoing.on("response", (incoming) => {
      response = incoming;
      incoming.prependListener("error", (error) => wasReset() && Object.assign(error, { syscall: "read" }));
      resolve(incoming);
    });
    const wasReset = watchForReset(outgoing);
    outgoing.on("error", (given) => {
      const error = wasReset() ? Object.assign(given, { syscall: "read" }) : given;
      // A server may close an idle connection just as it is reused. A read can safely be repeated.
      const isStale = outgoing.reusedSocket && response === undefined && /^(ECONNRESET|EPIPE)$/.test(codeOf(error));
      if (isStale && (method === "GET" || method === "HEAD")) resolve(exchange(request, route));
      // Otherwise a body that has begun would end with "aborted", whatever the cause.
      else if (response?.complete === false) response.destroy(error);
      else reject(error);
    });
    if (body === undefined || body.length <= sliceBytes) outgoing.end(body);
    else endInSlices(outgoing, typeof body === "string" ? Buffer.from(body) : body);
  });
}

/** Node shows nothing of a single write until it is over. */
function endInSlices(outgoing: ClientRequest, rest: Uint8Array): void {
  if (rest.length <= sliceBytes) outgoing.end(rest);
  else
    outgoing.write(rest.subarray(0, sliceBytes), (error) => error || endInSlices(outgoing, rest.subarray(sliceBytes)));
}

function reportProgress(outgoing: ClientRequest, url: URL, silence: Silence, fail: (error: Error) => void): void {
  outgoing.on("socket", (socket) => {
    const stop = watchSocket(socket, {
      stallLimits: silence.stallLimits,
      onProgress: (ms) => silence.excuse(ms),
      onStall: () => fail(markStalledHandshake(ioTimeout(outgoing, url), socket)),
    });
    outgoing.on("close", stop);
  });
}

/**
 * Node reports a reset that arrives together with data as an orderly end. The socket shows the difference, because it has no
 * peer any more.
 */
function watchForReset(outgoing: ClientRequest): () => boolean {
  let wasReset = false;
  outgoing.on("socket", (socket) => {
    const check = (): void => {
      wasReset = !socket.destroyed && socket.remoteAddress === undefined;
    };
    socket.prependOnceListener("end", check);
    outgoing.on("close", () => socket.off("end", check));
  });
  return () => wasReset;
}

function startRequest({ url, path, method, headers }: WireRequest, { agent, forwarder }: Route): ClientRequest {
  const peer = forwarder ?? url;
  return (peer.protocol === "https:" ? https : http).request({
    ...endpointOf(peer),
    agent,
    method,
    path: forwarder === undefined ? path : `${url.origin}${path}`,
    headers: { Host: url.host, ...(forwarder && credentialsHeader("Proxy-Authorization", forwarder)), ...headers },
    maxHeaderSize,
    // Like Go, accept what proxies and old servers send: folded headers, bare line feeds, a length beside chunks.
    insecureHTTPParser: true,
    timeout: silenceTimeoutMs,
  });
}

/** The messages are those of Go, because wrappers such as Terragrunt retry a command that prints them. */
function ioTimeout({ socket }: ClientRequest, url: URL): Error {
  return new Error(`${socket?.connecting ? "dial" : "read"} tcp ${url.host}: i/o timeout`);
}

function limitWaiting(outgoing: ClientRequest, url: URL, fail: (error: Error) => void): void {
  outgoing.on("timeout", () => fail(ioTimeout(outgoing, url)));
  outgoing.on("socket", (socket) => {
    const onConnected = (): void => {
      if (socket instanceof TLSSocket && !outgoing.reusedSocket) limitHandshake(socket, fail);
    };
    if (!socket.connecting) return onConnected();
    socket.setTimeout(connectTimeoutMs);
    socket.once("connect", () => {
      socket.setTimeout(silenceTimeoutMs);
      onConnected();
    });
  });
}
