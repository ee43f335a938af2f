import type { PageChange } from "../page-data.js";
import { formatCount } from "./counts.js";
import { showDetail } from "./detail.js";
import { byId, html, show } from "./dom.js";
import { matchingChanges, resetFilters } from "./filters.js";
import { data, hashOf, hasManyPlans, planOf, state } from "./model.js";

export const entryHeight = 48;
export const list = byId("list");

/** What the list has, from the top: headings, and indexes into `state.shown`. */
let lines: readonly (string | number)[] = [];

/** List the changes that match the filters, and select `wanted` if it is one of them. */
export function applyFilters(wanted = state.selected): void {
  state.shown = matchingChanges();
  lines = state.shown.flatMap(({ heading }, index) =>
    heading === undefined || heading === state.shown[index - 1]?.heading ? index : [heading, index],
  );
  const pressed: ReadonlySet<string> = state.kinds;
  for (const chip of byId("kinds").querySelectorAll("button"))
    chip.setAttribute("aria-pressed", String(pressed.has(chip.value)));
  byId("count").textContent = `${formatCount(state.shown.length)} of ${formatCount(data.changes.length)}`;
  byId("entries").style.height = `${lines.length * entryHeight}px`;
  select(wanted && state.shown.includes(wanted) ? wanted : state.shown[0]);
}

export function clearFilters(wanted?: PageChange): void {
  resetFilters();
  applyFilters(wanted);
}

export function moveBy(distance: number): void {
  select(state.shown[Math.max(0, Math.min(state.shown.length - 1, selectedIndex() + distance))]);
}

/** Only the entries in view exist as elements, however long the list is. */
export function showEntries(): void {
  const first = Math.max(0, Math.floor(list.scrollTop / entryHeight) - 10);
  const inView = lines.slice(first, first + Math.ceil(list.clientHeight / entryHeight) + 20);
  const entries = inView.map((line, offset) => {
    const change = typeof line === "number" ? state.shown[line] : undefined;
    const node = change ? entry(change, Number(line)) : headingLine(String(line));
    node.style.top = `${(first + offset) * entryHeight}px`;
    return node;
  });
  show(byId("entries"), entries);
  list.setAttribute("aria-activedescendant", `entry-${selectedIndex()}`);
}

let hashTimer: number | undefined;

function select(change: PageChange | undefined): void {
  state.selected = change;
  const line = Math.max(0, lines.indexOf(selectedIndex()));
  const top = (typeof lines[line - 1] === "string" ? line - 1 : line) * entryHeight;
  list.scrollTop = Math.min(top, Math.max(list.scrollTop, (line + 1) * entryHeight - list.clientHeight));
  showEntries();
  showDetail();
  byId("detail").scrollTop = 0;
  // Browsers limit how often a page may change its address, and a held key would exceed that.
  clearTimeout(hashTimer);
  if (change) hashTimer = setTimeout(() => history.replaceState(null, "", hashOf(change)), 150);
}

function selectedIndex(): number {
  return state.selected ? state.shown.indexOf(state.selected) : -1;
}

/** `module.a["b"].module.c.` */
const modulePrefix = /^(module\.[^.[]+(\[("([^"\\]|\\.)*"|[0-9]+)])?\.)+/;

function headingLine(text: string): HTMLElement {
  return html("div", { class: "sources", role: "presentation", title: text }, html("code", {}, text));
}

function entry(change: PageChange, index: number): HTMLElement {
  const plan = planOf(change);
  const { title, symbol } = data.kinds[change.kind];
  const severity = plan.findingsAt.get(change.address)?.[0]?.severity;
  const name = change.address.replace(modulePrefix, "");
  const module = change.address.slice(0, -name.length - 1);
  const caption = [hasManyPlans && plan.name, module, change.hint].filter(Boolean).join(" · ");
  const outside = change.outside !== undefined && html("b", { class: "warning" }, change.outside, caption && " · ");
  // A filter can hide the cause, and the entry would then seem to follow from another.
  const isIndented = change.isConsequence && state.shown.length === data.changes.length;
  const attributes = {
    id: `entry-${index}`,
    class: `entry ${change.kind}${isIndented ? " consequence" : ""}${change.heading ? " caused" : ""}`,
    role: "option",
    title: change.address,
    "aria-selected": change === state.selected,
    "aria-posinset": index + 1,
    "aria-setsize": state.shown.length,
    click: () => select(change),
  };
  return html(
    "div",
    attributes,
    html("span", { class: "symbol", role: "img", "aria-label": title }, change.sign ?? symbol),
    html("code", {}, name),
    html(
      "small",
      {},
      severity && html("b", { class: severity }, `${severity} · `),
      change.condition !== undefined && html("b", { class: "warning" }, `${change.condition} · `),
      outside,
      caption || (!outside && title.toLowerCase()),
    ),
  );
}
