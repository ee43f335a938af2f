import { type Expression, expressionBuilder, type SqlBool, sql } from "kysely";
import { anyOf, contains } from "../database/expressions.js";
import type { Schema } from "../database/schema.js";

/** A search for a part of a run's ID, message or author. */
export interface RunSearch {
  readonly part: string;
  /** The workspaces whose names count in the message of a triggered run. */
  readonly openNames: readonly string[] | "all";
}

const eb = expressionBuilder<Schema, "runs">();

/** The start of a triggered run's message. Its group is the name of the upstream workspace. */
const triggerPattern = "^Triggered by run-[A-Za-z0-9]{16} in ([A-Za-z0-9_-]+)";

/** The message is searched as its reader gets it. Otherwise the results would spell out a closed workspace's name. */
export function matchesRunSearch({ part, openNames }: RunSearch): Expression<SqlBool> {
  const message =
    openNames === "all"
      ? eb.ref("message")
      : sql<string>`CASE WHEN substring(message FROM ${triggerPattern}::text) = ${anyOf(openNames)} THEN message
          ELSE regexp_replace(message, ${triggerPattern}, 'Triggered by another workspace') END`;
  return eb.or([eb.ref("id"), message, eb.ref("createdBy")].map((text) => contains(text, part)));
}
