import { isLongOutage } from "../health.js";
import { identityDiscovery, identityKeySet } from "../store/identity-key.js";
import type { Metrics } from "./metrics.js";
import type { IncomingRequest, Route } from "./route.js";

const api = "/api/v2/";

/** Without this, `login` asks for a token to be pasted. */
const login = {
  client: "terraform-cli",
  grant_types: ["authz_code"],
  authz: "/app/settings/login",
  token: "/oauth/token",
  ports: [10_000, 10_010],
};

/** The `cloud` block shows the plan after a JSON log only if the server is at least this release of Terraform Enterprise. */
const rendersPlans = { "X-TFE-Version": "v202302-1" };

/** Routes for programs that need no token. */
export function publicRoutes({ registry }: Metrics): readonly Route<IncomingRequest>[] {
  return [
    {
      endpoint: "GET /.well-known/terraform.json",
      answer: ({ http, identityProvider }) =>
        http.json({
          "tfe.v2": api,
          "tfe.v2.1": api,
          "tfe.v2.2": api,
          "state.v2": api,
          "modules.v1": "/api/registry/v1/modules/",
          "login.v1": identityProvider && login,
        }),
    },
    {
      endpoint: "GET /.well-known/openid-configuration",
      answer: async ({ http, database }) => http.json(await identityDiscovery(database)),
    },
    {
      endpoint: "GET /.well-known/jwks",
      answer: async ({ http, database }) => http.json(await identityKeySet(database)),
    },
    {
      endpoint: "GET /api/v2/ping",
      answer: ({ http }) =>
        http.body(null, 204, http.req.header("X-Terraform-Integration") === "cloud" ? rendersPlans : {}),
    },
    {
      endpoint: "GET /healthz",
      answer: ({ http, database }) =>
        isLongOutage(database.connector.silenceMs)
          ? http.text("The database does not answer.\n", 503)
          : http.text("ok\n"),
    },
    {
      endpoint: "GET /readyz",
      answer: ({ http, database }) => database.ping().then(() => http.text("ok\n")),
    },
    {
      endpoint: "GET /metrics",
      answer: async ({ http }) => http.body(await registry.metrics(), 200, { "Content-Type": registry.contentType }),
    },
  ];
}
