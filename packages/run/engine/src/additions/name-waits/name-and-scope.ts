// No schema says which argument is unique, or where. A needless wait can be an outage, but a missing one can lose the
// object, so every doubt counts as "the same name, in the same place".

import { formatPath, type Path, pathsEqual, type Value } from "@landform/cty";
import type { BlockSchema } from "@landform/schema";
import { type ArgumentText, argumentTexts, delimited, identifiersOf, isInId, namesOf } from "../common/object-names.js";

const ownNames = [".name", ".metadata[0].name", ".filename"];

/** An ID often omits these, or has a text that another argument has too. */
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

/** Beside a generated ID, only these show that a name belongs to another parent. */
const parentArgument = /^\.(?:parent|(?:parent|vpc|project|account|api|rest_api|user_pool|realm)_id)$/;

/** The partition, service, region and account. */
const arnPrefix = /^arn:(?:[^:]*:){4}/;

/** The argument `name`. Without one, each argument with which the ID ends may be the name. */
export function possibleNames(object: Value, schema: BlockSchema): readonly ArgumentText[] {
  const names = namesOf(object, schema);
  const [own] = ownNames.flatMap((wanted) => names.filter(({ path }) => formatPath(path) === wanted));
  if (own !== undefined) return [own];
  const longest = Math.max(...names.map(({ text }) => text.length));
  return names.filter(({ text }) => text.length === longest);
}

/** The arguments that prove where the name at `namePaths` is unique, such as the database of a schema. */
export function scopeOf(object: Value, namePaths: readonly Path[], schema: BlockSchema): readonly ArgumentText[] {
  const all = argumentTexts(object, schema);
  const name = all.find(({ path }) => namePaths.some((each) => pathsEqual(each, path)));
  if (name === undefined) return [];
  const others = all.filter((each) => each !== name);
  const ids = identifiersOf(object).map((id) => delimited(withoutLast(name.text, id.replace(arnPrefix, ""))));
  // If a database and its owner are both called "shop", the ID does not show which of them it has.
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
