import { z } from "zod";
import type { Store } from "../database/database.js";
import { columns, insertion, sql } from "../database/sql.js";
import { newId } from "../ids.js";
import { returned } from "./pages.js";

export const triggers = [
  "run:created",
  "run:planning",
  "run:needs_attention",
  "run:applying",
  "run:completed",
  "run:errored",
  "assessment:drifted",
  "assessment:failed",
] as const;
export type Trigger = (typeof triggers)[number];

/** The API calls it a notification configuration. */
export interface Webhook {
  readonly id: string;
  readonly organization: string;
  /** Null: every workspace of the organization. */
  readonly workspaceId: string | null;
  readonly name: string;
  readonly triggers: readonly Trigger[];
  /** The answer to the last attempt, or why there was none. */
  readonly lastDelivery: string | null;
}

/** The URL of a chat service is a secret too. */
const target = z.object({ url: z.string(), secret: z.string() });
export type WebhookTarget = z.infer<typeof target>;

type Owner = Pick<Webhook, "organization" | "workspaceId">;

const selected = columns<Webhook>("webhooks", [
  "id",
  "organization",
  "workspaceId",
  "name",
  "triggers",
  "lastDelivery",
]);

export function findWebhook(store: Store, id: string): Promise<Webhook | undefined> {
  return store.row(sql`SELECT ${selected} FROM webhooks WHERE id = ${id}`);
}

/** For a workspace, this includes the webhooks of its organization. */
export function listWebhooks(store: Store, { organization, workspaceId }: Owner): Promise<readonly Webhook[]> {
  return store.rows(sql`
    SELECT ${selected} FROM webhooks
    WHERE organization = ${organization} AND (workspace_id IS NULL OR workspace_id = ${workspaceId}) ORDER BY name`);
}

export async function createWebhook(
  store: Store,
  settings: Omit<Webhook, "id" | "lastDelivery">,
  to: WebhookTarget,
): Promise<Webhook> {
  const id = newId("nc");
  const row = insertion({ id, ...settings, target: await store.keys.seal(`webhook ${id}`, JSON.stringify(to)) });
  return returned(store, sql`INSERT INTO webhooks ${row} RETURNING ${selected}`);
}

export async function readWebhookTarget(store: Store, id: string): Promise<WebhookTarget | undefined> {
  const row = await store.row<{ target: Buffer }>(sql`SELECT target FROM webhooks WHERE id = ${id}`);
  return row && target.parse(JSON.parse((await store.keys.open(`webhook ${id}`, row.target)).toString()));
}

export async function recordDelivery(store: Store, id: string, result: string): Promise<void> {
  await store.rows(sql`UPDATE webhooks SET last_delivery = ${result} WHERE id = ${id}`);
}

export async function deleteWebhook(store: Store, id: string): Promise<void> {
  await store.rows(sql`DELETE FROM webhooks WHERE id = ${id}`);
}
