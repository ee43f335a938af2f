import type { Store } from "../../database/database.js";
import { anyOf } from "../../database/expressions.js";
import { type Holder, may } from "../../security/access.js";
import type { Permission } from "../../security/permissions.js";
import { findMentions, type Mention } from "../../store/mentions.js";
import type { RunSearch } from "../../store/run-search.js";
import type { RunTrigger } from "../../store/run-triggers.js";
import type { Webhook } from "../../store/webhooks.js";
import { type ListScope, visibleTo } from "../../store/workspace-list.js";
import { findWorkspaces, selectWorkspaces, type Workspace } from "../../store/workspaces.js";
import { idsIn, type Knowledge, workspaceNamesIn } from "./phrase.js";
import { runLabels } from "./title.js";

/** Comments can name any number of IDs. */
const mostIds = 500;

/** What the page of each kind needs. */
const permissions = { run: "read", state: "read-state-history", upload: "read" } as const;

/** What `holder` may learn about the things that `texts` name. The number of queries does not depend on that of the texts. */
export async function knowledgeOfHolder(
  store: Store,
  organization: string,
  holder: Holder,
  texts: readonly string[],
): Promise<Knowledge> {
  const found = await mentionsIn(store, organization, texts);
  const mayEverywhere = (permission: Permission): boolean => may(holder, permission, { organization });
  const names = [...found.map(({ workspace }) => workspace.name), ...texts.flatMap(workspaceNamesIn)];
  const needsWorkspaces = names.length > 0 && !Object.values(permissions).every(mayEverywhere);
  const workspaces = needsWorkspaces ? await workspacesNamed(store, organization, names) : [];
  const mayIn = (name: string, permission: Permission): boolean =>
    mayEverywhere(permission) ||
    workspaces.some((workspace) => workspace.name === name && may(holder, permission, { workspace }));
  const readable = found.filter(({ kind, workspace }) => mayIn(workspace.name, permissions[kind]));
  return { mentions: byId(readable), mayName: (name) => mayIn(name, "read") };
}

/**
 * Who the recipients of a webhook count as, since they have no token. An administrator of one workspace may have chosen
 * them, so they may read only that one. An organization's webhook is for all of its workspaces.
 */
export function recipientsOf({ organization, workspaceId }: Webhook): Holder {
  return { role: "read", organization, workspaceId, teams: [], reader: null };
}

/** By ID, the names of those workspaces at the ends of `triggers` whose runs `holder` may read. */
export async function triggerNames(
  store: Store,
  holder: Holder,
  triggers: readonly RunTrigger[],
): Promise<ReadonlyMap<string, string>> {
  const ends = await findWorkspaces(
    store,
    triggers.flatMap(({ workspaceId, sourceId }) => [workspaceId, sourceId]),
  );
  return new Map(ends.filter((workspace) => may(holder, "read", { workspace })).map(({ id, name }) => [id, name]));
}

/** A search for `part` that tells its holder no more than the runs' messages do. Undefined if `part` is empty. */
export async function runSearchOf(store: Store, scope: ListScope, part = ""): Promise<RunSearch | undefined> {
  const { organization, holder } = scope;
  if (part === "") return undefined;
  if (may(holder, "read", { organization })) return { part, labels: runLabels, openNames: "all" };
  const visible = await selectWorkspaces(store)
    .where("organization", "=", organization)
    .where((eb) => eb.and(visibleTo(holder, organization)))
    .execute();
  const open = visible.filter((workspace) => may(holder, "read", { workspace }));
  return { part, labels: runLabels, openNames: open.map(({ name }) => name) };
}

function mentionsIn(store: Store, organization: string, texts: readonly string[]): Promise<readonly Mention[]> {
  return findMentions(store, organization, [...new Set(texts.flatMap(idsIn))].slice(0, mostIds));
}

function workspacesNamed(store: Store, organization: string, names: readonly string[]): Promise<Workspace[]> {
  return selectWorkspaces(store).where("organization", "=", organization).where("name", "=", anyOf(names)).execute();
}

function byId(mentions: readonly Mention[]): ReadonlyMap<string, Mention> {
  return new Map(mentions.map((mention) => [mention.id, mention]));
}
