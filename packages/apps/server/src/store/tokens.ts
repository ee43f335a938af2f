import { createHash, randomBytes } from "node:crypto";
import { expressionBuilder, sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf, contains, now, rowsOf } from "../database/expressions.js";
import type { Schema } from "../database/schema.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import { type Grant, type Holder, may } from "../security/access.js";
import { owners } from "../security/permissions.js";

/** A token as lists show it. */
export interface TokenRecord extends Grant {
  readonly id: string;
  /** The person or program, as runs and approvals record it. */
  readonly name: string;
  readonly description: string;
  /** Set for a copy that a holder has made of their own token. It is revoked with that one. */
  readonly parentId: string | null;
  /** A token with the role `member` is that of a team, or of a person who has signed in. */
  readonly teamId: string | null;
  readonly personId: string | null;
  /** The token of an organization or a team that the next such token replaces. */
  readonly isPrimary: boolean;
  /** The token that asked for this one. */
  readonly creatorId: string | null;
  readonly createdAt: Date;
  readonly expiresAt: Date;
}

/** The token of a request. */
export interface Token extends TokenRecord, Holder {}

export interface TokenRequest
  extends Grant,
    Pick<TokenRecord, "name" | "expiresAt">,
    Partial<Pick<TokenRecord, "parentId" | "teamId" | "personId" | "isPrimary" | "creatorId">> {
  readonly description?: string | undefined;
  readonly runId?: string;
}

/** The only time that the secret is known. */
export interface IssuedToken extends TokenRecord {
  readonly secret: string;
}

const selected = [
  "id",
  "name",
  "description",
  "role",
  "organization",
  "workspaceId",
  "parentId",
  "teamId",
  "personId",
  "isPrimary",
  "creatorId",
  "createdAt",
  "expiresAt",
] as const;

const eb = expressionBuilder<Schema, "tokens">();

const groups = eb.selectFrom("people").select("groups").whereRef("people.id", "=", "tokens.personId");

const teams = eb
  .selectFrom("teams")
  .select(["teams.id", "teams.name", "teams.organization", "organizationAccess as rights"])
  .where((each) =>
    each("teams.id", "=", each.ref("tokens.teamId")).or(sql<boolean>`sso_group = any(${groups}::text[])`),
  );

const reader = eb
  .selectFrom("runs")
  .innerJoin("workspaces", "workspaces.id", "runs.workspaceId")
  .select(sql<Holder["reader"]>`json_build_object('id', workspaces.id, 'project', project_id)`.as("reader"))
  .whereRef("runs.id", "=", "tokens.runId");

const withRights = [...selected, rowsOf(teams).as("teams"), reader.as("reader")] as const;

export function expiryAfter(days = 90): Date {
  return new Date(Date.now() + days * 24 * 3600 * 1000);
}

export async function issueToken(store: Store, request: TokenRequest): Promise<IssuedToken> {
  const secret = newSecret();
  const token = await store.query
    .insertInto("tokens")
    .values({ id: newId("at"), hash: hashOf(secret), ...request })
    .returning(selected)
    .executeTakeFirstOrThrow();
  return { ...token, secret };
}

/** A token with a role of its own outlives its creator, so a team's, a person's or an organization's token cannot issue one. */
export async function checkMayIssue(store: Store, creator: TokenRecord): Promise<void> {
  if (creator.role === "member")
    throw new RequestError(403, "Such a token would keep its role when you leave your team. Create a team's token.");
  if ((await originalOf(store, creator)).isPrimary)
    throw new RequestError(
      403,
      "Such a token would keep its role when the organization's token is replaced. Create a team's token, or use an administrator's.",
    );
}

/** A team's tokens outlive their creator. So being of the team is enough for a person, but not for one of those tokens. */
export function mayIssueTeamTokens(creator: Token, organization: string): boolean {
  return creator.teamId === null || may(creator, "manage-teams", { organization });
}

/**
 * Another secret for the same holder and rights. It does not outlive `parent`, except for a person's: that lasts for as
 * long as the identity provider confirms them.
 */
export function copyToken(store: Store, parent: TokenRecord, description: string, until?: Date): Promise<IssuedToken> {
  const { id, name, role, organization, workspaceId, teamId, personId, expiresAt } = parent;
  const lifetime =
    personId === null
      ? { parentId: id, expiresAt: until !== undefined && until < expiresAt ? until : expiresAt }
      : { expiresAt: until ?? expiryAfter() };
  const holder = { name, role, organization, workspaceId, teamId, personId };
  return issueToken(store, { ...holder, ...lifetime, description, creatorId: id });
}

/** Like all lookups here, this finds no token that has expired or been revoked. */
export function findToken(store: Store, id: string): Promise<Token | undefined> {
  return validTokens(store).select(withRights).where("id", "=", id).executeTakeFirst();
}

export function findTokenBySecret(store: Store, secret: string): Promise<Token | undefined> {
  return validTokens(store).select(withRights).where("hash", "=", hashOf(secret)).executeTakeFirst();
}

/**
 * The present rights of whoever has started or approved something with this token. A person and a team outlast its expiry,
 * and so does the original of a copy. Undefined if it has been revoked, because somebody else may have used it.
 */
export async function findAuthor(store: Store, id: string): Promise<Token | undefined> {
  const valid = await findToken(store, id);
  if (valid !== undefined) return valid;
  const expired = await unrevokedTokens(store).select(withRights).where("id", "=", id).executeTakeFirst();
  if (expired?.personId || expired?.teamId) return expired;
  return expired?.parentId ? findAuthor(store, expired.parentId) : undefined;
}

/** Whether two tokens belong to one person or team, or have one original. They may have ended. */
export async function haveSameHolder(store: Store, id: string, otherId: string | null): Promise<boolean> {
  if (otherId === null) return false;
  return id === otherId || (await holderId(store, id)) === (await holderId(store, otherId));
}

/** Also of a token that has ended. */
export async function holderName(store: Store, id: string): Promise<string | undefined> {
  return (await store.query.selectFrom("tokens").select("name").where("id", "=", id).executeTakeFirst())?.name;
}

/** The descriptions of those tokens that belong to the organization and have one, by ID. They may have ended. */
export async function describeTokens(
  store: Store,
  organization: string,
  ids: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const tokens = await store.query
    .selectFrom("tokens")
    .select(["id", "description"])
    .where("id", "=", anyOf(ids))
    .where("organization", "=", organization)
    .where("description", "<>", "")
    .execute();
  return new Map(tokens.map(({ id, description }) => [id, description]));
}

/** The IDs of the organization's 100 newest tokens whose description contains `part`. They may have ended. */
export async function tokensDescribedAs(store: Store, organization: string, part: string): Promise<readonly string[]> {
  const tokens = await store.query
    .selectFrom("tokens")
    .select("id")
    .where("organization", "=", organization)
    .where(contains(eb.ref("description"), part))
    .orderBy("createdAt", "desc")
    .limit(100)
    .execute();
  return tokens.map(({ id }) => id);
}

/**
 * What a token shares with the others of its holder: the ID of its person or team, or else of the token that it is a copy
 * of. Also of a token that has ended.
 */
async function holderId(store: Store, id: string): Promise<string> {
  const { personId, teamId, parentId } =
    (await store.query.selectFrom("tokens").select(selected).where("id", "=", id).executeTakeFirst()) ?? {};
  return personId ?? teamId ?? (parentId ? holderId(store, parentId) : id);
}

/** The tokens that `viewer` may revoke. */
export function listTokens(store: Store, viewer: Token): Promise<readonly TokenRecord[]> {
  return managedTokens(store, viewer).select(selected).orderBy("name").orderBy("createdAt").execute();
}

/** The tokens of an organization's teams, and the organization's own. */
export function listSharedTokens(store: Store, organization: string): Promise<readonly TokenRecord[]> {
  return validTokens(store)
    .select(selected)
    .where("organization", "=", organization)
    .where(eb("teamId", "is not", null).or("isPrimary", "=", true))
    .orderBy("createdAt")
    .execute();
}

export async function revokeWithCopies(store: Store, id: string): Promise<void> {
  await store.query
    .withRecursive("family(id)", (query) =>
      query
        .selectFrom("tokens")
        .select("id")
        .where("id", "=", id)
        .union(query.selectFrom("tokens").innerJoin("family", "family.id", "tokens.parentId").select("tokens.id")),
    )
    .updateTable("tokens")
    .set({ revokedAt: now })
    .where("id", "in", (each) => each.selectFrom("family").select("family.id"))
    .execute();
}

export async function deleteRunTokens(store: Store, runId: string): Promise<void> {
  await store.query.deleteFrom("tokens").where("runId", "=", runId).execute();
}

async function originalOf(store: Store, token: TokenRecord): Promise<TokenRecord> {
  const parent = token.parentId === null ? undefined : await findToken(store, token.parentId);
  return parent === undefined ? token : originalOf(store, parent);
}

function validTokens(store: Store) {
  return unrevokedTokens(store).where("expiresAt", ">", now);
}

function unrevokedTokens(store: Store) {
  return store.query.selectFrom("tokens").where("revokedAt", "is", null);
}

/** An administrator manages the tokens in their scope, owners those of their organization, and everybody their own. */
function managedTokens(store: Store, { id, role, organization, workspaceId, personId, teams }: Token) {
  let tokens = validTokens(store).where("runId", "is", null);
  const owned = teams.filter(({ name }) => name === owners).map((team) => team.organization);
  const isOwn = eb("id", "=", id).or("parentId", "=", id).or("personId", "=", personId);
  if (role !== "admin") return tokens.where(isOwn.or("organization", "=", anyOf(owned)));
  if (organization !== null) tokens = tokens.where("organization", "=", organization);
  if (workspaceId !== null) tokens = tokens.where("workspaceId", "=", workspaceId);
  return tokens;
}

export function newSecret(): string {
  return `landform_${randomBytes(32).toString("base64url")}`;
}

/** A secret has 256 random bits, so a slow hash would add nothing. */
export function hashOf(secret: string): Buffer {
  return createHash("sha256").update(secret).digest();
}
