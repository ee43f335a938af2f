import type { BlockList } from "node:net";
import type { MiddlewareHandler } from "hono";
import type { Log } from "../errors.js";
import { clientAddress } from "./client-address.js";

/** One line for each request. It has neither the query nor the ticket of a signed URL, which can be credentials. */
export function accessLog(
  holderOf: (request: Request) => string | undefined,
  log: Log,
  trustedProxies?: BlockList,
): MiddlewareHandler {
  return async (http, next) => {
    const started = performance.now();
    await next();
    const path = new URL(http.req.url).pathname.replace(/^(\/signed\/[^/]+\/[^/]+)\/.*/, "$1");
    const holder = holderOf(http.req.raw);
    const fields = [
      clientAddress(http, trustedProxies),
      holder === undefined ? "-" : JSON.stringify(holder),
      http.req.method,
      path,
      http.res.status,
      `${Math.round(performance.now() - started)}ms`,
    ];
    log(`access ${fields.join(" ")}`);
  };
}
