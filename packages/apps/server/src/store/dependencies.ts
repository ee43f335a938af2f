import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import { selectWorkspaces, type Workspace } from "./workspaces.js";

/** The workspaces that the data sources in the state of `dependent` name. */
export async function dependenciesOf(store: Store, dependent: Workspace): Promise<readonly Workspace[]> {
  const { id, organization } = dependent;
  const row = await store.query
    .selectFrom("workspaces")
    .select("readWorkspaces")
    .where("id", "=", id)
    .executeTakeFirst();
  const names = namesWithin(organization, row?.readWorkspaces);
  return selectWorkspaces(store).where("organization", "=", organization).where("name", "=", anyOf(names)).execute();
}

export function dependentsOf(store: Store, { organization, name }: Workspace): Promise<readonly Workspace[]> {
  return selectWorkspaces(store)
    .where("organization", "=", organization)
    .where((eb) => eb("readWorkspaces", "&&", eb.val([`${organization}/${name}`, `/${name}`])))
    .execute();
}

/** `dependent` uses the outputs of `source`. */
export interface Dependency {
  readonly source: Workspace;
  readonly dependent: Workspace;
}

/** The workspaces that depend on the `sources`, by their states or by the code of their last runs. All must be of one organization. */
export async function findDependents(store: Store, sources: readonly Workspace[]): Promise<readonly Dependency[]> {
  const [first] = sources;
  if (first === undefined) return [];
  const { organization } = first;
  const inStates = new Map(
    sources.flatMap((source) =>
      [`${organization}/${source.name}`, `/${source.name}`].map((key) => [key, source] as const),
    ),
  );
  const inCode = new Map(sources.map((source) => [source.name.toLowerCase(), source]));
  const dependents = await selectWorkspaces(store)
    .select(["readWorkspaces", "codeReads"])
    .where("organization", "=", organization)
    .where((eb) =>
      eb("readWorkspaces", "&&", eb.val([...inStates.keys()])).or("codeReads", "&&", eb.val([...inCode.keys()])),
    )
    .execute();
  return dependents
    .sort((a, b) => a.name.localeCompare(b.name, "en"))
    .flatMap(({ readWorkspaces, codeReads, ...dependent }) => {
      const read = [
        ...(readWorkspaces ?? []).map((key) => inStates.get(key)),
        ...codeReads.map((key) => inCode.get(key)),
      ];
      return [...new Set(read)].flatMap((source) =>
        source && source.id !== dependent.id ? { source, dependent } : [],
      );
    });
}

/** The workspaces that the `dependents` depend on, by their states or by the code of their last runs. All must be of one organization. */
export async function findDependencies(store: Store, dependents: readonly Workspace[]): Promise<readonly Dependency[]> {
  const [first] = dependents;
  if (first === undefined) return [];
  const { organization } = first;
  const rows = await store.query
    .selectFrom("workspaces")
    .select(["id", "readWorkspaces", "codeReads"])
    .where("id", "=", anyOf(dependents.map(({ id }) => id)))
    .execute();
  const namesById = new Map(
    rows.map(({ id, readWorkspaces, codeReads }) => {
      const inState = namesWithin(organization, readWorkspaces).map((name) => name.toLowerCase());
      return [id, [...inState, ...codeReads]];
    }),
  );
  const names = [...namesById.values()].flat();
  const sources = names.length === 0 ? [] : await workspacesNamed(store, organization, names);
  return dependents.flatMap((dependent) =>
    sources
      .filter(({ id, name }) => id !== dependent.id && namesById.get(dependent.id)?.includes(name.toLowerCase()))
      .map((source) => ({ source, dependent })),
  );
}

/** A state names a workspace as `ORGANIZATION/NAME`, or as `/NAME` in its own organization. */
function namesWithin(organization: string, readWorkspaces: readonly string[] | null | undefined): readonly string[] {
  return (readWorkspaces ?? [])
    .map((each) => each.split("/"))
    .flatMap(([owner, name = ""]) => (owner === "" || owner === organization ? name : []));
}

/**
 * The dependencies whose source has changed its outputs since the dependent workspace's last complete run. This estimate is
 * only for a workspace whose inputs are not recorded, such as one whose state was pushed or applied only in part.
 */
export async function outdatedDependencies(
  { query }: Store,
  dependencies: readonly Dependency[],
): Promise<readonly Dependency[]> {
  if (dependencies.length === 0) return [];
  const changing = await query
    .selectFrom("runs")
    .select((eb) => ["workspaceId", eb.fn.max("position").as("position")])
    .where("workspaceId", "=", anyOf(dependencies.map(({ source }) => source.id)))
    .where(sql<boolean>`has_started_apply AND changed_outputs <> '{}'`)
    .groupBy("workspaceId")
    .execute();
  const completed = await query
    .selectFrom("runs")
    .select(["workspaceId", "position"])
    .where("id", "=", anyOf(dependencies.flatMap(({ dependent }) => dependent.appliedRunId ?? [])))
    .execute();
  const changedAt = new Map(changing.map((run) => [run.workspaceId, run.position]));
  const readAt = new Map(completed.map((run) => [run.workspaceId, run.position]));
  return dependencies.filter(
    ({ source, dependent }) => (changedAt?.get(source.id) ?? 0) > (readAt?.get(dependent.id) ?? 0),
  );
}

/** Add to the names of the workspaces that a workspace's code is known to read. */
export async function addCodeReads({ query }: Store, id: string, names: readonly string[]): Promise<void> {
  const added = names.map((name) => name.toLowerCase());
  await query
    .updateTable("workspaces")
    .set({ codeReads: sql`ARRAY (SELECT DISTINCT unnest(code_reads || ${added}::text[]))` })
    .where("id", "=", id)
    .execute();
}

/** The workspaces of an organization that have these names, which are in lower case. */
export function workspacesNamed(
  store: Store,
  organization: string,
  names: readonly string[],
): Promise<readonly Workspace[]> {
  return selectWorkspaces(store)
    .where("organization", "=", organization)
    .where((eb) => eb(eb.fn<string>("lower", ["name"]), "=", anyOf(names)))
    .execute();
}
