import type { Store } from "../../database/database.js";
import { anyOf } from "../../database/expressions.js";
import { type Holder, may } from "../../security/access.js";
import type { Permission } from "../../security/permissions.js";
import { findMentions, type Mention } from "../../store/mentions.js";
import { selectWorkspaces, type Workspace } from "../../store/workspaces.js";
import { idsIn, type Knowledge, workspaceNamesIn } from "./phrase.js";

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
 * For the recipients of a workspace's notifications, who have no token. Of another workspace they learn only the name,
 * which the administrator who has chosen them finds in the workspace's triggers or code.
 */
export async function knowledgeOfRecipients(
  store: Store,
  { id, organization }: Workspace,
  texts: readonly string[],
): Promise<Knowledge> {
  const found = await mentionsIn(store, organization, texts);
  return { mentions: byId(found.filter(({ workspace }) => workspace.id === id)), mayName: () => true };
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
