import type { Readable } from "node:stream";
import type { Dialect } from "@landform/dialect";
import type { ProcessEnvironment } from "@landform/system";

export interface HttpRequest {
  /** `http:` or `https:`. A user name and password in it are sent as Basic authentication. */
  readonly url: URL;
  /** The escaped path and query, sent exactly as given in place of those of `url`. See `parseLiteralUrl`. */
  readonly path?: string;
  readonly method?: string;
  /**
   * `Authorization` and `Cookie` do not follow a redirect to another origin. Without `Accept-Encoding`, gzip is requested
   * and decoded; with it, for example `identity`, the body is returned as it arrives. A `User-Agent` is appended to ours.
   */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  /** The number of redirects to follow. With 0, a redirect is returned as the answer. */
  readonly redirects?: number;
  /** The number of retries after a network failure, 429 or 5xx. When they are used up, the result is a problem. */
  readonly retries?: number;
  /** For one attempt, to the end of the body. Without it, only five minutes of silence end a request. */
  readonly timeoutMs?: number;
  /** Cancels the request. */
  readonly signal?: AbortSignal | undefined;
}

/** The body is a stream: read it (`readBytes`, `saveBody`) or discard it (`discardBody`). */
export interface HttpAnswer {
  readonly kind: "answer";
  readonly status: number;
  /** `404 Not Found` */
  readonly statusLine: string;
  /** The address after redirects. */
  readonly url: URL;
  /** The method of the last request: some redirects turn a write into a `GET`. */
  readonly method: string;
  /** By lower-case name. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: Readable;
}

export interface HttpClientOptions {
  readonly dialect: Dialect;
  /** The source of proxies, trusted certificates, `GODEBUG` and `TF_APPEND_USER_AGENT`. */
  readonly env: ProcessEnvironment;
  readonly tls?: TlsSettings;
  /** The proxy for every host, even this machine, in place of the environment's. */
  readonly proxy?: URL | undefined;
  /** A Unix socket that takes every connection. Address the requests to `localhost`. */
  readonly socketPath?: string | undefined;
  /** Use one connection for each host, for authentication that belongs to a connection, such as NTLM. */
  readonly singleConnection?: boolean;
  /** Cancels every request that has no signal of its own. */
  readonly signal?: AbortSignal | undefined;
  /** Waits between attempts. */
  readonly pause?: (ms: number) => Promise<unknown>;
}

/** Certificates and keys are PEM text. */
export interface TlsSettings {
  /** The certificates to trust in place of the system's. An empty text trusts none. */
  readonly ca?: string;
  /** A client certificate and its key. */
  readonly certificate?: string;
  readonly key?: string;
  /** Decrypts `key`. */
  readonly passphrase?: string;
  /** The name to send as SNI and to verify, in place of the address's host. */
  readonly serverName?: string;
  /** False skips verification of the server's certificate. */
  readonly verifies?: boolean;
}
