import process from "node:process";
import { keyExchangeOptions } from "@landform/http";
import pg from "pg";

export interface Login {
  /** A name, an address, or the directory of a socket. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly database: string;
}

const timeoutMs = 3000;

/** The index of the first login that PostgreSQL accepts without a password, with or without TLS. Otherwise -1. */
export async function tryLogins(logins: readonly Login[]): Promise<number> {
  const attempts = logins.map(async (login) => (await isAccepted(login, false)) || isAccepted(login, true));
  return (await Promise.all(attempts)).indexOf(true);
}

async function isAccepted(login: Login, usesTls: boolean): Promise<boolean> {
  const client = new pg.Client({
    ...login,
    // A run would not verify the certificate either, and this connection carries no secret.
    ssl: usesTls && { rejectUnauthorized: false, ...keyExchangeOptions(process.env) },
    password: () => Promise.reject(new Error("a password is required")),
    connectionTimeoutMillis: timeoutMs,
  }).on("error", () => undefined);
  try {
    await client.connect();
    return true;
  } catch {
    return false;
  } finally {
    client.end().catch(() => undefined);
  }
}
