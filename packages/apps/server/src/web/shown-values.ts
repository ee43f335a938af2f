import { hash } from "node:crypto";
import { html } from "hono/html";
import type { Html } from "./layout.js";

// A form carries a digest of each value that it has shown. So the server can tell which fields the visitor has changed,
// and, by building the page again, which of them somebody else has changed meanwhile.

/** The digests of each field's values, as one text, by the field's name. */
export type ShownValues = ReadonlyMap<string, string>;

/** The name under which a form records its `dependsOn`. */
export const dependency = "depends-on";

const targetPrefix = "target/";

/** Record that the field `name` shows `value`. Boxes that share a name each record their own. */
export function shown(name: string, value = ""): Html {
  return html`<input type="hidden" name="shown" value="${name} ${digestOf(value)}">`;
}

/** For a form whose `path:name` chooses what it replaces: record that the page shows `value` under that name. */
export function shownTarget(name: string, value: string): Html {
  return shown(targetPrefix + name, value);
}

/** The records that a form relies on. Of the targets, that is the chosen one, also if the page did not have it. */
export function namesToCheck(fields: URLSearchParams, before: ShownValues): readonly string[] {
  const targets = fields.getAll("path:name").map((name) => targetPrefix + name);
  return [...before.keys().filter((name) => !name.startsWith(targetPrefix)), ...targets];
}

/** What a form that was sent had shown. */
export function shownIn(fields: URLSearchParams): ShownValues {
  return byName(fields.getAll("shown"));
}

/** What the forms with `endpoint` show on a page. Users' text is escaped there, so it cannot pass for these tags. */
export function shownOnPage(page: string, endpoint: string): ShownValues {
  const forms = page.split("<form ").filter((form) => form.includes(`name="endpoint" value="${endpoint}"`));
  const records = forms.flatMap((form) => [...form.matchAll(/<input type="hidden" name="shown" value="([^"]*)">/g)]);
  return byName(records.map(([, record = ""]) => record));
}

/** Whether the visitor has left the field as it was shown. */
export function isUntouched(fields: URLSearchParams, before: ShownValues, name: string): boolean {
  return before.get(name) === joined(fields.getAll(name).map(digestOf));
}

function byName(records: readonly string[]): ShownValues {
  const pairs = records.map((record) => record.split(" "));
  const groups = Map.groupBy(pairs, ([name = ""]) => name);
  return new Map(Array.from(groups, ([name, all]) => [name, joined(all.map(([, digest = ""]) => digest))]));
}

/** Browsers send every line break as CR LF. */
function digestOf(value: string): string {
  return value && hash("sha256", value.replace(/\r\n?/g, "\n"), "base64url").slice(0, 16);
}

function joined(digests: readonly string[]): string {
  return [...new Set(digests)].filter(Boolean).sort().join();
}
