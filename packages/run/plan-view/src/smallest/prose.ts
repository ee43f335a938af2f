// Much Markdown is also valid YAML, in which its headings are comments. Compared as data, it would lose changes.
import { isJsonArray, isJsonObject, type Json } from "@landform/json-output";

/** Whether a YAML document is only a list of bullets, or lines such as `Owner: Ann`. */
export function isProse(document: Json): boolean {
  if (isJsonArray(document)) return document.every(isBullet);
  return isJsonObject(document) && Object.entries(document).every(([key, value]) => label.test(key) && isFlat(value));
}

const label = /^\p{Lu}\p{Ll}+$|\s/u;

function isBullet(item: Json): boolean {
  return isJsonObject(item) ? Object.keys(item).length === 1 && Object.values(item).every(isFlat) : isFlat(item);
}

function isFlat(value: Json): boolean {
  return isJsonArray(value) ? value.every(isBullet) : !isJsonObject(value);
}

/** Whether a line has moved from below one heading to below another, which is more than formatting. */
export function movesBetweenHeadings(before: string, after: string): boolean {
  const [old, next] = [headingsByLine(before), headingsByLine(after)];
  return [...next].some(([line, heading]) => {
    const earlier = old.get(line) ?? heading;
    return earlier !== heading && old.has(heading) && next.has(earlier);
  });
}

function headingsByLine(text: string): ReadonlyMap<string, string> {
  const headings = new Map<string, string>();
  let heading: string | undefined;
  for (const line of text.split("\n")) {
    if (/^#+ /.test(line)) heading = line;
    if (heading !== undefined && /^\S/.test(line)) headings.set(line, heading);
  }
  return headings;
}
