import { type ChangeDocument, formatJson, isJsonArray, isJsonObject, type Json } from "@landform/json-output";

/**
 * Whether a refresh changed nothing but null into an empty value, or back. Many providers do that at the first read of a
 * new object, as with `tags = {}`, although nobody has touched it.
 */
export function onlyFillsBlanks({ actions, before = null, after = null }: ChangeDocument): boolean {
  return actions[0] === "update" && formatJson(withoutBlanks(before)) === formatJson(withoutBlanks(after));
}

function withoutBlanks(value: Json): Json {
  if (isJsonArray(value)) return value.length === 0 ? null : value.map(withoutBlanks);
  if (!isJsonObject(value)) return value === "" ? null : value;
  const members = Object.entries(value).map(([key, member]) => [key, withoutBlanks(member)] as const);
  return members.length === 0 ? null : Object.fromEntries(members);
}
