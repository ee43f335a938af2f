import { isIP } from "node:net";
import type { ConnectionOptions } from "node:tls";
import { checkCertificate } from "./check-certificate.js";

export interface Endpoint {
  /** An IPv6 address has no brackets. */
  readonly host: string;
  readonly port: number;
}

/** Go's limit for opening a connection. */
export const connectTimeoutMs = 30_000;

/** Node gives up on each address of a host but the last after 250 ms, which is too short for slow links. */
export const dialOptions = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: 2000 } as const;

const defaultPorts: Readonly<Record<string, number>> = { "https:": 443, "socks5:": 1080, "socks5h:": 1080 };

export function endpointOf({ hostname, port, protocol }: URL): Endpoint {
  return { host: hostname.replace(/^\[|\]$/g, ""), port: port === "" ? (defaultPorts[protocol] ?? 80) : Number(port) };
}

/** Verify the certificate against `host`, whatever the `Host` header says. An IP address is not sent as SNI. */
export function serverNameOf(host: string): ConnectionOptions {
  return {
    servername: isIP(host) === 0 ? host : "",
    checkServerIdentity: (_, certificate) => checkCertificate(host, certificate),
  };
}
