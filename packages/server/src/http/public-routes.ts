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
          "login.v1": identityProvider && login,
        }),
    },
    { endpoint: "GET /api/v2/ping", answer: ({ http }) => http.body(null, 204) },
    { endpoint: "GET /healthz", answer: ({ http }) => http.text("ok\n") },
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
