import type { BlockList } from "node:net";
import { messageOf } from "@landform/diagnostics";
import { runExtensions, runExtensionsHeader } from "@landform/http";
import { type Context, Hono } from "hono";
import { deliveryRoute } from "./api/forge-routes.js";
import { apiRoutes, protocolRoutes, signedRoutes } from "./api/index.js";
import { missingRoute } from "./api/missing-features.js";
import { errorDocument } from "./api/send.js";
import { type WorkerRequest, workerRoutes } from "./api/worker-routes.js";
import type { Database } from "./database/database.js";
import { type Log, RequestError } from "./errors.js";
import { accessLog } from "./http/access-log.js";
import { emptyTrail } from "./http/audit-trail.js";
import { clientAddress } from "./http/client-address.js";
import { createMetrics } from "./http/metrics.js";
import { outlastOutage } from "./http/outlast-outage.js";
import { publicRoutes } from "./http/public-routes.js";
import { rateLimit } from "./http/rate-limit.js";
import { refusalOf } from "./http/refusal.js";
import { type AuthenticatedRequest, type IncomingRequest, notFound, param, type Route } from "./http/route.js";
import { signerOf } from "./http/signed-urls.js";
import type { JobOffers } from "./pools/job-offers.js";
import { workerPath } from "./pools/protocol.js";
import { confirmPerson } from "./sso/confirm-person.js";
import { IdentityProvider, type SingleSignOnSettings } from "./sso/identity-provider.js";
import { usePoolToken } from "./store/pool-tokens.js";
import { findToken, findTokenBySecret, type Token } from "./store/tokens.js";
import { type Forward, formRoute } from "./web/form-route.js";
import { errorPage, openPages, pages } from "./web/index.js";
import { checkOrigin, sessionTokenId } from "./web/session.js";
import { callbackPath } from "./web/single-sign-on-pages.js";

export interface AppSettings {
  /** The public origin. */
  readonly url: string;
  /** For each token, and for each address and route without one. */
  readonly requestsPerSecond: number;
  readonly singleSignOn?: SingleSignOnSettings | undefined;
  /** Log each request. */
  readonly logsAccess?: boolean;
  readonly trustedProxies?: BlockList | undefined;
}

type Authenticate = (request: IncomingRequest) => Promise<Token | undefined>;
type ShowError = (
  request: IncomingRequest,
  status: RequestError["status"] | 500,
  message: string,
) => Response | Promise<Response>;

const headers = {
  "TFP-API-Version": "2.6",
  "TFP-AppName": "landform",
  [runExtensionsHeader]: Object.keys(runExtensions).join(", "),
  "Cache-Control": "no-store",
  "X-Content-Type-Options": "nosniff",
  "Referrer-Policy": "same-origin",
  "Content-Security-Policy":
    "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; frame-src 'self'; img-src data:; form-action 'self'; frame-ancestors 'none'; base-uri 'none'",
};

const unknownPoolToken =
  "The token has been revoked, or is not a pool's token. Create one on the pool's page, and set LANDFORM_WORKER_TOKEN to it.";

/** All routes, each behind the one kind of credential that it accepts. */
export function createApp(database: Database, settings: AppSettings, offers: JobOffers, log: Log): Hono {
  const { url, requestsPerSecond, singleSignOn, trustedProxies } = settings;
  const app = new Hono();
  const identityProvider = singleSignOn && new IdentityProvider(singleSignOn, url + callbackPath);
  const forwarded = new WeakMap<Request, AuthenticatedRequest>();
  const requestOf = (http: Context): IncomingRequest => ({
    http,
    database: forwarded.get(http.req.raw)?.database ?? database,
    precondition: forwarded.get(http.req.raw)?.precondition,
    url,
    identityProvider,
    trail: emptyTrail(),
    log,
  });
  const holders = new WeakMap<Request, string>();
  if (settings.logsAccess) app.use(accessLog((request) => holders.get(request), log, trustedProxies));
  const forward: Forward = async (from, path, init) => {
    const request = new Request(url + path, init);
    forwarded.set(request, from);
    return app.fetch(request, from.http.env);
  };
  const metrics = createMetrics(database);
  const limit = rateLimit(requestsPerSecond);
  // Behind a proxy that is not trusted all clients have one address, so a flood on one route must not close the others.
  const limitAddress = (request: IncomingRequest, endpoint: string): Promise<void> =>
    limit(request, `${clientAddress(request.http, trustedProxies)} ${endpoint}`);

  const withoutToken = ({ endpoint, answer }: Route<IncomingRequest>): Route<IncomingRequest> => ({
    endpoint,
    answer: (request) => limitAddress(request, endpoint).then(() => answer(request)),
  });
  const admit = async (request: IncomingRequest, endpoint: string, authenticate: Authenticate) => {
    const found = await authenticate(request);
    await (found === undefined ? limitAddress(request, endpoint) : limit(request, found.id));
    return found && confirmPerson(database, identityProvider, found);
  };
  const withToken =
    (authenticate: Authenticate) =>
    ({ endpoint, answer }: Route): Route<IncomingRequest> => ({
      endpoint,
      async answer(request) {
        const token = forwarded.get(request.http.req.raw)?.token ?? (await admit(request, endpoint, authenticate));
        if (token === undefined)
          throw new RequestError(401, "The token or signed URL is missing, has expired or has been revoked.");
        holders.set(request.http.req.raw, token.name);
        return answer({ ...request, token });
      },
    });
  const withPoolToken = ({ endpoint, answer }: Route<WorkerRequest>): Route<IncomingRequest> => ({
    endpoint,
    async answer(request) {
      const poolToken = await usePoolToken(database, bearerSecret(request));
      if (poolToken === undefined) {
        await limitAddress(request, endpoint);
        throw new RequestError(401, unknownPoolToken);
      }
      // All workers of a pool may share a token, so each job has a limit of its own.
      const claimedJob = endpoint.includes(":job/") ? param(request, "job") : "";
      await limit(request, `${poolToken.id} ${claimedJob}`);
      holders.set(request.http.req.raw, poolToken.id);
      return answer({ ...request, poolToken, offers });
    },
  });
  const mount = (routes: readonly Route<IncomingRequest>[], showError: ShowError, prefix = ""): void => {
    for (const { endpoint, answer } of routes) {
      const [method = "", path = ""] = endpoint.split(" ");
      app.on(method, prefix + path, async (http) => {
        const [request, started] = [requestOf(http), performance.now()];
        for (const [name, value] of Object.entries(headers)) http.header(name, value);
        const response = await Promise.resolve(answer(request)).catch((error: unknown) => {
          const { status, message } = refusalOf(error);
          if (status === 500) log(`${endpoint}: ${messageOf(error)}`);
          return showError(request, status, message);
        });
        metrics.observe(endpoint, response.status, (performance.now() - started) / 1000);
        return response;
      });
    }
  };

  mount([...publicRoutes(metrics), deliveryRoute].map(withoutToken), errorDocument);
  mount(apiRoutes.map(withToken(bearerToken)).map(outlastOutage), errorDocument, "/api/v2");
  mount(protocolRoutes.map(withToken(bearerToken)).map(outlastOutage), errorDocument);
  mount(signedRoutes.map(withToken(signerToken)).map(outlastOutage), errorDocument);
  mount(workerRoutes.map(withPoolToken), errorDocument, workerPath);
  mount(openPages.map(withoutToken), errorPage);
  mount([...pages, formRoute(forward)].map(withToken(sessionToken)), errorPage);
  app.notFound((http) => {
    const { method, path } = http.req;
    const { status, message } = path.startsWith("/api/") ? missingRoute(method, path) : notFound();
    return (path.startsWith("/app") ? errorPage : errorDocument)(requestOf(http), status, message);
  });
  return app;
}

/** Empty if the request has none. */
function bearerSecret({ http }: IncomingRequest): string {
  return /^Bearer (\S+)$/i.exec(http.req.header("Authorization") ?? "")?.[1] ?? "";
}

async function bearerToken(request: IncomingRequest): Promise<Token | undefined> {
  const secret = bearerSecret(request);
  return secret === "" ? undefined : findTokenBySecret(request.database, secret);
}

async function signerToken(request: IncomingRequest): Promise<Token | undefined> {
  return tokenById(request, signerOf(request));
}

async function sessionToken(request: IncomingRequest): Promise<Token | undefined> {
  checkOrigin(request);
  return tokenById(request, await sessionTokenId(request));
}

async function tokenById({ database }: IncomingRequest, id: string | undefined): Promise<Token | undefined> {
  return id === undefined ? undefined : findToken(database, id);
}
