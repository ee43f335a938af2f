import { isRecord } from "@landform/diagnostics";
import type { BlockSchema } from "@landform/schema";
import { type Data, textAt } from "../../plain/data.js";

/**
 * The places that can hold an object's names and labels: the object itself, and its `metadata` block, as in Kubernetes.
 */
function objectAndItsMetadata(data: Data): readonly Data[] {
  const [metadata] = [data.metadata].flat();
  return isRecord(metadata) ? [data, metadata] : [data];
}

/** Tags and labels, with those that the provider adds to every object. */
export function tagsOf(data: Data): ReadonlyMap<string, string> {
  const maps = objectAndItsMetadata(data).flatMap(({ tags_all, effective_labels, labels, tags }) =>
    [tags_all, effective_labels, labels, tags].filter(isRecord),
  );
  // A scaling group has a block for each tag.
  const blocks = [data.tag].flat().filter(isRecord);
  const entries = [...maps.flatMap((map) => Object.entries(map)), ...blocks.map(({ key, value }) => [key, value])];
  return new Map(entries.map(([key, text]) => [String(key), String(text)]));
}

export function canHaveTags({ attributes, blockTypes }: BlockSchema): boolean {
  const metadata = blockTypes.get("metadata")?.block;
  return attributes.has("tags") || attributes.has("labels") || (metadata !== undefined && canHaveTags(metadata));
}

/** The names that a person has given an object. Its `Name` tag comes first. */
export function givenNamesOf(data: Data): readonly string[] {
  const own = objectAndItsMetadata(data).flatMap((level) => [textAt(level, "name"), textAt(level, "display_name")]);
  return [tagsOf(data).get("Name"), ...own].flatMap((name) => name || []);
}
