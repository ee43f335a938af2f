import type { ConnectionOptions } from "node:tls";
import { messageOf } from "@landform/diagnostics";
import { handshakeAdvice, tlsOptions } from "@landform/http";
import { Client, type ClientConfig } from "pg";
import type { ConnectionConfig } from "./connection-settings.js";

export interface PgSession {
  readonly client: Client;
  /** A pooler is in between, which may give each transaction another server session. */
  readonly isPooled: boolean;
}

const notBound = "channel_binding is require, but the server does not offer SCRAM with channel binding over TLS";

/** Connect and authenticate. Rejects if that fails. */
export async function openSession(config: ConnectionConfig, onError: (client: Client) => void): Promise<PgSession> {
  let isBound = false;
  let isShakingHands = false;
  let announcedPid: number | undefined;
  const checkBinding = (): void => {
    if (config.requiresChannelBinding && !isBound) throw new Error(notBound);
  };
  const password = (): string => {
    checkBinding();
    return typeof config.password === "string" ? config.password : config.password();
  };
  const client = new ClientWithParameters({ ...config, password, ssl: await sslOptions(config) }, config.parameters);
  client.on("error", () => onError(client));
  client.connection.once("sslconnect", () => {
    isShakingHands = true;
    client.connection.stream.once("secureConnect", () => {
      isShakingHands = false;
    });
  });
  client.connection.once("authenticationSASL", ({ mechanisms }: { readonly mechanisms: readonly string[] }) => {
    isBound = config.ssl !== false && mechanisms.includes("SCRAM-SHA-256-PLUS");
  });
  client.connection.once("backendKeyData", ({ processID }: { readonly processID: number }) => {
    announcedPid = processID;
  });
  try {
    await client.connect();
    checkBinding();
    // A pooler has no single server process to announce, so it makes up an ID.
    const { rows } = await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
    return { client, isPooled: rows[0]?.pid !== announcedPid };
  } catch (error) {
    client.connection.stream.destroy();
    const hasStalled = isShakingHands && messageOf(error) === "timeout expired";
    throw hasStalled ? new Error(`TLS handshake timeout ${handshakeAdvice}`, { cause: error }) : error;
  }
}

async function sslOptions({ ssl, env }: ConnectionConfig): Promise<ConnectionOptions | false> {
  if (ssl === false) return false;
  return { ...(await tlsOptions(env, ssl)), ...(ssl.ignoresName && { checkServerIdentity: () => undefined }) };
}

/**
 * Sends each setting as a parameter of its own in the startup message, as Terraform does. A pooler may refuse them
 * inside `options`, and would pass the effect of a later `SET` on to its other clients.
 */
class ClientWithParameters extends Client {
  readonly #parameters: ConnectionConfig["parameters"];

  constructor(config: ClientConfig, parameters: ConnectionConfig["parameters"]) {
    super(config);
    this.#parameters = parameters;
  }

  /** Overrides a method that the library's types omit. */
  getStartupConf(): Readonly<Record<string, string>> {
    return { user: this.user ?? "", database: this.database ?? "", ...this.#parameters };
  }
}
