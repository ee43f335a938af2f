import { codeOf, messageOf } from "@landform/diagnostics";
import type { ProcessEnvironment } from "@landform/system";
import { wantsPostQuantumKeys, wantsRsaKeyExchange } from "./go-debug.js";

/** That there is no answer, and why, in the words that people search for. */
export interface HttpProblem {
  readonly kind: "httpProblem";
  readonly message: string;
  /** Of the last answer, where there was one and it was of no use. */
  readonly status?: number;
  /** How often we asked. */
  readonly attempts: number;
  /** Asking once more may help. */
  readonly isTemporary: boolean;
  /** Why the connection failed, if that is known. Unlike `message`, it names no address. */
  readonly failure?: ConnectionFailure;
}

export type ConnectionFailure =
  | "unknownHost"
  | "refused"
  | "unreachable"
  | "timeout"
  | "closed"
  | "notTls"
  | "unknownAuthority"
  | "expiredCertificate"
  | "wrongCertificateName";

/** The code of an error whose cause is a timeout during a TLS handshake. */
export const stalledHandshakeCode = "ERR_STALLED_HANDSHAKE";

/** The message for a timeout during a TLS handshake. It names the setting that may be the cause. */
export function stalledHandshakeMessage(timeout: string, env: ProcessEnvironment): string {
  if (!wantsPostQuantumKeys(env)) return timeout;
  return `${timeout} (if a firewall drops large TLS hellos, set GODEBUG=tlsmlkem=0)`;
}

/**
 * The message for a server's refusal of our hello, or undefined for any other error. The server's alert gives no reason,
 * so this can only name the likely one.
 */
export function refusedHandshakeMessage(error: unknown, env: ProcessEnvironment): string | undefined {
  if (!messageOf(error).includes("alert handshake failure")) return undefined;
  const refusal = "remote error: tls: handshake failure";
  if (wantsRsaKeyExchange(env)) return refusal;
  return `${refusal} (if the server has only RSA key exchange, enable ECDHE there, or set GODEBUG=tlsrsakex=1)`;
}

export function isHttpProblem(value: unknown): value is HttpProblem {
  return typeof value === "object" && value !== null && "kind" in value && value.kind === "httpProblem";
}

/** Why a request got no answer. Others' certificates stay what they are, however often one asks. */
export function requestProblem(method: string, url: URL, error: unknown, env: ProcessEnvironment = {}): HttpProblem {
  const verb = `${method.slice(0, 1)}${method.slice(1).toLowerCase()}`;
  const message = `${verb} "${withoutPassword(url)}": ${causeOf(error, url, env)}`;
  const [isTemporary, failure] = [!message.includes("x509: "), failureOf(error)];
  return { kind: "httpProblem", message, attempts: 1, isTemporary, ...(failure && { failure }) };
}

/** An address for people to see, as Go's programs show it. */
export function withoutPassword(url: URL): string {
  if (url.password === "") return url.href;
  const shown = new URL(url);
  shown.password = "***";
  return shown.href;
}

function causeOf(error: unknown, url: URL, env: ProcessEnvironment): string {
  if (!(error instanceof Error)) return String(error);
  // Node tries all addresses of a name and gives one error with no text of its own.
  if (error instanceof AggregateError && error.errors.length > 0) return causeOf(error.errors.at(-1), url, env);
  if (error.name === "TimeoutError")
    return "context deadline exceeded (Client.Timeout exceeded while awaiting headers)";
  const code = networkCodeOf(error);
  if (code === stalledHandshakeCode) return stalledHandshakeMessage(causeOf(error.cause, url, env), env);
  const known = causes[code]?.(error, url) ?? refusedHandshakeMessage(error, env);
  if (known !== undefined) return known;
  if (unknownAuthority.has(code)) return certificateWords("certificate signed by unknown authority");
  if (weakCertificate.test(error.message)) return certificateWords(error.message);
  return error.cause instanceof Error ? causeOf(error.cause, url, env) : error.message;
}

function failureOf(error: unknown): ConnectionFailure | undefined {
  if (!(error instanceof Error)) return undefined;
  if (error instanceof AggregateError && error.errors.length > 0) return failureOf(error.errors.at(-1));
  if (error.name === "TimeoutError") return "timeout";
  const code = networkCodeOf(error);
  return unknownAuthority.has(code) ? "unknownAuthority" : (failures[code] ?? failureOf(error.cause));
}

/** OpenSSL's failure arrives as EPROTO if a write was pending. */
function networkCodeOf(error: Error): string {
  return error.message.includes("wrong version number") ? "ERR_SSL_WRONG_VERSION_NUMBER" : codeOf(error);
}

const failures: Readonly<Record<string, ConnectionFailure>> = {
  ENOTFOUND: "unknownHost",
  EAI_AGAIN: "unknownHost",
  ECONNREFUSED: "refused",
  EHOSTUNREACH: "unreachable",
  ENETUNREACH: "unreachable",
  ETIMEDOUT: "timeout",
  ECONNRESET: "closed",
  EPIPE: "closed",
  ERR_SSL_WRONG_VERSION_NUMBER: "notTls",
  CERT_HAS_EXPIRED: "expiredCertificate",
  CERT_NOT_YET_VALID: "expiredCertificate",
  ERR_TLS_CERT_ALTNAME_INVALID: "wrongCertificateName",
};

const causes: Readonly<Record<string, (error: Error, url: URL) => string>> = {
  ENOTFOUND: (error, url) => `dial tcp: lookup ${hostIn(error, url)}: no such host`,
  EAI_AGAIN: (error, url) => `dial tcp: lookup ${hostIn(error, url)}: no such host`,
  ECONNREFUSED: (error, url) => `dial tcp ${addressIn(error, url)}: connect: connection refused`,
  EHOSTUNREACH: (error, url) => `dial tcp ${addressIn(error, url)}: connect: no route to host`,
  ENETUNREACH: (error, url) => `dial tcp ${addressIn(error, url)}: connect: network is unreachable`,
  ETIMEDOUT: (error, url) => `dial tcp ${addressIn(error, url)}: i/o timeout`,
  // Node has this code also for an orderly close that comes too early, but then no system call has failed.
  ECONNRESET: (error, url) =>
    "syscall" in error ? `read tcp ${addressIn(error, url)}: read: connection reset by peer` : "EOF",
  Z_BUF_ERROR: () => "EOF",
  Z_DATA_ERROR: (error) => `gzip: ${error.message}`,
  ERR_SSL_WRONG_VERSION_NUMBER: () => "http: server gave HTTP response to HTTPS client",
  CERT_HAS_EXPIRED: () => certificateWords("certificate has expired or is not yet valid"),
  CERT_NOT_YET_VALID: () => certificateWords("certificate has expired or is not yet valid"),
  ERR_TLS_CERT_ALTNAME_INVALID: (error, url) => certificateWords(wrongNameWords(error, url)),
};

const unknownAuthority: ReadonlySet<string> = new Set([
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
]);

/** These errors have no code of their own. */
const weakCertificate = /(certificate key|digest algorithm) too weak/;

function certificateWords(problem: string): string {
  return `tls: failed to verify certificate: x509: ${problem}`;
}

function wrongNameWords(error: Error, url: URL): string {
  const hostname = "host" in error && typeof error.host === "string" ? error.host : url.hostname;
  const names = /.*(?:altnames|list): (.*)$/.exec(error.message)?.[1]?.replaceAll(/\b(?:DNS|IP Address):/g, "");
  return names === undefined
    ? `certificate is not valid for any names, but wanted to match ${hostname}`
    : `certificate is valid for ${names}, not ${hostname}`;
}

function hostIn(error: Error, { hostname }: URL): string {
  return "hostname" in error && typeof error.hostname === "string" ? error.hostname : hostname;
}

function addressIn(error: Error, { host }: URL): string {
  return "address" in error && "port" in error ? `${error.address}:${error.port}` : host;
}
