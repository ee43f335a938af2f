import { createHash } from "node:crypto";
import { html } from "hono/html";
import { z } from "zod";
import { anyToken } from "../http/finders.js";
import { readForm, validated } from "../http/input.js";
import { type IncomingRequest, type Route, route } from "../http/route.js";
import { copyToken, findToken } from "../store/tokens.js";
import { sendPage } from "./layout.js";
import { issueCode, useCode } from "./session.js";

// `terraform login`: OAuth's authorization code flow with PKCE, in which the command listens on its own machine.

const authorization = z.object({
  response_type: z.literal("code"),
  redirect_uri: z.string().regex(/^http:\/\/(localhost|127\.0\.0\.1):\d{1,5}\/login$/),
  state: z.string().max(1000),
  code_challenge: z.string().regex(/^[\w-]{43}$/),
  code_challenge_method: z.literal("S256"),
});

const consentPolicy =
  "default-src 'none'; style-src 'self'; script-src 'self'; img-src data:; form-action 'self' http://localhost:* http://127.0.0.1:*; frame-ancestors 'none'; base-uri 'none'";

function purposeOf(challenge: string, redirect: string): string {
  return `login ${challenge} ${redirect}`;
}

export const loginPages: readonly Route[] = [
  route("GET /app/settings/login", "read", anyToken, (request) => {
    validated(authorization, request.http.req.query());
    request.http.header("Content-Security-Policy", consentPolicy);
    const body = html`<form class="card narrow" method="post">
      <h1>Sign in on the command line</h1>
      <p>A program on this computer asks for a token with the rights of ${request.token.name}. Go on only if you have just run a <code>login</code> command.</p>
      <button class="primary">Give it a token</button>
    </form>`;
    return sendPage(request, { title: "Sign in on the command line", body });
  }),
  route("POST /app/settings/login", "read", anyToken, (request) => {
    const { http, token } = request;
    const { redirect_uri: redirect, state, code_challenge: challenge } = validated(authorization, http.req.query());
    const code = issueCode(request, purposeOf(challenge, redirect), token);
    return http.redirect(`${redirect}?${new URLSearchParams({ code, state }).toString()}`, 303);
  }),
];

export const loginTokenRoute: Route<IncomingRequest> = {
  endpoint: "POST /oauth/token",
  async answer(request) {
    const { http, database } = request;
    const { code = "", code_verifier: verifier = "", redirect_uri: redirect = "" } = await readForm(request);
    const challenge = createHash("sha256").update(verifier).digest("base64url");
    const session = await findToken(database, (await useCode(request, purposeOf(challenge, redirect), code)) ?? "");
    if (session === undefined) return http.json({ error: "invalid_grant" }, 400);
    return http.json({ access_token: (await copyToken(database, session, "login")).secret, token_type: "bearer" });
  },
};
