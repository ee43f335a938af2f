import { z } from "zod";
import { anyToken, inWorkspace, wholeOrganization, wholeServer } from "../http/finders.js";
import { type Call, notFound, param, type Route, route } from "../http/route.js";
import type { Grant } from "../security/access.js";
import {
  copyToken,
  expiryAfter,
  type IssuedToken,
  issueToken,
  listTokens,
  revokeToken,
  type Token,
} from "../store/tokens.js";
import { link, type Resource, readResource, send, sendList, sendNothing } from "./json-api.js";

const longestLifetimeDays = 730;

export const tokenAttributes = {
  name: z
    .string()
    .trim()
    .regex(/^[^\p{C}]{1,90}$/u, "Name the token's holder in up to 90 characters"),
  role: z.enum(["read", "plan", "apply", "admin"]),
  description: z.string().max(1000).optional(),
  "expired-at": z.coerce
    .date()
    .refine(
      (date) => date > new Date() && date <= expiryAfter(longestLifetimeDays),
      `Use a time within the next ${longestLifetimeDays} days`,
    )
    .default(() => expiryAfter()),
};

export const tokenRoutes: readonly Route[] = [
  route("GET /account/details", "read", anyToken, (call) => {
    const { id, name, role, organization } = call.token;
    return send(call, { type: "users", id, attributes: { username: name, role, organization } });
  }),
  route("POST /account/tokens", "read", anyToken, async (call) => {
    const { description = "" } = await readResource(call, {
      attributes: { description: tokenAttributes.description },
      relationships: {},
    });
    return sendIssued(call, await copyToken(call.database, call.token, description));
  }),
  route("GET /tokens", "read", anyToken, async (call) =>
    sendList(call, await listTokens(call.database, call.token), tokenResource),
  ),
  route("DELETE /tokens/:token", "read", anyToken, async (call) => {
    if (!(await revokeToken(call.database, call.token, param(call, "token")))) throw notFound();
    return sendNothing(call);
  }),
  route("POST /tokens", "admin", wholeServer, (call) => issue(call, { organization: null, workspaceId: null })),
  route("POST /organizations/:organization/tokens", "admin", wholeOrganization, (call) =>
    issue(call, { organization: call.organization, workspaceId: null }),
  ),
  route("POST /workspaces/:workspace/tokens", "admin", inWorkspace, (call) =>
    issue(call, { organization: call.workspace.organization, workspaceId: call.workspace.id }),
  ),
];

async function issue(call: Call, scope: Omit<Grant, "role">): Promise<Response> {
  const { "expired-at": expiresAt, ...given } = await readResource(call, {
    attributes: tokenAttributes,
    relationships: {},
  });
  return sendIssued(call, await issueToken(call.database, { ...given, ...scope, expiresAt }));
}

function sendIssued(call: Call, token: IssuedToken): Response {
  const resource = tokenResource(token);
  return send(call, { ...resource, attributes: { ...resource.attributes, token: token.secret } }, 201);
}

function tokenResource({
  id,
  name,
  description,
  role,
  organization,
  workspaceId,
  createdAt,
  expiresAt,
}: Token): Resource {
  return {
    type: "authentication-tokens",
    id,
    attributes: { name, description, role, "created-at": createdAt, "expired-at": expiresAt },
    relationships: { organization: link("organizations", organization), workspace: link("workspaces", workspaceId) },
  };
}
