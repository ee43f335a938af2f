// Guesses which argument is an object's name, and within which scope that name must be unique, because no provider
// schema says so. A needless wait can prolong an outage, but a missing one can lose an object. So in doubt, two objects
// count as having the same name in the same scope.

import { formatPath, type Path, pathsEqual, type Value } from "@landform/cty";
import type { BlockSchema } from "@landform/schema";
import { type ArgumentText, argumentTexts, delimited, identifiersOf, isInId, namesOf } from "../common/object-names.js";

const ownNames = [".name", ".metadata[0].name", ".filename"];

/**
 * Arguments that always count as part of a name's scope. They are listed because the ID often does not reveal them: it
 * omits them, or their value also occurs in another argument.
 */
const placeArguments = [
  ".namespace",
  ".metadata[0].namespace",
  ".region",
  ".project",
  ".database",
  ".cluster",
  ".zone_id",
  ".set_identifier",
];

/**
 * Arguments that name an object's parent. If the service generates the ID, only these can show that two equal names
 * belong to different parents.
 */
const parentArgument = /^\.(?:parent|(?:parent|vpc|project|account|api|rest_api|user_pool|realm)_id)$/;

/** Matches the start of an ARN: its partition, service, region and account. */
const arnPrefix = /^arn:(?:[^:]*:){4}/;

/**
 * The arguments that may be the object's name: `name`, `metadata.name` or `filename`. If it has none of those, they are
 * the longest arguments with which its ID ends.
 */
export function possibleNames(object: Value, schema: BlockSchema): readonly ArgumentText[] {
  const names = namesOf(object, schema);
  const [own] = ownNames.flatMap((wanted) => names.filter(({ path }) => formatPath(path) === wanted));
  if (own !== undefined) return [own];
  const longest = Math.max(...names.map(({ text }) => text.length));
  return names.filter(({ text }) => text.length === longest);
}

/**
 * The arguments that give the scope in which the name at `namePaths` is unique, such as the database that contains a
 * schema.
 */
export function scopeOf(object: Value, namePaths: readonly Path[], schema: BlockSchema): readonly ArgumentText[] {
  const all = argumentTexts(object, schema);
  const name = all.find(({ path }) => namePaths.some((each) => pathsEqual(each, path)));
  if (name === undefined) return [];
  const others = all.filter((each) => each !== name);
  const ids = identifiersOf(object).map((id) => delimited(withoutLast(name.text, id.replace(arnPrefix, ""))));
  // An argument counts only if no other has the same value. If a schema's database and its owner are both called
  // "shop", the ID does not show which of the two it contains.
  const isPartOfId = (argument: ArgumentText): boolean =>
    ids.some((id) => id.includes(delimited(argument.text))) &&
    !others.some((other) => other !== argument && other.text === argument.text);
  const hasGeneratedId = !isInId(object, name.text);
  return others.filter((argument) => {
    const path = formatPath(argument.path);
    return placeArguments.includes(path) || isPartOfId(argument) || (hasGeneratedId && parentArgument.test(path));
  });
}

function withoutLast(part: string, text: string): string {
  const start = text.lastIndexOf(part);
  return start < 0 ? text : text.slice(0, start) + text.slice(start + part.length);
}
