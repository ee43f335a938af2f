import { containsMarked } from "@landform/cty";
import { stringsWithKeyNames } from "@landform/lint/secrets";
import { toPlainObject } from "../../plain/data.js";
import { nameMatchScore, nounInArgumentName } from "../code/argument-names.js";
import { importIdsAtKnownPaths, type NamingObject } from "../objects/unlistable.js";
import { nameInArn } from "../objects/value-paths.js";
import { resourceTypeFacts } from "../type-facts.js";
import type { PlannedCreation } from "./creation.js";

/**
 * The possible import IDs of `type` in `objects`: strings in arguments named after that type, or at paths from
 * type-facts.ts.
 */
export function importIdsMentionedIn(objects: readonly NamingObject[], type: string): readonly string[] {
  const named = objects.flatMap((object) =>
    stringsWithKeyNames(object.data).flatMap(({ name, text }) =>
      nameMatchScore(nounInArgumentName(name), object.type, type) > 0 ? text : [],
    ),
  );
  const ids = named.filter((text) => /^\S+$/.test(text)).flatMap((text) => [text, nameInArn(text)]);
  return [...new Set([...importIdsAtKnownPaths(objects, type), ...ids])];
}

/** The import ID composed from a planned object's arguments, if type-facts.ts has a rule for its type. */
export function importIdFromArguments({ type, planned }: PlannedCreation): readonly string[] {
  const { idParts } = resourceTypeFacts(type);
  if (idParts === undefined || containsMarked(planned)) return [];
  const data = toPlainObject(planned);
  return [idParts.flatMap((name) => data[name] ?? []).join("_")];
}
