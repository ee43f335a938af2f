import type { PageChange } from "../page-data.js";
import { formatCount } from "./counts.js";
import { showDetail } from "./detail.js";
import { byId, html, show } from "./dom.js";
import { matchingChanges, resetFilters } from "./filters.js";
import { components, data, hashOf, hasManyPlans, itemAt, planOf, state } from "./model.js";

export const entryHeight = 48;
export const list = byId("list");

/** A line above the entries of a component, or of a cause. */
interface Heading {
  readonly kind: "component" | "sources";
  readonly text: string;
}

/** What the list has, from the top: headings, and indexes into `state.shown`. */
let lines: readonly (Heading | number)[] = [];

/** List the changes that match the filters, and select `wanted` if it is one of them. */
export function applyFilters(wanted = state.selected): void {
  state.shown = matchingChanges();
  lines = state.shown.flatMap((change, index) => [...headingsAbove(change, state.shown[index - 1]), index]);
  const pressed: ReadonlySet<string> = state.kinds;
  for (const chip of byId("kinds").querySelectorAll("button"))
    chip.setAttribute("aria-pressed", String(pressed.has(chip.value)));
  byId("count").textContent = `${formatCount(state.shown.length)} of ${formatCount(data.changes.length)}`;
  byId("entries").style.height = `${lines.length * entryHeight}px`;
  select(wanted && state.shown.includes(wanted) ? wanted : state.shown[0]);
}

function headingsAbove(change: PageChange, previous: PageChange | undefined): readonly Heading[] {
  const headings: Heading[] = [];
  const component = componentTitle(change);
  const startsComponent = components.length > 0 && component !== (previous && componentTitle(previous));
  if (startsComponent) headings.push({ kind: "component", text: component });
  if (change.heading !== undefined && (startsComponent || change.heading !== previous?.heading))
    headings.push({ kind: "sources", text: change.heading });
  return headings;
}

function componentTitle(change: PageChange): string {
  if (change.components === undefined) return "Outside of components";
  return `${hasManyPlans ? `${planOf(change).name}: ` : ""}${change.components.join(" > ")}`;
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
    const node = typeof line === "number" ? entry(itemAt(state.shown, line), line) : headingLine(line);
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
  const top = (lines.indexOf(selectedIndex() - 1) + 1) * entryHeight;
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

function headingLine({ kind, text }: Heading): HTMLElement {
  return html("div", { class: kind, role: "presentation", title: text }, html("code", {}, text));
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
