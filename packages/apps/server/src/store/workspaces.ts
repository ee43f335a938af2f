import { type Expression, expressionBuilder, type SqlBool, sql } from "kysely";
import type { Store, Transaction } from "../database/database.js";
import { anyOf, columnOf, rowsOf } from "../database/expressions.js";
import { hasRestoreHold, mayLackWorkspaces } from "../database/restore-hold.js";
import type { Behind, Drift, ExecutionMode, Notes, Schema, Tags } from "../database/schema.js";
import type { DialectName } from "../dialect-names.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { Access } from "../security/permissions.js";
import type { Changes } from "./changes.js";
import { findProject, type Project } from "./projects.js";

/** What an administrator can change. */
export interface WorkspaceSettings {
  readonly name: string;
  readonly projectId: string;
  readonly description: string;
  readonly executionMode: ExecutionMode;
  /** Set if, and only if, the mode is `agent`. */
  readonly poolId: string | null;
  readonly sshKeyId: string | null;
  /** The mode and the pool are those of the project, and change with it. */
  readonly inheritsExecutionMode: boolean;
  readonly allowsDestroy: boolean;
  /** Runs that another workspace's apply starts need no approval. */
  readonly autoAppliesTriggered: boolean;
  /** Runs write their logs as JSON lines, from which clients render the plan. */
  readonly hasStructuredLogs: boolean;
  /** For runs whose request does not say. The command lines always do. */
  readonly autoApply: boolean;
  readonly workingDirectory: string;
  /** `latest`, a release or a constraint. Runs behave like it, and clients compare their version with it before they edit the state. */
  readonly terraformVersion: string;
  /** `auto`: the product of the last apply, in the release of the client that starts a run. */
  readonly dialect: DialectName | "auto";
  /** Runs of other workspaces in the organization may read the state. */
  readonly sharesState: boolean;
  /** The same for those in its project. */
  readonly sharesStateInProject: boolean;
  /** The API calls these tag bindings. */
  readonly tags: Tags;
  /** Tags without a value. */
  readonly tagNames: readonly string[];
  readonly notes: Notes;
  /** 0: no scheduled checks. */
  readonly driftIntervalSeconds: number;
}

export interface Workspace extends WorkspaceSettings {
  readonly id: string;
  readonly organization: string;
  /** The workspaces whose runs may read the state, however it is shared otherwise. */
  readonly stateReaders: readonly string[];
  readonly access: readonly Access[];
  /** The name of the token or the ID of the run that holds the lock. Null if there is no lock. */
  readonly lockHolder: string | null;
  readonly lockTokenId: string | null;
  readonly lockRunId: string | null;
  readonly lockReason: string;
  readonly stateVersionId: string | null;
  readonly resourceCount: number;
  /** Not a drift check. */
  readonly latestRunId: string | null;
  /** The last apply that has succeeded or found nothing to change, whole or not. */
  readonly appliedRunId: string | null;
  /** The last whole apply that was approved, even if it has failed. Its configuration and variables are the approved inputs. */
  readonly approvedRunId: string | null;
  /** An apply has stopped halfway or has left a round to do, and no whole apply has succeeded since. */
  readonly isHalfApplied: boolean;
  readonly runCount: number;
  /** The organization's `assessments-enforced`. */
  readonly isDriftEnforced: boolean;
  readonly drift: Drift | null;
  /** Null if it has applied all that it should. `runs/behind/compare.ts` keeps it up to date. */
  readonly behind: Behind | null;
  /** Its runs may repeat what was done after a backup, so they wait for a person until one has applied all of its changes. */
  readonly isRestored: boolean;
  /** The addresses of the checks that failed in the last apply or drift check. */
  readonly failedChecks: readonly string[];
  /** The bits of `statusFlags` in workspace-list.ts, which the database computes. */
  readonly statusFlags: number;
  readonly createdAt: Date;
}

export type WorkspaceChanges = Changes<
  Omit<Workspace, "access" | "stateReaders" | "statusFlags" | "isDriftEnforced"> & {
    nextDriftAt: Date | null;
    readWorkspaces: readonly string[];
    /** The names, in lower case, of the workspaces that the code of its last run reads. */
    codeReads: readonly string[];
  }
>;

const eb = expressionBuilder<Schema, "workspaces">();

const access = eb
  .selectFrom("teamAccess")
  .select(["teamId as team", "level", "rights", "teamAccess.projectId as project"])
  .where((each) =>
    each("workspaceId", "=", each.ref("workspaces.id")).or(
      "teamAccess.projectId",
      "=",
      each.ref("workspaces.projectId"),
    ),
  );

const readers = eb.selectFrom("stateReaders").select("readerId").whereRef("workspaceId", "=", "workspaces.id");

const enforcingOrganizations = eb
  .selectFrom("organizations")
  .select("organizations.name")
  .where(sql<boolean>`organizations.notes @> '{"assessments-enforced": true}'`);

const isDriftEnforced = eb.exists(
  enforcingOrganizations.whereRef("organizations.name", "=", "workspaces.organization"),
);

const selected = [
  "id",
  "organization",
  "name",
  "projectId",
  "description",
  "executionMode",
  "poolId",
  "sshKeyId",
  "inheritsExecutionMode",
  "allowsDestroy",
  "autoAppliesTriggered",
  "hasStructuredLogs",
  "autoApply",
  "workingDirectory",
  "terraformVersion",
  "dialect",
  "sharesState",
  "sharesStateInProject",
  "tags",
  "tagNames",
  "notes",
  "driftIntervalSeconds",
  "lockHolder",
  "lockTokenId",
  "lockRunId",
  "lockReason",
  "stateVersionId",
  "resourceCount",
  "latestRunId",
  "appliedRunId",
  "approvedRunId",
  "isHalfApplied",
  "runCount",
  "drift",
  "behind",
  "isRestored",
  "failedChecks",
  "statusFlags",
  "createdAt",
  rowsOf(access).as("access"),
  columnOf(readers).as("stateReaders"),
  isDriftEnforced.$castTo<boolean>().as("isDriftEnforced"),
] as const;

/** The interval of `assessments-enabled` and `assessments-enforced`. */
export const dailyDriftSeconds = 24 * 3600;

/** The workspace's own interval, or else the one that its organization enforces. 0: no scheduled checks. */
export function effectiveDriftSeconds({ driftIntervalSeconds, isDriftEnforced, executionMode }: Workspace): number {
  return driftIntervalSeconds || (isDriftEnforced && executionMode !== "local" ? dailyDriftSeconds : 0);
}

/** Give a first check, at a random moment of the next day, to each workspace that has only its organization's interval. */
export async function scheduleEnforcedDriftChecks(store: Store): Promise<void> {
  // A row that a run has locked gets its check the next time.
  const unscheduled = store.query
    .selectFrom("workspaces")
    .select("id")
    .where("organization", "in", enforcingOrganizations)
    .where("executionMode", "<>", "local")
    .where("nextDriftAt", "is", null)
    .forNoKeyUpdate()
    .skipLocked();
  await store.query
    .updateTable("workspaces")
    .set({ nextDriftAt: sql`now() + random() * make_interval(secs => ${dailyDriftSeconds})` })
    .where("id", "in", unscheduled)
    .execute();
}

/** Matches the condition of a partial index. */
export const hasDrifted: Expression<SqlBool> = eb(
  eb.ref("drift", "->>").key("status"),
  "=",
  sql.lit("drifted" as const),
);

/** It is behind, and nothing is under way to change that. */
export function staysBehind({ behind }: Pick<Workspace, "behind">): boolean {
  return behind !== null && !behind.isCatchingUp;
}

/** The same as a condition. Its first part matches a partial index. */
export const isStayingBehind: Expression<SqlBool> = sql`behind IS NOT NULL AND behind -> 'isCatchingUp' = 'false'`;

/** Those of the workspaces that are behind, by name. */
export async function behindWorkspaces(store: Store, ids: readonly string[]): Promise<readonly Workspace[]> {
  if (ids.length === 0) return [];
  return selectWorkspaces(store).where("id", "=", anyOf(ids)).where("behind", "is not", null).orderBy("name").execute();
}

export async function markRestored({ query }: Store, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  await query.updateTable("workspaces").set({ isRestored: true }).where("id", "=", anyOf(ids)).execute();
}

/** A workspace that is behind stays marked, because its next run may be a repeat too. */
export async function clearRestored({ query }: Store, id: string): Promise<void> {
  await query
    .updateTable("workspaces")
    .set({ isRestored: false })
    .where("id", "=", id)
    .where("behind", "is", null)
    .execute();
}

export function findWorkspace(store: Store, id: string): Promise<Workspace | undefined> {
  return selectWorkspaces(store).where("id", "=", id).executeTakeFirst();
}

export function findWorkspaceByName(store: Store, organization: string, name: string): Promise<Workspace | undefined> {
  return selectWorkspaces(store).where("organization", "=", organization).where("name", "=", name).executeTakeFirst();
}

/** Read a workspace and keep other transactions from changing it, its state or the status of its runs. */
export async function workspaceForUpdate(transaction: Transaction, id: string): Promise<Workspace> {
  const workspace = await selectWorkspaces(transaction).where("id", "=", id).forNoKeyUpdate().executeTakeFirst();
  if (workspace === undefined) throw new RequestError(404, "The workspace has been deleted.");
  return workspace;
}

/** Undefined if the run has been deleted, alone or with its workspace. */
export function workspaceOfRunForUpdate(transaction: Transaction, runId: string): Promise<Workspace | undefined> {
  const id = transaction.query.selectFrom("runs").select("workspaceId").where("runs.id", "=", runId);
  return selectWorkspaces(transaction).where("id", "=", id).forNoKeyUpdate().executeTakeFirst();
}

/** By name. */
export function findWorkspaces(store: Store, ids: readonly string[]): Promise<readonly Workspace[]> {
  return selectWorkspaces(store).where("id", "=", anyOf(ids)).orderBy("name").execute();
}

/** Lock the rows of several workspaces. All callers do so in one order, so they cannot deadlock. */
export async function lockWorkspaces({ query }: Transaction, ids: readonly string[]): Promise<void> {
  await query
    .selectFrom("workspaces")
    .select("id")
    .where("id", "=", anyOf(ids))
    .orderBy("id")
    .forNoKeyUpdate()
    .execute();
}

export function selectWorkspaces(store: Store) {
  return store.query.selectFrom("workspaces").select(selected);
}

export async function createWorkspace(
  store: Store,
  project: Project,
  settings: Changes<WorkspaceSettings> & Pick<WorkspaceSettings, "name">,
): Promise<Workspace> {
  const { executionMode, inheritsExecutionMode = executionMode === undefined } = settings;
  const row = {
    ...settings,
    id: newId("ws"),
    organization: project.organization,
    projectId: project.id,
    inheritsExecutionMode,
    ...(inheritsExecutionMode && inheritedFrom(project)),
    nextDriftAt: firstDriftCheck(settings),
    isRestored: (await mayLackWorkspaces(store)) && hasRestoreHold(project.organization),
  };
  return store.query.insertInto("workspaces").values(row).returning(selected).executeTakeFirstOrThrow();
}

export async function configureWorkspace(
  store: Store,
  workspace: Workspace,
  settings: Changes<WorkspaceSettings>,
): Promise<Workspace> {
  const { projectId = workspace.projectId, inheritsExecutionMode = workspace.inheritsExecutionMode } = settings;
  const isRescheduled = settings.driftIntervalSeconds !== workspace.driftIntervalSeconds;
  return updateWorkspace(store, workspace, {
    ...settings,
    ...(inheritsExecutionMode && inheritedFrom(await findProject(store, projectId))),
    ...(isRescheduled && { nextDriftAt: firstDriftCheck(settings) }),
  });
}

export async function setStateReaders(store: Store, { id }: Workspace, readerIds: readonly string[]): Promise<void> {
  await store.query.deleteFrom("stateReaders").where("workspaceId", "=", id).execute();
  const rows = [...new Set(readerIds)].map((readerId) => ({ workspaceId: id, readerId }));
  if (rows.length > 0) await store.query.insertInto("stateReaders").values(rows).execute();
}

export function updateWorkspace(store: Store, { id }: Workspace, changes: WorkspaceChanges): Promise<Workspace> {
  // Setting the ID keeps the statement valid when nothing changes.
  return store.query
    .updateTable("workspaces")
    .set({ id, ...changes })
    .where("id", "=", id)
    .returning(selected)
    .executeTakeFirstOrThrow();
}

function inheritedFrom(project: Project | undefined): Changes<Pick<WorkspaceSettings, "executionMode" | "poolId">> {
  return { executionMode: project?.effectiveExecutionMode, poolId: project?.effectivePoolId };
}

/** A random moment of the first interval, so that workspaces that are set up together are not checked together. */
function firstDriftCheck({ driftIntervalSeconds: seconds }: Changes<WorkspaceSettings>): Date | null | undefined {
  if (seconds === undefined) return undefined;
  return seconds === 0 ? null : new Date(Date.now() + Math.random() * seconds * 1000);
}
