import { matchesName } from "@landform/system";
import { type Data, identifierNames, textAt } from "../../plain/data.js";
import type { AdoptRequest } from "../adoption.js";
import { givenNamesOf, tagsOf } from "./object-names.js";

export function hasName(displayName: string, data: Data, { names = [] }: AdoptRequest): boolean {
  const own = [displayName, ...givenNamesOf(data), ...identifierNames.flatMap((name) => textAt(data, name) ?? [])];
  return names.length === 0 || names.some((pattern) => own.some((name) => matchesName(name, pattern)));
}

export function hasTags(data: Data, { tags = [] }: AdoptRequest): boolean {
  return tags.every((tag) => hasTag(tagsOf(data), tag));
}

/** `tag` is `KEY` or `KEY=PATTERN`. */
export function hasTag(tags: ReadonlyMap<string, string>, tag: string): boolean {
  const [key = "", pattern = "*"] = tag.split(/=(.*)/s);
  const text = tags.get(key);
  return text !== undefined && matchesName(text, pattern);
}
