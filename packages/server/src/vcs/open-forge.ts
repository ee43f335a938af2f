import process from "node:process";
import { connectForge, type Forge, ForgeError, type ForgeErrorReason, settingsProblem } from "@landform/forge";
import type { Store } from "../database/database.js";
import { RequestError } from "../errors.js";
import { type ForgeConnection, readConnectionToken } from "../store/forge-connections.js";

/** A client waits for the answer, so a request cannot wait out a rate limit. */
const requestTimeoutMs = 60_000;

export async function openForge(
  store: Store,
  { id, kind, url }: ForgeConnection,
  repository: string,
  signal: AbortSignal,
): Promise<Forge> {
  const settings = { kind, url, repository, token: (await readConnectionToken(store, id)) ?? "" };
  const problem = settingsProblem(settings);
  if (problem !== undefined) throw new RequestError(422, problem);
  return connectForge(settings, { env: process.env, signal });
}

/** Ask a forge during a request to the API. Its failures become refusals. */
export async function askForge<T>(
  store: Store,
  connection: ForgeConnection,
  repository: string,
  ask: (forge: Forge) => Promise<T>,
): Promise<T> {
  const signal = AbortSignal.timeout(requestTimeoutMs);
  try {
    return await ask(await openForge(store, connection, repository, signal));
  } catch (error) {
    if (signal.aborted) throw new RequestError(422, `${repository}: The forge did not answer within a minute.`);
    throw error instanceof ForgeError ? new RequestError(422, `${repository}: ${describeFailure(error)}`) : error;
  }
}

const advice: Readonly<Record<ForgeErrorReason, string>> = {
  forbidden: "Check the connection's token, and the rights of its account.",
  "not-found": "Check the repository and the branch, and that the connection's account may read them.",
  "rate-limited": "Try again later.",
  unavailable: "Check the connection's address, or try again later.",
  invalid: "Check the connection's address and service provider.",
};

/** As with notifications, only the status of an answer is shown: the address may be that of any internal service. */
export function describeFailure({ reason, status, diagnostic }: ForgeError): string {
  return status === undefined
    ? `${diagnostic.summary}. ${diagnostic.detail}`
    : `${diagnostic.summary} (status ${status}). ${advice[reason]}`;
}
