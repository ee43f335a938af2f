import type { Store, Transaction } from "../database/database.js";
import { allOf, assignments, columns, insertion, type Sql, sql } from "../database/sql.js";
import type { DialectName } from "../dialect-names.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { Grant } from "../security/access.js";
import { listJournal } from "./journal.js";
import { findOrganization } from "./organizations.js";
import { countRows, limitTo, type Page, type PageRequest, returned } from "./pages.js";

/** What an administrator can change. */
export interface WorkspaceSettings {
  readonly name: string;
  readonly projectId: string | null;
  readonly description: string;
  readonly executionMode: "remote" | "local";
  /** For runs whose request does not say. The command lines always do. */
  readonly autoApply: boolean;
  readonly workingDirectory: string;
  /** Clients compare their version with it before they edit the state. */
  readonly terraformVersion: string;
  /** `auto`: the product of the last apply, in the release of the client that starts a run. */
  readonly dialect: DialectName | "auto";
  /** Runs of other workspaces in the organization may read the state. */
  readonly sharesState: boolean;
  /** A tag without a value has the empty string. */
  readonly tags: Readonly<Record<string, string>>;
  /** 0: no scheduled checks. */
  readonly driftIntervalSeconds: number;
}

export interface Workspace extends WorkspaceSettings {
  readonly id: string;
  readonly organization: string;
  /** The name of the token or the ID of the run that holds the lock. Null if there is no lock. */
  readonly lockHolder: string | null;
  readonly lockTokenId: string | null;
  readonly lockRunId: string | null;
  readonly lockReason: string;
  readonly stateVersionId: string | null;
  readonly resourceCount: number;
  /** Not a drift check. */
  readonly latestRunId: string | null;
  /** The last run that left the state matching its configuration. Drift checks repeat its plan. */
  readonly appliedRunId: string | null;
  readonly runCount: number;
  readonly drift: Drift | null;
  readonly createdAt: Date;
}

/** The result of the last drift check. */
export interface Drift {
  readonly status: "none" | "drifted" | "failed";
  readonly runId: string;
  readonly checkedAt: string;
  /** The first of the objects that an apply would change. */
  readonly addresses: readonly string[];
}

export type Changes<Row> = { readonly [Member in keyof Row]?: Row[Member] | undefined };

export interface WorkspaceFilter {
  readonly namePart?: string | undefined;
  readonly projectId?: string | undefined;
  readonly tagNames?: readonly string[];
  readonly tagValues?: Readonly<Record<string, string>>;
  readonly isDrifted?: boolean;
}

const selected = columns<Workspace>("workspaces", [
  "id",
  "organization",
  "name",
  "projectId",
  "description",
  "executionMode",
  "autoApply",
  "workingDirectory",
  "terraformVersion",
  "dialect",
  "sharesState",
  "tags",
  "driftIntervalSeconds",
  "lockHolder",
  "lockTokenId",
  "lockRunId",
  "lockReason",
  "stateVersionId",
  "resourceCount",
  "latestRunId",
  "appliedRunId",
  "runCount",
  "drift",
  "createdAt",
]);

export function findWorkspace(store: Store, id: string): Promise<Workspace | undefined> {
  return store.row(sql`SELECT ${selected} FROM workspaces WHERE id = ${id}`);
}

export function findWorkspaceByName(store: Store, organization: string, name: string): Promise<Workspace | undefined> {
  return store.row(sql`SELECT ${selected} FROM workspaces WHERE organization = ${organization} AND name = ${name}`);
}

/** Read a workspace and keep other transactions from changing it, its state or the status of its runs. */
export async function workspaceForUpdate(transaction: Transaction, id: string): Promise<Workspace> {
  const query = sql`SELECT ${selected} FROM workspaces WHERE id = ${id} FOR NO KEY UPDATE`;
  const workspace = await transaction.row<Workspace>(query);
  if (workspace === undefined) throw new RequestError(404, "The workspace has been deleted.");
  return workspace;
}

/** The workspaces that `grant` may see, by name. */
export async function listWorkspaces(
  store: Store,
  { organization, grant }: { readonly organization: string; readonly grant: Grant },
  filter: WorkspaceFilter,
  page: PageRequest,
): Promise<Page<Workspace>> {
  const conditions = conditionsOf(grant, filter);
  const source = sql`workspaces WHERE ${allOf(sql`organization = ${organization}`, ...conditions)}`;
  // The index alone can skip the earlier pages, if no other column is asked for.
  const names = sql`SELECT name FROM ${source} ORDER BY name ${limitTo(page)}`;
  const items = await store.rows<Workspace>(sql`
    SELECT ${selected} FROM workspaces WHERE organization = ${organization} AND name = ANY (ARRAY (${names})) ORDER BY name`);
  if (page.number === 1 && items.length < page.size) return { ...page, items, total: items.length };
  const total = conditions.some((condition) => condition !== false)
    ? await countRows(store, source)
    : (await findOrganization(store, organization))?.workspaceCount;
  return { ...page, items, total: total ?? 0 };
}

function conditionsOf({ workspaceId, role }: Grant, filter: WorkspaceFilter): readonly (Sql | false)[] {
  const { namePart = "", projectId = "", tagNames = [], tagValues = {}, isDrifted = false } = filter;
  return [
    workspaceId !== null && sql`id = ${workspaceId}`,
    role === "state" && sql`shares_state`,
    namePart !== "" && sql`name_trigrams @> trigrams(${namePart}) AND strpos(lower(name), lower(${namePart})) > 0`,
    projectId !== "" && sql`project_id = ${projectId}`,
    tagNames.length > 0 && sql`tags ?& ${tagNames}`,
    Object.keys(tagValues).length > 0 && sql`tags @> ${tagValues}`,
    isDrifted && sql`drift ->> 'status' = 'drifted'`,
  ];
}

export async function createWorkspace(
  store: Store,
  organization: string,
  settings: Changes<WorkspaceSettings> & Pick<WorkspaceSettings, "name">,
): Promise<Workspace> {
  await checkProject(store, organization, settings);
  const row = insertion({ id: newId("ws"), organization, ...settings, nextDriftAt: firstDriftCheck(settings) });
  return returned(store, sql`INSERT INTO workspaces ${row} RETURNING ${selected}`);
}

export async function configureWorkspace(
  store: Store,
  workspace: Workspace,
  settings: Changes<WorkspaceSettings>,
): Promise<Workspace> {
  await checkProject(store, workspace.organization, settings);
  const isRescheduled = settings.driftIntervalSeconds !== workspace.driftIntervalSeconds;
  return updateWorkspace(store, workspace, {
    ...settings,
    ...(isRescheduled && { nextDriftAt: firstDriftCheck(settings) }),
  });
}

export function updateWorkspace(
  store: Store,
  { id }: Workspace,
  changes: Changes<Workspace & { nextDriftAt: Date | null }>,
): Promise<Workspace> {
  return returned(
    store,
    sql`UPDATE workspaces SET ${assignments({ id, ...changes })} WHERE id = ${id} RETURNING ${selected}`,
  );
}

/** Without `force`, a workspace that is locked or still manages objects stays. */
export async function deleteWorkspace(transaction: Transaction, id: string, force: boolean): Promise<void> {
  const { lockRunId, lockHolder, resourceCount } = await workspaceForUpdate(transaction, id);
  if (lockRunId !== null || (!force && lockHolder !== null))
    throw new RequestError(409, `The workspace is locked by ${lockHolder}.`);
  // A run that was interrupted too often, or killed for its time, leaves its objects in the journal.
  if (!force && (resourceCount > 0 || (await listJournal(transaction, id)).length > 0))
    throw new RequestError(409, "The workspace still manages objects. Destroy them first.");
  await transaction.rows(sql`DELETE FROM workspaces WHERE id = ${id}`);
}

/** A random moment of the first interval, so that workspaces that are set up together are not checked together. */
function firstDriftCheck({ driftIntervalSeconds: seconds }: Changes<WorkspaceSettings>): Date | null | undefined {
  if (seconds === undefined) return undefined;
  return seconds === 0 ? null : new Date(Date.now() + Math.random() * seconds * 1000);
}

async function checkProject(
  store: Store,
  organization: string,
  { projectId }: Changes<WorkspaceSettings>,
): Promise<void> {
  if (typeof projectId !== "string") return;
  const project = await store.row(
    sql`SELECT id FROM projects WHERE id = ${projectId} AND organization = ${organization}`,
  );
  if (project === undefined) throw new RequestError(422, `${organization} has no project with the ID ${projectId}.`);
}
