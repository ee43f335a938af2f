import { escapeLine } from "@landform/diagnostics";
import { formatJson } from "@landform/json-output";
import {
  type FoundObject,
  hiddenOf,
  parseQuery,
  type Query,
  qualified,
  type SearchRequest,
  type SearchResult,
  valuesOf,
} from "@landform/project/search";
import { report, reportError } from "./report.js";
import type { ViewContext } from "./view-context.js";

/** Run a search of `state list`, and print its result. Returns the exit code. A `request` that is a text is an error. */
export async function showSearch(
  outer: ViewContext,
  request: SearchRequest | string,
  isJson: boolean,
  search: (query: Query) => Promise<SearchResult | undefined>,
): Promise<number> {
  const context = { ...outer, printsDocument: true };
  if (typeof request === "string") return reportError(context, "Invalid search", request);
  const { value: query, diagnostics } = parseQuery(request);
  report(context, diagnostics);
  const result = query && (await search(query));
  if (result === undefined) return 1;
  const { terminal, jsonInto } = context;
  const document = (): string => `${formatJson(searchDocument(result), "indented")}\n`;
  terminal.out(isJson ? document() : searchText(result, terminal.screen !== undefined));
  jsonInto?.(document());
  terminal.err(leftOutText(result));
  const hasFailed = report({ ...context, consolidated: [] }, result.diagnostics);
  const isUnread = result.states.some(
    ({ status }) => status === "not_read" || (status === "not_listed" && result.query.isSearch),
  );
  return hasFailed || isUnread ? 1 : 0;
}

function searchDocument({ query, states, diagnostics, isComplete }: SearchResult): object {
  const objects = states.flatMap(({ root, workspace, objects: found }) =>
    found.map((object) => ({
      root,
      workspace,
      address: object.address,
      type: object.type,
      deposed_key: object.deposedKey,
      ...(query.contains !== undefined && { paths: object.paths }),
      ...(query.show.length > 0 && { values: valuesOf(object, query), hidden: hiddenOf(object, query) }),
    })),
  );
  return {
    format_version: "1.0",
    complete: isComplete,
    objects,
    states: states.map(({ root, workspace, status, backend, location }) => ({
      root,
      workspace,
      status,
      backend,
      location,
    })),
    diagnostics: diagnostics.map(({ severity, summary, detail }) => ({ severity, summary, detail })),
  };
}

/** A table for people, and otherwise one line for each object, with a tab between its cells. */
function searchText({ query, states }: SearchResult, isTable: boolean): string {
  const headings = [...(query.contains === undefined ? [] : ["FOUND IN"]), ...query.show.map(({ text }) => text)];
  const cells = ({ paths, values }: FoundObject): readonly string[] => [
    ...(query.contains === undefined ? [] : [paths.join(", ")]),
    ...values.map((value) =>
      value === undefined ? "(failed)" : value.json.startsWith('"') ? String(JSON.parse(value.json)) : value.json,
    ),
  ];
  const rows = states.flatMap(({ name, objects }) =>
    objects.map((object) => {
      const address = qualified(name, object.address);
      return [object.deposedKey ? `${address} (deposed object ${object.deposedKey})` : address, ...cells(object)];
    }),
  );
  const hasHeadings = isTable && headings.length > 0 && rows.length > 0;
  const lines = (hasHeadings ? [["ADDRESS", ...headings], ...rows] : rows).map((row) =>
    row.map((cell) => escapeLine(cell).replaceAll("\t", "\\t")),
  );
  if (!hasHeadings) return lines.map((row) => `${row.join("\t")}\n`).join("");
  // One long value must not widen all rows.
  const widths = headings.map((_, at) =>
    Math.min(
      widestColumn,
      lines.reduce((most, row) => Math.max(most, row[at]?.length ?? 0), 0),
    ),
  );
  return lines.map((row) => `${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join("  ")}\n`).join("");
}

const widestColumn = 100;

function leftOutText({ query, states }: SearchResult): string {
  const namesOf = (wanted: string): string =>
    states.flatMap(({ status, name }) => (status === wanted && name ? escapeLine(name) : [])).join(", ");
  const [leftOut, unlisted] = [namesOf("left_out"), query.isSearch ? "" : namesOf("not_listed")];
  return [
    leftOut && `Left out: ${leftOut}. To include them, add -where=true.\n`,
    unlisted && `Other workspaces may be left out, because they could not be listed: ${unlisted}\n`,
  ].join("");
}
