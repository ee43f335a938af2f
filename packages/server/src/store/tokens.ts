import { createHash, randomBytes } from "node:crypto";
import type { Store } from "../database/database.js";
import { allOf, columns, insertion, type Sql, sql } from "../database/sql.js";
import { newId } from "../ids.js";
import type { Grant } from "../security/access.js";
import { returned } from "./pages.js";

export interface Token extends Grant {
  readonly id: string;
  /** The person or program, as runs and approvals record it. */
  readonly name: string;
  readonly description: string;
  /** Set for a copy that a holder has made of their own token. It is revoked with that one. */
  readonly parentId: string | null;
  readonly createdAt: Date;
  readonly expiresAt: Date;
}

export interface TokenRequest extends Grant, Pick<Token, "name" | "expiresAt"> {
  readonly description?: string | undefined;
  readonly parentId?: string;
  readonly runId?: string;
}

/** The only time that the secret is known. */
export interface IssuedToken extends Token {
  readonly secret: string;
}

const selected = columns<Token>("tokens", [
  "id",
  "name",
  "description",
  "role",
  "organization",
  "workspaceId",
  "parentId",
  "createdAt",
  "expiresAt",
]);

const isValid = sql`revoked_at IS NULL AND expires_at > now()`;

export function expiryAfter(days = 90): Date {
  return new Date(Date.now() + days * 24 * 3600 * 1000);
}

export async function issueToken(store: Store, request: TokenRequest): Promise<IssuedToken> {
  const secret = `landform_${randomBytes(32).toString("base64url")}`;
  const row = insertion({ id: newId("at"), hash: hashOf(secret), ...request });
  return { ...(await returned<Token>(store, sql`INSERT INTO tokens ${row} RETURNING ${selected}`)), secret };
}

/** Another secret for the same holder and grant, which does not outlive `parent`. */
export function copyToken(store: Store, parent: Token, description: string): Promise<IssuedToken> {
  const { id, name, role, organization, workspaceId, expiresAt } = parent;
  return issueToken(store, { name, description, role, organization, workspaceId, expiresAt, parentId: id });
}

/** Like all lookups here, this finds no token that has expired or been revoked. */
export function findToken(store: Store, id: string): Promise<Token | undefined> {
  return store.row(sql`SELECT ${selected} FROM tokens WHERE id = ${id} AND ${isValid}`);
}

export function findTokenBySecret(store: Store, secret: string): Promise<Token | undefined> {
  return store.row(sql`SELECT ${selected} FROM tokens WHERE hash = ${hashOf(secret)} AND ${isValid}`);
}

/** The tokens that `viewer` may revoke. */
export function listTokens(store: Store, viewer: Token): Promise<readonly Token[]> {
  return store.rows(sql`SELECT ${selected} FROM tokens WHERE ${managedBy(viewer)} ORDER BY name, created_at`);
}

/** Revoke a token and its copies. False if `actor` may not, or there is no such token. */
export async function revokeToken(store: Store, actor: Token, id: string): Promise<boolean> {
  const revoked = await store.rows(sql`
    WITH RECURSIVE family AS (
      SELECT id FROM tokens WHERE id = ${id} AND ${managedBy(actor)}
      UNION SELECT tokens.id FROM tokens JOIN family ON tokens.parent_id = family.id
    )
    UPDATE tokens SET revoked_at = now() WHERE id IN (SELECT id FROM family) RETURNING id`);
  return revoked.length > 0;
}

export async function deleteRunTokens(store: Store, runId: string): Promise<void> {
  await store.rows(sql`DELETE FROM tokens WHERE run_id = ${runId}`);
}

/** An administrator manages the tokens in their scope, and everybody else their own. */
function managedBy({ id, role, organization, workspaceId }: Token): Sql {
  return allOf(
    sql`${isValid} AND run_id IS NULL`,
    role !== "admin" && sql`(id = ${id} OR parent_id = ${id})`,
    organization !== null && sql`organization = ${organization}`,
    workspaceId !== null && sql`workspace_id = ${workspaceId}`,
  );
}

/** A secret has 256 random bits, so a slow hash would add nothing. */
function hashOf(secret: string): Buffer {
  return createHash("sha256").update(secret).digest();
}
