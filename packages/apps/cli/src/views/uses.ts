import path from "node:path";
import { abridge, escapeLine } from "@landform/diagnostics";
import { formatDocument } from "@landform/json-output";
import type { RootNaming } from "@landform/repository/roots";
import type { Search, SourceUse, Use } from "@landform/repository/uses";
import { withSlashes } from "@landform/system";

interface UsesView {
  /** Roots are named from its base. Text shows them, and files, from its directory. */
  readonly naming: RootNaming;
  readonly rootCount: number;
}

/** The certain users, and then the possible ones under their reasons. A block that is certain on any line is not among those. */
export function usesText(subject: string, search: Search<Use>, view: UsesView): string {
  const blockOf = ({ root, address }: Use): string => `${root}:${address}`;
  const certain = search.uses.filter(({ doubt }) => doubt === undefined);
  const certainBlocks = new Set(certain.map(blockOf));
  const possible = search.uses.filter((use) => !certainBlocks.has(blockOf(use)));
  const section = (heading: string, listed: readonly Use[]): readonly string[] => [
    heading,
    ...table(listed.map((use) => [nameOf(use, view), placeOf(use, view)])),
  ];
  const verb = certainBlocks.size === 1 ? "uses" : "use";
  const sections = [
    certain.length > 0 ? section(`${counted(certainBlocks.size, "block")} ${verb} ${subject}:`, certain) : [],
    ...Array.from(
      Map.groupBy(possible, ({ doubt }) => doubt?.detail),
      ([detail, listed]) => [
        ...section(`${counted(new Set(listed.map(blockOf)).size, "block")} may use ${subject}:`, listed),
        `  ${detail}`,
      ],
    ),
    ["The search ends at resources and data sources. What uses those in turn is not listed, and may change too."],
  ];
  return paragraphs(subject, sections, search, view);
}

export function sourceUsesText(subject: string, search: Search<SourceUse>, view: UsesView): string {
  const count = new Set(search.uses.map(({ root }) => root)).size;
  const rows = search.uses.map((use) => [nameOf(use, view), versionOf(use), placeOf(use, view)]);
  const heading = `${counted(count, "root")} ${count === 1 ? "uses" : "use"} ${subject}:`;
  return paragraphs(subject, count === 0 ? [] : [[heading, ...table(rows)]], search, view);
}

export function usesDocument(
  subject: Record<string, string>,
  { uses, gaps }: Search<Use | SourceUse>,
  view: UsesView,
): string {
  return formatDocument({
    format_version: "1.0",
    subject,
    uses: uses.map((use) => {
      const { root, address, line } = use;
      const place = { root, address, file: withSlashes(path.relative(view.naming.base, use.file)), line };
      if (!("kind" in use)) return { ...place, certain: use.doubt === undefined, ...use.doubt };
      const { kind, source, version = null, constraint = null } = use;
      return { ...place, kind, source, version, constraint };
    }),
    roots: view.rootCount,
    not_fully_searched: Array.from(gaps, ([root, reasons]) => ({ root, reasons })),
  });
}

function paragraphs(
  subject: string,
  sections: readonly (readonly string[])[],
  { uses, gaps }: Search<unknown>,
  view: UsesView,
) {
  const searched = counted(view.rootCount, "root");
  const none = [`Found no use of ${subject} in ${searched}. Code outside this repository was not searched.`];
  const reasons = Array.from(gaps, ([root, [reason]]) => `${view.naming.shown(root)} (${reason})`);
  const closing = [`Not fully searched: ${gaps.size} of ${searched}: ${abridge(reasons, 3).join(", ")}.`];
  const shown = [...(uses.length === 0 ? [none] : sections), gaps.size > 0 ? closing : []].filter(
    ({ length }) => length > 0,
  );
  return `${shown.map((lines) => lines.map(escapeLine).join("\n")).join("\n\n")}\n`;
}

function nameOf({ root, address }: Use | SourceUse, { naming }: UsesView): string {
  const shown = naming.shown(root);
  return shown === "." ? address : `${shown}:${address}`;
}

function placeOf({ file, line }: Use | SourceUse, { naming }: UsesView): string {
  return `${withSlashes(path.relative(naming.directory, file))}:${line}`;
}

function versionOf({ kind, source, version, constraint }: SourceUse): string {
  if (version !== undefined) return `${kind === "provider" ? "locked" : "installed"} ${version}`;
  if (constraint !== undefined) return `asks for ${constraint}`;
  return /^[./]/.test(source) ? "local" : "any version";
}

function table(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, at) => rows.reduce((most, row) => Math.max(most, row[at]?.length ?? 0), 0));
  return rows.map((row) => `  ${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join("  ")}`.trimEnd());
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
