import type { ConnectionOptions } from "node:tls";
import { messageOf } from "@landform/diagnostics";
import { refusedHandshakeMessage, stalledHandshakeMessage, tlsOptions } from "@landform/http";
import { Client, type ClientConfig } from "pg";
import type { ConnectionConfig } from "./connection-settings.js";

export interface PgSession {
  readonly client: Client;
  /** A pooler is in between, which may give each transaction another server session. */
  readonly isPooled: boolean;
}

const pidQuery = { text: "SELECT pg_backend_pid() AS pid", query_timeout: 60_000 };
const notBound = "channel_binding is require, but the server does not offer SCRAM with channel binding over TLS";

/** Connection strings often have these settings, and none of them changes how a state is stored. */
const dispensable =
  /^(timezone|datestyle|intervalstyle|extra_float_digits|standard_conforming_strings|search_path|\w+_timeout)$/i;

/**
 * Connect and authenticate. Rejects if that fails. The driver can send settings only inside `options`, which PgBouncer may
 * refuse, so a second attempt leaves out the dispensable ones. A later `SET` would reach the pooler's other clients.
 */
export async function openSession(config: ConnectionConfig, onError: (client: Client) => void): Promise<PgSession> {
  try {
    return await connect(config, onError);
  } catch (error) {
    if (!messageOf(error).startsWith("unsupported startup parameter")) throw error;
    const needed = Object.entries(config.parameters).filter(([name]) => !dispensable.test(name));
    return connect({ ...config, parameters: Object.fromEntries(needed) }, onError);
  }
}

async function connect(config: ConnectionConfig, onError: (client: Client) => void): Promise<PgSession> {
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
  const client = new Client({ ...config, ...startupOptions(config), password, ssl: await sslOptions(config) });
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
    const { rows } = await client.query<{ pid: number }>(pidQuery);
    return { client, isPooled: rows[0]?.pid !== announcedPid };
  } catch (error) {
    client.connection.stream.destroy();
    const hasStalled = isShakingHands && messageOf(error) === "timeout expired";
    const message = hasStalled
      ? stalledHandshakeMessage("TLS handshake timeout", config.env)
      : refusedHandshakeMessage(error, config.env);
    throw message === undefined ? error : new Error(message, { cause: error });
  }
}

async function sslOptions({ ssl, env }: ConnectionConfig): Promise<ConnectionOptions | false> {
  return ssl === false ? false : tlsOptions(env, ssl);
}

function startupOptions({ parameters }: ConnectionConfig): Pick<ClientConfig, "application_name" | "options"> {
  const { application_name, options = "", ...settings } = parameters;
  const flags = Object.entries(settings).map(
    ([name, value]) => `-c ${`${name}=${value}`.replaceAll(/[\s\\]/g, "\\$&")}`,
  );
  return { application_name, options: [options, ...flags].filter((each) => each !== "").join(" ") };
}
