import { asString, isConcealing, isSecret, type Value, withoutMarks, withoutMarksDeep } from "@landform/cty";
import type { ObjectId } from "../operation.js";

const placeholder = "(sensitive value)";

/** As `objectIdOrName`, but a type that has an `id` is identified by nothing else. */
export function objectId(value: Value): ObjectId | undefined {
  const found = objectIdOrName(value);
  return found?.key === "id" || attribute(value, "id") === undefined ? found : undefined;
}

/** As `objectId`, for the lines in which Terraform and OpenTofu ignore marks. A secret is not skipped, but hidden. */
export function shownId(value: Value): ObjectId | undefined {
  const found = objectId(withoutMarksDeep(value).value);
  const part = found?.key.split(".").reduce((outer, name) => attribute(outer, name) ?? outer, value);
  return found && part && isSecret(part.marks) ? { ...found, value: placeholder } : found;
}

/** The attribute by which people recognise an object: `id`, else `name`, else the tag of that name. A sensitive one is skipped. */
export function objectIdOrName(value: Value): ObjectId | undefined {
  if (value.kind !== "known" || value.type.kind !== "object") return undefined;
  for (const key of ["id", "name"]) {
    const text = textOf(attribute(value, key));
    if (text !== undefined) return { key, value: text };
  }
  const tags = attribute(value, "tags");
  if (tags === undefined) return undefined;
  for (const key of ["name", "Name"]) {
    const text = textOf(attribute(tags, key));
    if (text !== undefined) return { key: `tags.${key}`, value: text };
  }
  return undefined;
}

function attribute(value: Value, name: string): Value | undefined {
  if (value.kind !== "known" || value.marks.size > 0) return undefined;
  return value.raw instanceof Map ? value.raw.get(name) : undefined;
}

function textOf(marked: Value | undefined): string | undefined {
  if (marked?.kind !== "known" || marked.type.kind !== "string") return undefined;
  const { value, marks } = withoutMarks(marked);
  if (asString(value) === "" || ![...marks].every(isConcealing)) return undefined;
  return marks.size === 0 ? asString(value).toWellFormed() : placeholder;
}
