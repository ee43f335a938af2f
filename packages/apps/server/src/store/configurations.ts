import { type ExpressionBuilder, expressionBuilder } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf, now, secondsAgo } from "../database/expressions.js";
import type { ConfigurationStatus, Ingress, Schema, Trust } from "../database/schema.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import { limits } from "../limits.js";
import { countRows } from "./count-rows.js";
import { holdsDeployedInputs } from "./last-applies.js";
import { limitTo, type Page, type PageRequest } from "./pages.js";

/** One upload of a workspace's files. The API calls it a configuration version. */
export interface Configuration {
  readonly id: string;
  readonly workspaceId: string;
  readonly status: ConfigurationStatus;
  /** It can be planned, but not applied. */
  readonly isSpeculative: boolean;
  /** It becomes the current one only when its apply starts. */
  readonly isProvisional: boolean;
  /** The upload starts a run. */
  readonly queuesRun: boolean;
  /** Null for an upload. */
  readonly ingress: Ingress | null;
  /** The name of a token. Null for a commit, and for an old upload that the audit log lacks. */
  readonly uploadedBy: string | null;
  readonly trust: Trust;
  /** See `digestArchive`. Null for a commit, and for an upload whose files were deleted before release 0.9. */
  readonly filesDigest: string | null;
  /** For a commit, when it has reached the workspace. */
  readonly createdAt: Date;
}

type Authorship = Pick<Configuration, "uploadedBy" | "trust">;
type NewConfiguration = Omit<Configuration, "id" | "status" | "filesDigest" | "createdAt" | keyof Authorship> &
  Partial<Authorship>;

const selected = [
  "id",
  "workspaceId",
  "status",
  "isSpeculative",
  "isProvisional",
  "queuesRun",
  "ingress",
  "uploadedBy",
  "trust",
  "filesDigest",
  "createdAt",
] as const;

export function findConfiguration(store: Store, id: string): Promise<Configuration | undefined> {
  return store.query.selectFrom("configurations").select(selected).where("id", "=", id).executeTakeFirst();
}

export function findConfigurations(store: Store, ids: readonly string[]): Promise<readonly Configuration[]> {
  return store.query.selectFrom("configurations").select(selected).where("id", "=", anyOf(ids)).execute();
}

/** Whether a configuration has other files than `commit`, and came before it. */
export function precedes({ ingress, createdAt }: Configuration, commit: string | null, since: Date | null): boolean {
  return since !== null && createdAt < since && (commit === null || ingress?.commit !== commit);
}

/** The ID of the configuration that a run gets if it names none: the newest, unless its upload has been abandoned. */
export const currentConfigurationId = expressionBuilder<Schema, "workspaces">()
  .selectFrom("configurations as candidate")
  .select("candidate.id")
  .whereRef("candidate.workspaceId", "=", "workspaces.id")
  .where("candidate.currentSince", "is not", null)
  .where((eb) =>
    eb("candidate.status", "<>", "pending").or("candidate.createdAt", ">", secondsAgo(limits.uploadSeconds)),
  )
  .orderBy("candidate.currentSince", "desc")
  .limit(1);

export function currentConfiguration(store: Store, workspaceId: string): Promise<Configuration | undefined> {
  const id = store.query.selectFrom("workspaces").select(currentConfigurationId.as("id")).where("id", "=", workspaceId);
  return store.query.selectFrom("configurations").select(selected).where("id", "=", id).executeTakeFirst();
}

/** The newest staged upload, unless it is older than `deployed` or than another configuration that has been applied. */
export function stagedUpload(
  { query }: Store,
  workspaceId: string,
  deployed: Configuration | undefined,
): Promise<Configuration | undefined> {
  return query
    .selectFrom("configurations")
    .select(selected)
    .where("workspaceId", "=", workspaceId)
    .where("trust", "=", "staged")
    .where("status", "=", "uploaded")
    .where("currentSince", ">", deployed?.createdAt ?? new Date(0))
    .where(({ not, exists, selectFrom }) => {
      const laterApplies = selectFrom("configurations as later")
        .innerJoin("runs", "runs.configurationId", "later.id")
        .select("runs.id")
        .where("later.workspaceId", "=", workspaceId)
        .whereRef("later.currentSince", ">", "configurations.currentSince")
        .where("runs.hasStartedApply", "=", true);
      return not(exists(laterApplies));
    })
    .orderBy("currentSince", "desc")
    .limit(1)
    .executeTakeFirst();
}

/** With `from`, a configuration that has another trust by now keeps it. */
export async function setTrust({ query }: Store, id: string, trust: Trust, from?: Trust): Promise<void> {
  const update = query.updateTable("configurations").set({ trust }).where("id", "=", id);
  await (from === undefined ? update : update.where("trust", "=", from)).execute();
}

/** The commit of each workspace's current configuration, by the workspace's ID. */
export async function currentCommits(
  store: Store,
  workspaceIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const ids = store.query
    .selectFrom("workspaces")
    .select(currentConfigurationId.as("id"))
    .where("id", "=", anyOf(workspaceIds));
  const found = await store.query
    .selectFrom("configurations")
    .select((eb) => ["workspaceId", eb.ref("ingress", "->>").key("commit").as("commit")])
    .where("id", "in", ids)
    .execute();
  return new Map(found.map(({ workspaceId, commit }) => [workspaceId, commit ?? ""]));
}

/** Newest first. */
export async function listConfigurations(
  store: Store,
  workspaceId: string,
  page: PageRequest,
): Promise<Page<Configuration>> {
  const source = store.query.selectFrom("configurations").where("workspaceId", "=", workspaceId);
  const items = await limitTo(source.select(selected).orderBy("createdAt", "desc"), page).execute();
  return { ...page, items, total: await countRows(source) };
}

/** Make a provisional configuration the current one. */
export async function promoteConfiguration(store: Store, id: string): Promise<void> {
  await store.query
    .updateTable("configurations")
    .set({ currentSince: now })
    .where("id", "=", id)
    .where("isProvisional", "=", true)
    .execute();
}

/** Deletes the files of the uploads that meet a further condition, unless a run or a drift check may still need them. */
export function archiveUnused(store: Store) {
  return store.query
    .updateTable("configurations")
    .set({ status: "archived", archive: null })
    .where("status", "=", "uploaded")
    .where(isUnused);
}

function isUnused({ not, exists, selectFrom, and }: ExpressionBuilder<Schema, "configurations">) {
  const workspace = selectFrom("workspaces").whereRef("workspaces.id", "=", "configurations.workspaceId");
  const asCurrent = workspace.select("workspaces.id").where("configurations.id", "=", currentConfigurationId);
  const inRuns = workspace
    .innerJoin("runs", "runs.workspaceId", "workspaces.id")
    .select("runs.id")
    .whereRef("configurationId", "=", "configurations.id")
    .where((eb) =>
      eb("endedAt", "is", null).or("runs.id", "=", eb.ref("appliedRunId")).or(holdsDeployedInputs("runs")),
    );
  return and([not(exists(asCurrent)), not(exists(inRuns))]);
}

/** `since` is its place among the workspace's configurations, if it is stored later than it has arrived. */
export function createConfiguration(store: Store, settings: NewConfiguration, since?: Date): Promise<Configuration> {
  return store.query
    .insertInto("configurations")
    .values({
      id: newId("cv"),
      ...settings,
      createdAt: since ?? now,
      currentSince: settings.isSpeculative || settings.isProvisional ? null : (since ?? now),
    })
    .returning(selected)
    .executeTakeFirstOrThrow();
}

/** The files cannot be replaced, because a reviewer may have seen their plan. */
export async function saveArchive(
  store: Store,
  { id }: Configuration,
  archive: Buffer,
  filesDigest: string | null = null,
): Promise<Configuration> {
  const saved = await store.query
    .updateTable("configurations")
    .set({ status: "uploaded", filesDigest, archive: await store.keys.seal(`configuration ${id}`, archive) })
    .where("id", "=", id)
    .where("status", "=", "pending")
    .returning(selected)
    .executeTakeFirst();
  if (saved === undefined)
    throw new RequestError(409, `${id} has been uploaded already. Create another configuration version.`);
  return saved;
}

export async function readArchive(store: Store, id: string): Promise<Buffer | undefined> {
  const row = await store.query.selectFrom("configurations").select("archive").where("id", "=", id).executeTakeFirst();
  return row?.archive ? store.keys.open(`configuration ${id}`, row.archive) : undefined;
}
