import { RequestError } from "../errors.js";
import { emptyTrail } from "../http/audit-trail.js";
import type { Precondition } from "../http/precondition.js";
import type { AuthenticatedRequest, Route } from "../http/route.js";

/**
 * Make each `PATCH` read its object first, by the `GET` of the same path, so that the audit log gets the old values.
 * With `If-Match`, the change is refused unless that `GET` still has this `ETag` when it is written.
 */
export function withOldValues(routes: readonly Route[]): readonly Route[] {
  return routes.map((route) => {
    const path = route.endpoint.replace(/^PATCH /, "");
    const read = routes.find(({ endpoint }) => endpoint === `GET ${path}`);
    if (read === undefined) return route;
    return {
      endpoint: route.endpoint,
      async answer(request) {
        const trail = emptyTrail();
        try {
          await read.answer({ ...request, trail });
        } catch (error) {
          // The change itself is refused in its own words.
          if (!(error instanceof RequestError)) throw error;
        }
        request.trail.before = trail.after;
        return route.answer({ ...request, precondition: request.precondition ?? matchOf(request, read) });
      },
    };
  });
}

function matchOf(request: AuthenticatedRequest, read: Route): Precondition | undefined {
  // A proxy that compresses an answer makes its tag a weak one.
  const seen = request.http.req.header("If-Match")?.replace(/^W\//, "");
  if (seen === undefined || seen === "*") return undefined;
  return {
    seen,
    async read(database) {
      try {
        return (await read.answer({ ...request, database, trail: emptyTrail() })).headers.get("ETag") ?? "";
      } catch (error) {
        // The object is gone, or its path has changed with its name.
        if (error instanceof RequestError) return "";
        throw error;
      }
    },
  };
}
