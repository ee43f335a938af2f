import { type Expression, expressionBuilder, type SqlBool, sql } from "kysely";
import { anyOf, contains } from "../database/expressions.js";
import type { Schema } from "../database/schema.js";

/** A search for a part of a run's ID, message, title or author. */
export interface RunSearch {
  readonly part: string;
  /** What titles call each kind and mode of run, by a key such as `saved destroy`. */
  readonly labels: Readonly<Record<string, string>>;
  /** The workspaces whose names count in the message of a triggered run. */
  readonly openNames: readonly string[] | "all";
}

const eb = expressionBuilder<Schema, "runs">();

/** The start of a triggered run's message. Its group is the name of the upstream workspace. */
const triggerPattern = "^Triggered by run-[A-Za-z0-9]{16} in ([A-Za-z0-9_-]+)";

/** The message is searched as its reader gets it. Otherwise the results would spell out a closed workspace's name. */
export function matchesRunSearch({ part, labels, openNames }: RunSearch): Expression<SqlBool> {
  const message =
    openNames === "all"
      ? eb.ref("message")
      : sql<string>`CASE WHEN substring(message FROM ${triggerPattern}::text) = ${anyOf(openNames)} THEN message
          ELSE regexp_replace(message, ${triggerPattern}, 'Triggered by another workspace') END`;
  const label = sql`(${JSON.stringify(labels)}::text::jsonb ->> (kind || ' ' || (options ->> 'mode')))`;
  // As `titleOf` builds it, but without the cause of a trigger.
  const title = sql<string>`CASE
    WHEN message ~ '^([(]round [0-9]+[)])?$'
      THEN concat_ws(' ', ${label}, CASE WHEN creator_token_id IS NOT NULL THEN 'by ' || created_by END, message)
    WHEN options ->> 'mode' = 'destroy' THEN ${label} || ': ' || ${message}
    ELSE regexp_replace(${message}, ${triggerPattern}, 'Triggered by \\1') END`;
  return eb.or([eb.ref("id"), message, title, eb.ref("createdBy")].map((text) => contains(text, part)));
}
