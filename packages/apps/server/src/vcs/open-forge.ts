import process from "node:process";
import { connectForge, type Forge, ForgeError, type ForgeErrorReason, settingsProblem } from "@landform/forge";
import type { Store } from "../database/database.js";
import { RequestError } from "../errors.js";
import { type ForgeConnection, listConnections, readConnectionToken } from "../store/forge-connections.js";
import { installationToken, listInstallations } from "./github-app.js";
import { mayRunRead } from "./readable-repositories.js";
import type { Repositories } from "./submodules.js";

/** The timeout for asking a forge during an API request, whose client cannot wait out a rate limit. */
export const requestTimeoutMs = 60_000;

export async function openForge(
  store: Store,
  connection: ForgeConnection,
  repository: string,
  signal: AbortSignal,
): Promise<Forge> {
  const settings = { kind: connection.kind, url: connection.url, repository };
  const problem = settingsProblem({ ...settings, token: "any" });
  if (problem !== undefined) throw new RequestError(422, problem);
  const token = await tokenFor(store, connection, repository, signal);
  return connectForge({ ...settings, token }, { env: process.env, signal });
}

/** Access to the repositories that a connection may read for runs of the repository `own`. */
export function repositoriesOf(
  store: Store,
  connection: ForgeConnection,
  own: string,
  signal: AbortSignal,
): Repositories {
  return {
    forgeUrl: connection.url,
    mayRead: (repository) => mayRunRead({ own, listed: connection.readableRepositories }, repository),
    open: (repository) => openForge(store, connection, repository, signal),
  };
}

/** The account's token, or one that GitHub issues to the App. Rejects with a `ForgeError`. */
export async function tokenFor(
  store: Store,
  connection: ForgeConnection,
  repository: string,
  signal: AbortSignal,
): Promise<string> {
  const { id, appId, apiUrl } = connection;
  const secret = (await readConnectionToken(store, id)) ?? "";
  return appId === null ? secret : installationToken({ appId, privateKey: secret, apiUrl }, repository, signal);
}

/** How a request names a connection: by its ID, or else by an installation of a GitHub App. */
export interface Account {
  readonly connectionId?: string | undefined;
  readonly installationId: string | null;
}

/**
 * Find the connection that a request names. Any installation ID selects the organization's App, so HCP Terraform's IDs
 * work too.
 */
export async function connectionOf(
  store: Store,
  organization: string,
  { connectionId }: Account,
  repository: string,
): Promise<ForgeConnection> {
  const all = await listConnections(store, organization);
  const found = all.filter(({ id, appId }) => (connectionId === undefined ? appId !== null : id === connectionId));
  for (const connection of found) {
    const isLast = connection === found.at(-1);
    if (isLast || (await askForge(store, connection, repository, async () => true).catch(() => false)))
      return connection;
  }
  throw new RequestError(
    422,
    connectionId === undefined
      ? `${organization} has no GitHub App. Connect one on its Forges tab, or give an oauth-token-id.`
      : `${organization} has no connection with this oauth-token-id.`,
  );
}

/** Call the forge on behalf of an API request. A failure of the forge becomes an error response to that request. */
export async function askForge<T>(
  store: Store,
  connection: ForgeConnection,
  repository: string,
  ask: (forge: Forge, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const signal = AbortSignal.timeout(requestTimeoutMs);
  try {
    return await ask(await openForge(store, connection, repository, signal), signal);
  } catch (error) {
    if (signal.aborted) throw new RequestError(422, `${repository}: The forge did not answer within a minute.`);
    throw error instanceof ForgeError ? new RequestError(422, `${repository}: ${describeFailure(error)}`) : error;
  }
}

const tokenCheckTimeoutMs = 10_000;

/**
 * Refuse a token, or an App's key, that the forge rejects. Any other failure says nothing about the token, and shows once a
 * repository uses the connection.
 */
export async function checkForgeAccepts(
  { kind, url, apiUrl, appId }: Pick<ForgeConnection, "kind" | "url" | "apiUrl" | "appId">,
  secret: string,
): Promise<void> {
  const signal = AbortSignal.timeout(tokenCheckTimeoutMs);
  const pause = () => Promise.reject(new ForgeError("unavailable", "The check is not repeated."));
  const settings = { kind, url, token: secret, repository: "any/repository" };
  try {
    if (appId !== null) await listInstallations({ appId, privateKey: secret, apiUrl }, signal);
    else await (await connectForge(settings, { env: process.env, signal, pause })).account();
  } catch (error) {
    if (!(error instanceof ForgeError)) throw error;
    if (appId !== null && error.reason === "forbidden") throw new RequestError(422, error.diagnostic.detail);
    if (error.status === 401)
      throw new RequestError(422, "The forge refused this token (status 401). It is wrong, revoked or expired.");
  }
}

const advice: Readonly<Record<ForgeErrorReason, string>> = {
  forbidden: "Check the connection's token, and the rights of its account.",
  "not-found": "Check the repository and the branch, and that the connection's account may read them.",
  "rate-limited": "Try again later.",
  unavailable: "Check the connection's address, or try again later.",
  invalid: "Check the connection's address and service provider.",
};

/**
 * Describe a forge's error by its HTTP status only. The body could leak data from an internal service at that address.
 */
export function describeFailure({ reason, status, diagnostic }: ForgeError): string {
  return status === undefined
    ? `${diagnostic.summary}. ${diagnostic.detail}`
    : `${diagnostic.summary} (status ${status}). ${advice[reason]}`;
}

/** For `catch`: resolves to undefined if the forge lacks what was asked for, such as a commit that a forced push has dropped. */
export function ignoreNotFound(error: unknown): undefined {
  if (error instanceof ForgeError && error.reason === "not-found") return undefined;
  throw error;
}
