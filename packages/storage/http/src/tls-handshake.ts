import { constants } from "node:crypto";
import { once } from "node:events";
import type { Socket } from "node:net";
import { type SecureContextOptions, TLSSocket } from "node:tls";
import type { ProcessEnvironment } from "@landform/system";
import { wantsPostQuantumKeys, wantsRsaKeyExchange } from "./go-debug.js";
import { stalledHandshakeCode } from "./http-problem.js";

/** Go's key exchanges, without the post-quantum one. */
const classicalGroups = "X25519:P-256:P-384:P-521";
const handshakeSeconds = 10;

/** Go's default cipher suites. All have forward secrecy. */
const cipherSuites = [
  "TLS_AES_128_GCM_SHA256",
  "TLS_AES_256_GCM_SHA384",
  "TLS_CHACHA20_POLY1305_SHA256",
  ...["AES128-GCM-SHA256", "AES256-GCM-SHA384", "CHACHA20-POLY1305", "AES128-SHA", "AES256-SHA"].flatMap((cipher) => [
    `ECDHE-ECDSA-${cipher}`,
    `ECDHE-RSA-${cipher}`,
  ]),
];

/** What `GODEBUG=tlsrsakex=1` adds in Go. */
const rsaCipherSuites = ["AES128-GCM-SHA256", "AES256-GCM-SHA384", "AES128-SHA", "AES256-SHA"];

/** The signatures that Go accepts in a handshake. */
const signatureAlgorithms = [
  "ed25519",
  ...["SHA256", "SHA384", "SHA512"].flatMap((hash) => [`ECDSA+${hash}`, `RSA-PSS+${hash}`, `RSA+${hash}`]),
];

/** Node's level, 2, refuses the RSA keys of 1,024 bits that Go accepts. Level 1 still refuses SHA-1 and TLS before 1.2. */
const securityLevel = "@SECLEVEL=1";

/**
 * OpenSSL's options for a client that shakes hands as Go's does. Many company proxies and load balancers speak TLS 1.2
 * without the extension of RFC 5746, and OpenSSL refuses them by default. That extension protects renegotiation, so we
 * connect to such a peer, and never renegotiate with any.
 */
export function handshakeOptions(env: ProcessEnvironment): SecureContextOptions {
  return {
    ciphers: [...cipherSuites, ...(wantsRsaKeyExchange(env) ? rsaCipherSuites : []), securityLevel].join(":"),
    sigalgs: signatureAlgorithms.join(":"),
    secureOptions: constants.SSL_OP_LEGACY_SERVER_CONNECT | constants.SSL_OP_NO_RENEGOTIATION,
    ...keyExchangeOptions(env),
  };
}

/** The key exchanges to offer, for a client that takes no other of our options. They keep its hello within one packet. */
export function keyExchangeOptions(env: ProcessEnvironment): Pick<SecureContextOptions, "ecdhCurve"> {
  return wantsPostQuantumKeys(env) ? {} : { ecdhCurve: classicalGroups };
}

/** If `socket` is still shaking hands, wraps `timeout` in an error with `stalledHandshakeCode`. */
export function markStalledHandshake(timeout: Error, socket: Socket | null): Error {
  const isShakingHands = socket instanceof TLSSocket && !socket.connecting && socket.getPeerFinished() === undefined;
  if (!isShakingHands) return timeout;
  return Object.assign(new Error(timeout.message, { cause: timeout }), { code: stalledHandshakeCode });
}

/** It counts ticks, so that time in which this process was too busy to answer does not count. */
export function limitHandshake(socket: TLSSocket, fail: (error: Error) => void): void {
  if (socket.getPeerFinished() !== undefined) return;
  const giveUp = (): void => fail(markStalledHandshake(new Error("net/http: TLS handshake timeout"), socket));
  let seconds = 0;
  const timer = setInterval(() => ++seconds === handshakeSeconds && giveUp(), 1000);
  for (const event of ["secureConnect", "close"]) socket.once(event, () => clearInterval(timer));
}

/** Resolves to `socket` when its handshake has succeeded. */
export async function afterHandshake(socket: TLSSocket): Promise<TLSSocket> {
  limitHandshake(socket, (error) => socket.destroy(error));
  await once(socket, "secureConnect");
  return socket;
}
