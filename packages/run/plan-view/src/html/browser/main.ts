// The script of the plan page. It builds the header and the filters, and connects the keyboard and links.
import type { ItemKind } from "../../review/item-kinds.js";
import type { PageChange } from "../page-data.js";
import { formatCount } from "./counts.js";
import { byId, html, show } from "./dom.js";
import { rootModule } from "./filters.js";
import { onKey } from "./keyboard.js";
import { applyFilters, clearFilters, list, showEntries } from "./list.js";
import { components, data, groupBy, hashOf, hasManyPlans, plans, state } from "./model.js";
import { notices } from "./notices.js";

show(byId("kinds"), [...groupBy(data.changes, (change) => change.kind)].map(kindChip));
show(byId("notices"), notices());
fillMenus();
byId("fallback").remove();
byId("app").hidden = false;
byId("filters").addEventListener("input", () => applyFilters());
list.addEventListener("scroll", showEntries);
addEventListener("resize", showEntries);
addEventListener("hashchange", followLink);
addEventListener("keydown", onKey);
followLink();
// In a frame, this would scroll the surrounding page and take its keyboard.
if (window.parent === window) list.focus();

function kindChip([kind, changes]: readonly [ItemKind, readonly PageChange[]]): HTMLElement {
  const click = (): void => {
    if (!state.kinds.delete(kind)) state.kinds.add(kind);
    applyFilters();
  };
  const count = html("b", {}, formatCount(changes.length));
  return html("button", { class: kind, value: kind, click }, count, data.kinds[kind].title);
}

function fillMenus(): void {
  const option = (value: string | number, label: string): HTMLElement => html("option", { value }, label);
  const distinct = (member: "module" | "type"): string[] =>
    [...new Set(data.changes.map((change) => change[member]))].sort();
  const names = plans.map((plan, index) => option(index, plan.name));
  const modules = distinct("module").map((name) => option(name || rootModule, name || "Root module"));
  const types = distinct("type").map((name) => option(name, name));
  show(byId("plan"), option("", "All plans"), names);
  show(
    byId("component"),
    option("", "All components"),
    components.map((name) => option(name, name)),
  );
  show(byId("module"), option("", "All modules"), modules);
  show(byId("type"), option("", "All types"), types);
  byId("plan").hidden = !hasManyPlans;
  byId("component").hidden = components.length === 0;
}

function followLink(): void {
  const change = data.changes.find((each) => hashOf(each) === location.hash);
  if (change === undefined || state.shown.includes(change)) applyFilters(change);
  else clearFilters(change);
}
