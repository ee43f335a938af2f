import { retryTransient } from "../database/database.js";
import { RequestError } from "../errors.js";
import type { IncomingRequest, Route } from "./route.js";

/** Below the minute after which most proxies give up. */
const longestWaitMs = 50_000;

/**
 * Make a route that only reads wait for the database. Terraform repeats its writes after a 503, but gives up at the first
 * 503 for a log, and within seconds for a plan.
 */
export function outlastOutage(route: Route<IncomingRequest>): Route<IncomingRequest> {
  if (!route.endpoint.startsWith("GET ")) return route;
  return {
    endpoint: route.endpoint,
    answer(request) {
      const deadline = performance.now() + longestWaitMs;
      const mayRetry = (error: unknown): boolean =>
        !(error instanceof RequestError) && performance.now() < deadline && !request.http.req.raw.signal.aborted;
      return retryTransient(async () => route.answer(request), mayRetry);
    },
  };
}
