import { sql } from "kysely";
import type { Store } from "../database/database.js";
import { anyOf } from "../database/expressions.js";
import type { RunKind } from "../database/schema.js";

interface MentionBase {
  readonly id: string;
  readonly workspace: { readonly id: string; readonly name: string };
  /** Null if the server has made it, or an earlier release has not recorded the name. */
  readonly person: string | null;
  readonly createdAt: Date;
}

/** What a text can say about a run, a state version or a configuration in place of its ID. */
export type Mention = MentionBase &
  (
    | { readonly kind: "run"; readonly runKind: RunKind; readonly commit: string | null }
    | { readonly kind: "state"; readonly serial: number }
    | { readonly kind: "upload" }
  );

/** Those of the IDs that exist in the organization. It takes one query for each kind among them. */
export async function findMentions(
  store: Store,
  organization: string,
  ids: readonly string[],
): Promise<readonly Mention[]> {
  const finders = { "run-": findRunMentions, "sv-": findStateMentions, "cv-": findUploadMentions };
  const found = Object.entries(finders).flatMap(([prefix, find]) => {
    const ofKind = ids.filter((id) => id.startsWith(prefix));
    return ofKind.length === 0 ? [] : find(store, organization, ofKind);
  });
  return (await Promise.all(found)).flat();
}

const workspace = sql<MentionBase["workspace"]>`jsonb_build_object('id', workspaces.id, 'name', workspaces.name)`.as(
  "workspace",
);

function findRunMentions({ query }: Store, organization: string, ids: readonly string[]): Promise<Mention[]> {
  return query
    .selectFrom("runs")
    .innerJoin("workspaces", "workspaces.id", "runs.workspaceId")
    .leftJoin("configurations", "configurations.id", "runs.configurationId")
    .select([sql.lit("run" as const).as("kind"), "runs.id", workspace, "runs.createdAt", "runs.kind as runKind"])
    .select(sql<string | null>`CASE WHEN runs.creator_token_id IS NOT NULL THEN runs.created_by END`.as("person"))
    .select(sql<string | null>`configurations.ingress ->> 'commit'`.as("commit"))
    .where("organization", "=", organization)
    .where("runs.id", "=", anyOf(ids))
    .execute();
}

function findStateMentions({ query }: Store, organization: string, ids: readonly string[]): Promise<Mention[]> {
  return query
    .selectFrom("stateVersions as versions")
    .innerJoin("workspaces", "workspaces.id", "versions.workspaceId")
    .select([sql.lit("state" as const).as("kind"), "versions.id", workspace, "versions.createdAt"])
    .select(["versions.createdBy as person", "versions.serial"])
    .where("organization", "=", organization)
    .where("versions.id", "=", anyOf(ids))
    .execute();
}

function findUploadMentions({ query }: Store, organization: string, ids: readonly string[]): Promise<Mention[]> {
  return query
    .selectFrom("configurations as uploads")
    .innerJoin("workspaces", "workspaces.id", "uploads.workspaceId")
    .select([sql.lit("upload" as const).as("kind"), "uploads.id", workspace, "uploads.createdAt"])
    .select("uploads.uploadedBy as person")
    .where("organization", "=", organization)
    .where("uploads.id", "=", anyOf(ids))
    .execute();
}
