import { z } from "zod";
import { RequestError } from "../errors.js";
import { inTeam, maySeeTeam, organizationMember, wholeOrganization } from "../http/finders.js";
import { validated } from "../http/input.js";
import { type AuthenticatedRequest, existing, matchesSearch, type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { listTeams, type Team } from "../store/teams.js";
import {
  issueToken,
  listSharedTokens,
  mayIssueTeamTokens,
  revokeWithCopies,
  type TokenRecord,
  type TokenRequest,
} from "../store/tokens.js";
import { readResource, timestamp } from "./read-document.js";
import { send, sendList, sendNothing } from "./send.js";
import { demandControl } from "./team-routes.js";
import { sendIssued, tokenResource } from "./token-resources.js";

// The tokens of an organization and of its teams. Each has one primary token, and a team also any number with descriptions.

type Owner = Pick<TokenRequest, "name" | "role"> & { readonly organization: string; readonly teamId: string | null };

const attributes = {
  description: z.string().max(1000).optional(),
  "expired-at": timestamp
    .refine((date) => date > new Date(), "Use a time in the future")
    .default(() => new Date(new Date().setUTCFullYear(new Date().getUTCFullYear() + 2))),
};

async function ofOrganization(request: AuthenticatedRequest) {
  const found = await wholeOrganization(request);
  const ownerOf = (organization: string): Owner => ({ name: organization, role: "admin", organization, teamId: null });
  return found && { ...found, owner: () => ownerOf(found.organization) };
}

async function ofTeam(request: AuthenticatedRequest) {
  const found = await inTeam(request);
  const ownerOf = (team: Team): Owner => {
    demandTokenControl(request, team);
    return { name: team.name, role: "member", organization: team.organization, teamId: team.id };
  };
  return found && { ...found, owner: () => ownerOf(found.team) };
}

export function demandTokenControl(request: AuthenticatedRequest, team: Team): void {
  const isMember = request.token.teams.some(({ id }) => id === team.id);
  if (!(isMember && team.membersManageTokens)) demandControl(request, team);
}

type OwnerCall = AuthenticatedRequest & { readonly owner: () => Owner };

const handlers = [
  ["GET", async (request: OwnerCall) => send(request, tokenResource(existing(await primaryToken(request))))],
  ["POST", (request: OwnerCall) => issue(request, true)],
  [
    "DELETE",
    async (request: OwnerCall) => {
      await revokeWithCopies(request.database, existing(await primaryToken(request)).id);
      return sendNothing(request);
    },
  ],
] as const;

const sorting = z.object({
  sort: z.enum(["created-at", "-created-at", "expired-at", "-expired-at"]).default("created-at"),
});

export const sharedTokenRoutes: readonly Route[] = [
  ...handlers.flatMap(([method, handle]) => [
    route(`${method} /organizations/:organization/authentication-token`, "own", ofOrganization, handle),
    // `owner` asks for more, except from the team's members.
    route(`${method} /teams/:team/authentication-token`, "read", ofTeam, handle),
  ]),
  route("POST /teams/:team/authentication-tokens", "read", ofTeam, (request) => issue(request, false)),
  route("GET /organizations/:organization/team-tokens?q&sort", "read", organizationMember, async (request) => {
    const { database, organization, token } = request;
    const { sort } = validated(sorting, request.http.req.query());
    const isManager = may(token, "manage-teams", { organization });
    const teams = (await listTeams(database, organization))
      .filter((team) => (isManager ? maySeeTeam(token, team) : token.teams.some(({ id }) => id === team.id)))
      .filter(({ name }) => matchesSearch(request, name));
    const timeOf = (each: TokenRecord): number =>
      (sort.endsWith("expired-at") ? each.expiresAt : each.createdAt).getTime();
    const tokens = (await listSharedTokens(database, organization))
      .filter(({ teamId }) => teams.some(({ id }) => id === teamId))
      .sort((a, b) => (timeOf(a) - timeOf(b)) * (sort.startsWith("-") ? -1 : 1));
    return sendList(request, tokens, tokenResource);
  }),
];

async function primaryToken({ database, owner }: OwnerCall): Promise<TokenRecord | undefined> {
  const { organization, teamId } = owner();
  return (await listSharedTokens(database, organization)).find((each) => each.isPrimary && each.teamId === teamId);
}

async function issue(request: OwnerCall, isPrimary: boolean): Promise<Response> {
  const owner = request.owner();
  if (!mayIssueTeamTokens(request.token, owner.organization))
    throw new RequestError(
      403,
      "Such a token would stay valid when yours ends. Use a person's token, or one that may manage teams. POST /account/tokens creates a copy that ends with yours.",
    );
  const { description, "expired-at": expiresAt } = await readResource(request, { attributes, relationships: {} });
  if (!isPrimary && !description)
    throw new RequestError(422, "Give the token a description, which tells it from the team's other tokens.");
  const replaced = isPrimary ? await primaryToken(request) : undefined;
  const settings = { ...owner, workspaceId: null, isPrimary, description, expiresAt, creatorId: request.token.id };
  const token = await request.database.transaction(async (transaction) => {
    if (replaced !== undefined) await revokeWithCopies(transaction, replaced.id);
    return issueToken(transaction, settings);
  });
  return sendIssued(request, token);
}
