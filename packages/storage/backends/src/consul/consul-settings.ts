import { readFile } from "node:fs/promises";
import path from "node:path";
import type { Value } from "@landform/cty";
import { fileProblem } from "@landform/diagnostics";
import { readCertificateFolder, type TlsSettings } from "@landform/http";
import { type ArgumentDefaults, type Arguments, readArguments } from "../arguments/read-arguments.js";
import type { BackendContext } from "../backend.js";

export interface ConsulSettings {
  /** The base of the API, with the query parameters of every request. */
  readonly url: URL;
  /** Set for an address that starts with `unix://`. */
  readonly socketPath: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly tls: TlsSettings;
  readonly path: string;
  readonly gzip: boolean;
  readonly lock: boolean;
}

/** The second group has no arguments and comes only from the environment. */
const defaults: ArgumentDefaults = {
  address: { env: ["CONSUL_HTTP_ADDR"] },
  ca_file: { env: ["CONSUL_CACERT"] },
  cert_file: { env: ["CONSUL_CLIENT_CERT"] },
  http_auth: { env: ["CONSUL_HTTP_AUTH"] },
  key_file: { env: ["CONSUL_CLIENT_KEY"] },
  lock: { fallback: "true" },

  ca_path: { env: ["CONSUL_CAPATH"] },
  namespace: { env: ["CONSUL_NAMESPACE"] },
  partition: { env: ["CONSUL_PARTITION"] },
  server_name: { env: ["CONSUL_TLS_SERVER_NAME"] },
  ssl: { env: ["CONSUL_HTTP_SSL"] },
  ssl_verify: { env: ["CONSUL_HTTP_SSL_VERIFY"], fallback: "true" },
  token_file: { env: ["CONSUL_HTTP_TOKEN_FILE"] },
};

/** A string says what is wrong. */
export async function readConsulSettings(config: Value, context: BackendContext): Promise<ConsulSettings | string> {
  const { env, directory = "." } = context;
  const given = readArguments(config, defaults, env);
  const { text, flag } = given;
  const [, socket] = /^unix:\/\/(.+)/.exec(text("address")) ?? [];
  const url = apiUrl(socket ? "localhost" : text("address"), given);
  if (url === undefined) return "the address of Consul must be HOST:PORT, unix://PATH, or an HTTP or HTTPS URL";
  const read = async (name: string) => (text(name) ? readFile(path.resolve(directory, text(name)), "utf8") : undefined);
  const usesFolder = url.protocol === "https:" && text("ca_file") === "" && text("ca_path") !== "";
  const authorities = usesFolder ? readCertificateFolder(path.resolve(directory, text("ca_path"))) : read("ca_file");
  const files = await Promise.all([authorities, ...["cert_file", "key_file", "token_file"].map(read)]).catch(
    fileProblem,
  );
  if (typeof files === "string") return files;
  const [ca, certificate, key, storedToken] = files;
  if (Boolean(certificate) !== Boolean(key)) return "both client cert and client key must be provided";
  const token = text("access_token") || storedToken?.trim() || env.CONSUL_HTTP_TOKEN;
  return {
    url,
    socketPath: socket && path.resolve(directory, socket),
    headers: { ...(token && { "X-Consul-Token": token }), ...basicAuthorization(text("http_auth")) },
    tls: {
      verifies: flag("ssl_verify"),
      serverName: withoutPort(text("server_name")),
      ...(ca !== undefined && { ca }),
      ...(certificate && key && { certificate, key }),
    },
    path: text("path").replace(/^\//, ""),
    gzip: flag("gzip"),
    lock: flag("lock"),
  };
}

function withoutPort(name: string): string {
  return name.replace(/:\d+$/, "");
}

function apiUrl(given: string, { text, flag }: Arguments): URL | undefined {
  // `scheme` and `CONSUL_HTTP_SSL` win over an address that starts with `http://`.
  const address = given.replaceAll(/^http:\/\/|\/$/g, "") || "127.0.0.1:8500";
  const scheme = text("scheme") || (flag("ssl") ? "https" : "http");
  const base = `${address.includes("://") ? "" : `${scheme}://`}${address}/v1/`;
  if (!/^https?:/.test(base) || !URL.canParse(base)) return undefined;
  const scope = { dc: text("datacenter"), ns: text("namespace"), partition: text("partition") };
  return new URL(`?${new URLSearchParams(Object.entries(scope).filter(([, value]) => value !== ""))}`, base);
}

function basicAuthorization(credentials: string): Readonly<Record<string, string>> {
  if (credentials === "") return {};
  const pair = credentials.includes(":") ? credentials : `${credentials}:`;
  return { Authorization: `Basic ${Buffer.from(pair).toString("base64")}` };
}
