import { existsSync } from "node:fs";
import path from "node:path";
import { splitRootAddress } from "@landform/addrs";
import { compareStrings } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { lockFileName } from "@landform/installer";
import { openProject, type Project, parseFilter } from "@landform/project";
import { type Query, SchemaPool, type SearchResult, searchResult, searchState } from "@landform/project/search";
import { matchesRootPrefix, rootError } from "@landform/repository/roots";
import type { RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/select-roots.js";
import { readStates } from "./read-states.js";

const statuses = { read: "read", notRead: "not_read", unlisted: "not_listed", leftOut: "left_out" } as const;

/**
 * Search the states of the selected roots. The query's addresses may have the form `ROOT:ADDRESS`. A search covers the
 * roots' other workspaces, and a plain list only names them. States that were not read have been reported.
 * Undefined if nothing could be searched.
 */
export async function searchRoots(
  set: RootSet,
  selection: RootSelection,
  query: Query,
  run: RootsRun,
): Promise<SearchResult | undefined> {
  const wanted = query.addresses?.map((text) => ({ text, ...splitRootAddress(text) }));
  const diags = new DiagnosticList();
  for (const { address } of wanted ?? []) parseFilter(address, diags);
  run.report(undefined, diags.items);
  if (diags.hasErrors) return undefined;
  // If each address names its root, no other state is read.
  const roots = wanted?.flatMap(({ root }) => root ?? []);
  const narrowed =
    roots && roots.length === wanted?.length && !selection.roots?.length ? { ...selection, roots } : selection;
  const pool = new SchemaPool(() => rootsWithLockFile(set));
  const unmatched = new Set(query.addresses);
  const readings = await readStates(set, narrowed, run, query.isSearch ? "read" : "name", async (stored) => {
    const own = wanted?.filter(({ root }) => root === undefined || matchesRootPrefix(stored.source, root));
    const findings = await searchState(stored, { ...query, addresses: own?.map(({ address }) => address) }, pool);
    for (const { text, address } of own ?? []) if (findings.matched.includes(address)) unmatched.delete(text);
    return findings;
  });
  if (readings === undefined) return undefined;
  const states = readings.map((reading) => {
    const { root, workspace, name, kind } = reading;
    const place = { root, workspace, name, status: statuses[kind] };
    return kind === "read"
      ? { ...place, backend: reading.place.backend, location: reading.place.location, findings: reading.value }
      : place;
  });
  if (query.isSearch) states.sort((a, b) => compareStrings(a.root, b.root) || compareStrings(a.name, b.name));
  // A state that could not be read may hold the object.
  const isSettled = readings.every(({ kind }) => kind === "read" || (!query.isSearch && kind !== "notRead"));
  const errors = Array.from(isSettled ? unmatched : [], (text) =>
    rootError(
      "Pattern matches nothing",
      `No address in the selected roots matches ${text}. "state list -all" shows them all.`,
    ),
  );
  return searchResult(query, states, errors);
}

/** Any of them may have a provider that another root lacks, even if it is not selected. */
async function* rootsWithLockFile({ roots }: RootSet): AsyncIterable<Project> {
  for (const { options } of roots.values())
    if (existsSync(path.join(options.directory, lockFileName))) yield (await openProject(options)).value;
}
