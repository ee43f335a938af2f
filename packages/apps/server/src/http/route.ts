import type { Context } from "hono";
import type { Database } from "../database/database.js";
import { type Log, RequestError } from "../errors.js";
import { decideAccess, organizationOf, type Scope } from "../security/access.js";
import { describeMissingRight } from "../security/missing-right.js";
import type { Permission } from "../security/permissions.js";
import type { IdentityProvider } from "../sso/identity-provider.js";
import { beginAuditEvent, endAuditEvent } from "../store/audit-events.js";
import type { Token } from "../store/tokens.js";
import { type AuditTrail, changesOf, formatWarning, membersOf } from "./audit-trail.js";
import { databaseForChange, type Precondition } from "./precondition.js";
import { refusalOf } from "./refusal.js";

/** A request, and what every handler needs. */
export interface IncomingRequest {
  readonly http: Context;
  readonly database: Database;
  /** The server's public origin. */
  readonly url: string;
  /** Undefined without single sign-on. */
  readonly identityProvider: IdentityProvider | undefined;
  readonly trail: AuditTrail;
  readonly log: Log;
  readonly precondition?: Precondition | undefined;
}

/** A request with a valid token. */
export interface AuthenticatedRequest extends IncomingRequest {
  readonly token: Token;
}

type Answer = Response | Promise<Response>;

/** `GET /runs/:id` */
export type Endpoint = `${"GET" | "POST" | "PUT" | "PATCH" | "DELETE"} /${string}`;

export interface Route<Request = AuthenticatedRequest> {
  readonly endpoint: Endpoint;
  readonly answer: (request: Request) => Answer;
}

/** `label` names an object within the scope for the audit log, where its ID means nothing once it has been deleted. */
type LabeledScope = Scope & { readonly label?: string | undefined };

/** Loads what a request is about. Undefined if that does not exist. */
export type Finder<Subject extends Scope> = (request: AuthenticatedRequest) => Promise<Subject | undefined>;

/** A client that asks for only some `fields` gets them all. */
const readParameters = ["include", "page[number]", "page[size]", "fields[*"];

/**
 * A route whose handler runs only if the token has `permission` for the subject. No handler is reached any other way.
 * A route of the API lists the query parameters that it honours, as in `GET /teams?q&sort`. A name may end in `*`.
 */
export function route<Subject extends LabeledScope>(
  declared: Endpoint,
  permission: Permission,
  find: Finder<Subject>,
  handle: (request: AuthenticatedRequest & Subject) => Answer,
): Route {
  const parameters = declared.split(/[?&]/).slice(1);
  const isRead = declared.startsWith("GET ");
  return {
    endpoint: declared.replace(/\?.*/, "") as Endpoint,
    async answer(request) {
      const subject = await find(request);
      if (subject === undefined) throw notFound();
      const answer = async (): Promise<Response> => {
        demand(request, permission, subject);
        if (request.http.req.path.startsWith("/api/"))
          checkQuery(request, isRead ? [...parameters, ...readParameters] : parameters);
        const database = isRead ? request.database : databaseForChange(request, subject);
        return handle({ ...request, ...subject, database });
      };
      return isRead ? answer() : audited(request, subject, answer);
    },
  };
}

/** Throw unless the token has `permission`. A handler calls this for a second object that the request names. */
export function demand({ token }: AuthenticatedRequest, permission: Permission, scope: Scope): void {
  const access = decideAccess(token, permission, scope);
  if (access === "hidden") throw notFound();
  if (access === "forbidden") throw forbidden(permission, scope);
}

function checkQuery({ http }: IncomingRequest, known: readonly string[]): void {
  const isKnown = (name: string): boolean =>
    known.some((each) => (each.endsWith("*") ? name.startsWith(each.slice(0, -1)) : name === each));
  const unknown = Object.entries(http.req.query()).filter(([name, value]) => value !== "" && !isKnown(name));
  if (unknown.length > 0)
    throw new RequestError(422, `This route does not support ${unknown.map(([name]) => name).join(", ")}.`);
}

async function audited(
  request: AuthenticatedRequest,
  scope: LabeledScope,
  answer: () => Promise<Response>,
): Promise<Response> {
  const { database, http, token, trail } = request;
  const path = param(request, "ticket") === "" ? http.req.path : http.req.path.replace(/\/[^/]*$/, "");
  const names = [(scope.workspace ?? scope.project)?.name, scope.label].filter((name) => name !== undefined);
  const id = await beginAuditEvent(database, {
    organization: organizationOf(scope) ?? token.organization,
    actor: token.name,
    tokenId: token.id,
    request: `${http.req.method} ${path}`,
    subject: names.join(" "),
  });
  // The change stands even if its outcome cannot be recorded.
  const end = (status: number): Promise<void> =>
    endAuditEvent(database, id, {
      status,
      members: status < 400 ? membersOf(trail) : trail.members,
      changes: status < 400 ? changesOf(trail) : {},
      subject: [...new Set([...names, ...trail.result, ...trail.links])].join(" "),
      ...(trail.organization !== undefined && { organization: trail.organization }),
    }).catch(() => undefined);
  try {
    const response = await answer();
    for (const warning of trail.warnings)
      request.log(
        `${http.req.method} ${new URL(http.req.url).pathname} (${trail.result[0]}): ${formatWarning(warning)}`,
      );
    await end(response.status);
    return response;
  } catch (error) {
    await end(refusalOf(error).status);
    throw error;
  }
}

export function notFound(): RequestError {
  return new RequestError(404, "This does not exist, or your token may not see it.");
}

/** Throws if the subject of a request does not exist. */
export function existing<Found>(found: Found | undefined): Found {
  if (found === undefined) throw notFound();
  return found;
}

export function forbidden(permission: Permission, scope: Scope): RequestError {
  return new RequestError(403, `Your token needs ${describeMissingRight(permission, scope)}.`);
}

export function param({ http }: IncomingRequest, name: string): string {
  return http.req.param(name) ?? "";
}

/** The items of a query parameter, which are separated by commas. */
export function queryList({ http }: IncomingRequest, name: string): readonly string[] {
  return (http.req.queries(name) ?? []).flatMap((text) => text.split(",")).filter((item) => item !== "");
}

/** Whether one of the texts contains the query parameter `q`, in either case. */
export function matchesSearch({ http }: IncomingRequest, ...texts: readonly string[]): boolean {
  const part = (http.req.query("q") ?? "").toLowerCase();
  return texts.some((text) => text.toLowerCase().includes(part));
}
