import type { Store } from "../database/database.js";
import { newId } from "../ids.js";

/** A private key with which runs fetch modules. Only a worker reads its value. */
export interface SshKey {
  readonly id: string;
  readonly organization: string;
  readonly name: string;
}

const selected = ["id", "organization", "name"] as const;

export function findSshKey(store: Store, id: string): Promise<SshKey | undefined> {
  return store.query.selectFrom("sshKeys").select(selected).where("id", "=", id).executeTakeFirst();
}

export function listSshKeys(store: Store, organization: string): Promise<readonly SshKey[]> {
  return store.query
    .selectFrom("sshKeys")
    .select(selected)
    .where("organization", "=", organization)
    .orderBy("name")
    .execute();
}

export async function createSshKey(store: Store, organization: string, name: string, value: string): Promise<SshKey> {
  const id = newId("sshkey");
  const row = { id, organization, name, value: await store.keys.seal(`ssh key ${id}`, value) };
  return store.query.insertInto("sshKeys").values(row).returning(selected).executeTakeFirstOrThrow();
}

export async function updateSshKey(
  store: Store,
  id: string,
  name: string | undefined,
  value: string | undefined,
): Promise<SshKey> {
  const sealed = value === undefined ? undefined : await store.keys.seal(`ssh key ${id}`, value);
  return store.query
    .updateTable("sshKeys")
    .set({ id, name, value: sealed })
    .where("id", "=", id)
    .returning(selected)
    .executeTakeFirstOrThrow();
}

export async function readSshKey(store: Store, id: string): Promise<string | undefined> {
  const row = await store.query.selectFrom("sshKeys").select("value").where("id", "=", id).executeTakeFirst();
  return row && (await store.keys.open(`ssh key ${id}`, row.value)).toString();
}

/** The IDs of the workspaces that have the key. */
export async function workspacesUsingKey({ query }: Store, id: string): Promise<readonly string[]> {
  return (await query.selectFrom("workspaces").select("id").where("sshKeyId", "=", id).execute()).map(
    (each) => each.id,
  );
}

/** Its workspaces then have no key. */
export async function deleteSshKey(store: Store, id: string): Promise<void> {
  await store.query.deleteFrom("sshKeys").where("id", "=", id).execute();
}
