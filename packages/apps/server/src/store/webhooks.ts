import { z } from "zod";
import type { Store } from "../database/database.js";
import type { WebhookFormat } from "../database/schema.js";
import { newId } from "../ids.js";
import type { Changes } from "./changes.js";

/** The API calls it a notification configuration. */
export interface Webhook {
  readonly id: string;
  readonly organization: string;
  /** Null: every workspace of the organization. */
  readonly workspaceId: string | null;
  readonly name: string;
  /** It may name events that this server does not have. */
  readonly triggers: readonly string[];
  readonly format: WebhookFormat | "email";
  readonly isEnabled: boolean;
  /** The answer to the last attempt, or why there was none. */
  readonly lastDelivery: string | null;
}

/** The URL of a chat service is a secret too. */
const target = z.object({
  url: z.string(),
  secret: z.string(),
  /** The recipients of e-mail. */
  addresses: z.array(z.string()).optional(),
  /** These are only shown again: the server has no list of members with their addresses. */
  userIds: z.array(z.string()).optional(),
});
export type WebhookTarget = z.infer<typeof target>;

type Owner = Pick<Webhook, "organization" | "workspaceId">;

const selected = [
  "id",
  "organization",
  "workspaceId",
  "name",
  "triggers",
  "format",
  "isEnabled",
  "lastDelivery",
] as const;

export function findWebhook(store: Store, id: string): Promise<Webhook | undefined> {
  return store.query.selectFrom("webhooks").select(selected).where("id", "=", id).executeTakeFirst();
}

/** For a workspace, this includes the webhooks of its organization. */
export function listWebhooks(store: Store, { organization, workspaceId }: Owner): Promise<readonly Webhook[]> {
  return store.query
    .selectFrom("webhooks")
    .select(selected)
    .where("organization", "=", organization)
    .where((eb) => eb("workspaceId", "is", null).or("workspaceId", "=", workspaceId))
    .orderBy("name")
    .execute();
}

export async function createWebhook(
  store: Store,
  settings: Omit<Webhook, "id" | "lastDelivery">,
  to: WebhookTarget,
): Promise<Webhook> {
  const id = newId("nc");
  const row = { id, ...settings, target: await store.keys.seal(`webhook ${id}`, JSON.stringify(to)) };
  return store.query.insertInto("webhooks").values(row).returning(selected).executeTakeFirstOrThrow();
}

export async function updateWebhook(
  store: Store,
  { id }: Webhook,
  changes: Changes<Pick<Webhook, "name" | "triggers" | "isEnabled">>,
  to: WebhookTarget,
): Promise<Webhook> {
  const row = { ...changes, target: await store.keys.seal(`webhook ${id}`, JSON.stringify(to)) };
  return store.query
    .updateTable("webhooks")
    .set(row)
    .where("id", "=", id)
    .returning(selected)
    .executeTakeFirstOrThrow();
}

export async function readWebhookTarget(store: Store, id: string): Promise<WebhookTarget | undefined> {
  const row = await store.query.selectFrom("webhooks").select("target").where("id", "=", id).executeTakeFirst();
  return row && target.parse(JSON.parse((await store.keys.open(`webhook ${id}`, row.target)).toString()));
}

export async function recordDelivery(store: Store, id: string, result: string): Promise<void> {
  const lastDelivery = `${new Date().toISOString()}: ${result}`;
  await store.query.updateTable("webhooks").set({ lastDelivery }).where("id", "=", id).execute();
}

export interface Delivery {
  readonly at: Date;
  readonly result: string;
  readonly isDelivered: boolean;
}

/** The two results of a whole delivery, by HTTP and by e-mail. Every other result is a failure. */
const delivered = /^(status 2\d\d|sent to (\d+) of \2 (remaining )?recipients)$/;

/** Read what `recordDelivery` has stored. */
export function lastDeliveryOf({ lastDelivery }: Pick<Webhook, "lastDelivery">): Delivery | undefined {
  const [, time, result] = /^(\S+Z): (.*)$/.exec(lastDelivery ?? "") ?? [];
  if (time === undefined || result === undefined) return undefined;
  return { at: new Date(time), result, isDelivered: delivered.test(result) };
}

export async function deleteWebhook(store: Store, id: string): Promise<void> {
  await store.query.deleteFrom("webhooks").where("id", "=", id).execute();
}
