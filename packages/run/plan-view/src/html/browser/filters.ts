import type { DiffRow, PageChange } from "../page-data.js";
import { byId } from "./dom.js";
import { data, state } from "./model.js";

type Filter = (change: PageChange) => boolean;

/** The changes that match the search, the menus and the pressed kinds. */
export function matchingChanges(): readonly PageChange[] {
  const [plan, module, type] = [control("plan").value, control("module").value, control("type").value];
  const component = control("component").value;
  const filters = searchWords().map(wordFilter);
  if (state.kinds.size > 0) filters.push((change) => state.kinds.has(change.kind));
  if (plan !== "") filters.push((change) => change.plan === Number(plan));
  if (component !== "") filters.push((change) => change.components?.includes(component) === true);
  if (module !== "") filters.push((change) => isInModule(change, module));
  if (type !== "") filters.push((change) => change.type === type);
  return data.changes.filter((change) => filters.every((passes) => passes(change)));
}

export function resetFilters(): void {
  state.kinds.clear();
  for (const id of ["search", "plan", "component", "module", "type"]) control(id).value = "";
}

export function matchesSearch(row: DiffRow): boolean {
  return searchWords().some((word) => rowText(row).includes(word));
}

/** The menu's value for the root module, because the empty one selects all modules. */
export const rootModule = "root";

function isInModule({ module }: PageChange, wanted: string): boolean {
  return wanted === rootModule ? module === "" : `${module}.`.startsWith(`${wanted}.`);
}

function control(id: string): HTMLInputElement | HTMLSelectElement {
  const element = byId(id);
  if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement) return element;
  throw new Error(`#${id} is not a control`);
}

function searchWords(): readonly string[] {
  return control("search").value.toLowerCase().split(" ").filter(Boolean);
}

let rowTexts: readonly string[] | undefined;

function wordFilter(word: string): Filter {
  rowTexts ??= data.rows.map(rowText);
  const isInRow = rowTexts.map((text) => text.includes(word));
  return ({ address, hint, components = [], heading = "", outside = "", rows }) =>
    `${address} ${hint} ${components.join(" ")} ${heading} ${outside}`.toLowerCase().includes(word) ||
    rows.some((row) => isInRow[row]);
}

function rowText({ path, before, after, lines = [] }: DiffRow): string {
  return [path, before?.text, after?.text, ...lines.map(([, text]) => text)].join(" ").toLowerCase();
}
