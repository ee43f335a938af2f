import { randomUUID } from "node:crypto";
import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import { RequestError } from "../errors.js";
import type { IncomingRequest } from "../http/route.js";
import { issueTicket, redeemTicket } from "../security/tickets.js";
import { hasSessionEnded, recordEndedSession } from "../store/ended-sessions.js";
import type { TokenRecord } from "../store/tokens.js";

const cookie = "__Host-landform";
export const sessionSeconds = 12 * 3600;
/** The record of an end outlasts the ticket, also on a server whose clock is behind. */
const keptSeconds = 2 * sessionSeconds;

/** A session's ID is its token's ID, an underscore and a random part. The cookie is a ticket for that ID. */
export function startSession({ http, database }: IncomingRequest, { id }: TokenRecord): void {
  const ticket = issueTicket(database.keys, "session", `${id}_${randomUUID()}`, sessionSeconds);
  setCookie(http, cookie, ticket, {
    path: "/",
    secure: true,
    httpOnly: true,
    sameSite: "Lax",
    maxAge: sessionSeconds,
  });
}

/** No server accepts a copy of the cookie afterwards. The token's other sessions go on. */
export async function endSession(request: IncomingRequest): Promise<void> {
  const id = sessionId(request);
  if (id !== undefined) await recordEndedSession(request.database, id, keptSeconds);
  deleteCookie(request.http, cookie, { path: "/", secure: true });
}

export async function sessionTokenId(request: IncomingRequest): Promise<string | undefined> {
  const id = sessionId(request);
  return id === undefined || (await hasSessionEnded(request.database, id)) ? undefined : id.split("_")[0];
}

/** A ticket for a session of one minute, which its first use ends. */
export function issueCode({ database }: IncomingRequest, purpose: string, { id }: TokenRecord): string {
  return issueTicket(database.keys, purpose, `${id}_${randomUUID()}`, 60);
}

/** The ID of the code's token. Undefined if the code is invalid, or has been used. */
export async function useCode(
  { database }: IncomingRequest,
  purpose: string,
  code: string,
): Promise<string | undefined> {
  const id = redeemTicket(database.keys, purpose, code);
  return id !== undefined && (await recordEndedSession(database, id, keptSeconds)) ? id.split("_")[0] : undefined;
}

function sessionId({ http, database }: IncomingRequest): string | undefined {
  return redeemTicket(database.keys, "session", getCookie(http, cookie) ?? "");
}

/** Another site's form must not act with the visitor's session. */
export function checkOrigin({ http: { req }, url }: IncomingRequest): void {
  if (req.method === "GET" || req.method === "HEAD") return;
  if (![url, `https://${req.header("Host")}`].includes(req.header("Origin") ?? ""))
    throw new RequestError(403, "This form was sent from another site.");
}

/** A path that a visitor has sent must not lead to another site. */
export function pageAfterSignIn(path = ""): string {
  return /^\/app(\/[\w@-]+)*(\?[\w%&=.+~*:/-]*)?$/.test(path) ? path : "/app";
}
