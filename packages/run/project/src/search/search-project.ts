import { shownLocation } from "@landform/backends";
import { DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import { settingsInUse } from "../backend/open-backend.js";
import { filterIn, notInStateError } from "../operations/address-filter.js";
import { type SearchResult, searchResult } from "./findings.js";
import type { SearchedState } from "./hidden-places.js";
import type { Query } from "./query.js";
import { SchemaPool } from "./schema-pool.js";
import { searchState } from "./search-state.js";

/** Search the state of one root and workspace. `file` is the state's, if it was not read from the backend. */
export async function searchProject(
  searched: SearchedState,
  query: Query,
  file?: string,
): Promise<WithDiagnostics<SearchResult | undefined>> {
  const { project, state } = searched;
  const diags = new DiagnosticList();
  const filters = query.addresses?.flatMap((text) => filterIn(searched, text, diags) ?? []) ?? [];
  if (diags.hasErrors) return { value: undefined, diagnostics: diags.items };
  const findings = await searchState(searched, query, new SchemaPool());
  const unmatched = filters
    .filter((_, index) => !findings.matched.includes(query.addresses?.[index] ?? ""))
    .map((filter) => notInStateError(filter, project, state));
  const settings = file === undefined ? (await settingsInUse(project)).value : undefined;
  const backend = settings?.type.name ?? "local";
  const location = settings ? shownLocation({ ...project, type: backend, config: settings.config }) : file;
  const place = {
    root: ".",
    workspace: project.workspace,
    name: undefined,
    status: "read",
    backend,
    location,
  } as const;
  return { value: searchResult(query, [{ ...place, findings }], unmatched), diagnostics: diags.items };
}
