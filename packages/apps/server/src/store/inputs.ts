import { createHmac, randomBytes } from "node:crypto";
import { formatExactly } from "@landform/state/exact-numbers";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import type { InputSource, Inputs, OutputDigests } from "../database/schema.js";
import { publishedSetting } from "./settings.js";
import { inspectState, outputsOfState } from "./state-file.js";
import { readState } from "./state-versions.js";

// What workspaces have read from each other, and what their outputs are now. Both are stored as digests.

export type Digests = OutputDigests["digests"];

/** By the ID of each workspace or run. A workspace has no entry until a complete apply has recorded one. */
export async function findInputs(
  { query }: Store,
  table: "workspaces" | "runs",
  ids: readonly string[],
): Promise<ReadonlyMap<string, readonly InputSource[]>> {
  const rows = await query.selectFrom(table).select(["id", "inputs"]).where("id", "=", anyOf(ids)).execute();
  return new Map(rows.flatMap(({ id, inputs }) => (inputs === null ? [] : [[id, inputs.sources] as const])));
}

export async function saveInputs(
  { query }: Store,
  table: "workspaces" | "runs",
  id: string,
  sources: readonly InputSource[] | undefined,
): Promise<void> {
  const inputs: Inputs | null = sources === undefined ? null : { version: 1, sources };
  await query.updateTable(table).set({ inputs }).where("id", "=", id).execute();
}

/** By the workspace's ID. One whose outputs have not changed since another first read them may have no entry. */
export async function findOutputDigests(
  { query }: Store,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Digests>> {
  if (ids.length === 0) return new Map();
  const rows = await query
    .selectFrom("workspaces")
    .select(["id", "outputDigests"])
    .where("id", "=", anyOf(ids))
    .execute();
  return new Map(
    rows.flatMap(({ id, outputDigests }) => (outputDigests ? [[id, outputDigests.digests] as const] : [])),
  );
}

export async function saveOutputDigests({ query }: Store, id: string, digests: Digests | undefined): Promise<void> {
  const outputDigests: OutputDigests | null = digests === undefined ? null : { version: 1, digests };
  await query.updateTable("workspaces").set({ outputDigests }).where("id", "=", id).execute();
}

/** Undefined if the state is encrypted. */
export async function digestsOfState(store: Store, stateVersionId: string | null): Promise<Digests | undefined> {
  const content = await readState(store, stateVersionId);
  if (content === undefined) return {};
  if (inspectState(content).isEncrypted) return undefined;
  const key = await digestKey(store);
  const digests = Object.entries(outputsOfState(content)).map(([name, { value }]) => [
    name,
    createHmac("sha256", key)
      .update(formatExactly([name, value]))
      .digest("base64url")
      .slice(0, 22),
  ]);
  return Object.fromEntries(digests);
}

/** The names of the outputs that differ, among those that `source` uses. */
export function changedSince({ used, digests: before }: InputSource, now: Digests): readonly string[] {
  const names = used ?? [...new Set([...Object.keys(before), ...Object.keys(now)])];
  return names.filter((name) => before[name] !== now[name]).sort();
}

/** Without a key, a backup would let its reader confirm a guess of a sensitive output. This one outlasts the server's keys. */
export async function digestKey(store: Store): Promise<Buffer> {
  const name = "sealed digest key";
  const place = `setting ${name}`;
  const stored = await publishedSetting(store, name);
  if (stored !== "") return store.keys.open(place, Buffer.from(stored, "base64"));
  const value = (await store.keys.seal(place, randomBytes(32))).toString("base64");
  await store.query
    .insertInto("settings")
    .values({ name, value })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  return digestKey(store);
}
