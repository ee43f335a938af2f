import { existsSync, readFileSync } from "node:fs";
import type { ClientConfig } from "pg";

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The connections to try, in order, for a URL or a keyword string such as `host=h dbname=d`. As in libpq, the environment
 * supplies what is missing. Throws if the settings are invalid.
 */
export function connectionSettings(text: string, env: Environment): readonly ClientConfig[] {
  const given = /^postgres(?:ql)?:\/\//.test(text) ? wordsOfUrl(text) : wordsOf(text);
  const word = (name: string, variable: string, fallback = ""): string => given.get(name) || env[variable] || fallback;
  const user = word("user", "PGUSER", env.USER ?? "");
  const password = word("password", "PGPASSWORD");
  const options = word("options", "PGOPTIONS");
  const application = word("application_name", "PGAPPNAME");
  return tlsChoices(word).map((ssl) => ({
    host: word("host", "PGHOST", "localhost"),
    port: Number(word("port", "PGPORT", "5432")),
    user,
    database: word("dbname", "PGDATABASE", user),
    ...(password !== "" && { password }),
    ...(options !== "" && { options }),
    ...(application !== "" && { application_name: application }),
    ssl,
    connectionTimeoutMillis: 1000 * Number(word("connect_timeout", "PGCONNECT_TIMEOUT", "30")),
  }));
}

function wordsOfUrl(text: string): ReadonlyMap<string, string> {
  // A host may be left out, or be a directory that is named in the parameters.
  const [, start = "", authority = ""] = /^([a-z]+:\/\/)([^/?#]*)/.exec(text) ?? [];
  const hasHost = authority !== "" && !authority.endsWith("@");
  const rest = text.slice(start.length + authority.length);
  const url = new URL(hasHost ? text : `${start}${authority}none${rest}`);
  const words = new Map(url.searchParams);
  const add = (name: string, value: string) => value !== "" && words.set(name, decodeURIComponent(value));
  if (hasHost) add("host", url.hostname.replace(/^\[(.*)\]$/, "$1"));
  add("port", url.port);
  add("user", url.username);
  add("password", url.password);
  add("dbname", url.pathname.slice(1));
  return words;
}

function wordsOf(text: string): ReadonlyMap<string, string> {
  const found = text.matchAll(/(\w+)\s*=\s*(?:'((?:\\.|[^'\\])*)'|(\S*))/g);
  return new Map(
    Array.from(found, ([, name = "", quoted, plain = ""]) => [name, quoted?.replaceAll(/\\(.)/g, "$1") ?? plain]),
  );
}

type Lookup = (name: string, variable: string) => string;

function tlsChoices(word: Lookup): readonly ClientConfig["ssl"][] {
  const mode = word("sslmode", "PGSSLMODE") || "require";
  // PostgreSQL offers no TLS on Unix sockets.
  if (mode === "disable" || word("host", "PGHOST").startsWith("/")) return [false];
  if (mode === "allow") return [false, tlsOptions("require", word)];
  if (mode === "prefer") return [tlsOptions("require", word), false];
  if (["require", "verify-ca", "verify-full"].includes(mode)) return [tlsOptions(mode, word)];
  throw new Error(`pq: unsupported sslmode "${mode}"; use disable, allow, prefer, require, verify-ca or verify-full`);
}

function tlsOptions(mode: string, word: Lookup): ClientConfig["ssl"] {
  const root = word("sslrootcert", "PGSSLROOTCERT");
  const certificate = word("sslcert", "PGSSLCERT");
  const key = word("sslkey", "PGSSLKEY");
  const client = {
    ...(certificate !== "" && { cert: readFileSync(certificate, "utf8") }),
    ...(key !== "" && { key: readFileSync(key, "utf8") }),
  };
  if (root === "system") return { ...client, rejectUnauthorized: true };
  // As in libpq, `require` means `verify-ca` if the root certificate exists.
  if (mode === "require" && !existsSync(root)) return { ...client, rejectUnauthorized: false };
  return {
    ...client,
    rejectUnauthorized: true,
    ...(root !== "" && { ca: readFileSync(root, "utf8") }),
    ...((mode === "verify-ca" || mode === "require") && { checkServerIdentity: () => undefined }),
  };
}
