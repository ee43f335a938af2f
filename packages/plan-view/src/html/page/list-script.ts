/** Filters the changes and lists them. Only the entries in view exist as elements, however long the list is. */
export const listScript = `
const entryHeight = 48;
const list = byId("list");

const searchWords = () => byId("search").value.toLowerCase().split(" ").filter(Boolean);
const rowText = (row) => [row.path, row.before, row.after, row.lines?.map(([, text]) => text)].join(" ").toLowerCase();
const matchesSearch = (row) => searchWords().some((word) => rowText(row).includes(word));
let rowTexts;

function wordFilter(word) {
  rowTexts ??= data.rows.map(rowText);
  const inRow = rowTexts.map((text) => text.includes(word));
  return (change) => (change.address + " " + change.hint).toLowerCase().includes(word) || change.rows.some((row) => inRow[row]);
}

const isInModule = ({ module }, wanted) => (wanted === "root" ? module === "" : (module + ".").startsWith(wanted + "."));

function applyFilters(wanted = state.selected) {
  const [plan, module, type] = ["plan", "module", "type"].map((id) => byId(id).value);
  const filters = [
    state.kinds.size > 0 && ((change) => state.kinds.has(change.kind)),
    plan && ((change) => change.plan === Number(plan)),
    module && ((change) => isInModule(change, module)),
    type && ((change) => change.type === type),
    ...searchWords().map(wordFilter),
  ].filter(Boolean);
  state.shown = data.changes.filter((change) => filters.every((passes) => passes(change)));
  for (const chip of byId("kinds").children) chip.setAttribute("aria-pressed", state.kinds.has(chip.value));
  byId("count").textContent = formatCount(state.shown.length) + " of " + formatCount(data.changes.length);
  byId("entries").style.height = state.shown.length * entryHeight + "px";
  select(state.shown.includes(wanted) ? wanted : state.shown[0]);
}

function clearFilters(wanted) {
  state.kinds.clear();
  for (const control of byId("filters").children) control.value = "";
  applyFilters(wanted);
}

function select(change) {
  state.selected = change;
  const top = Math.max(0, state.shown.indexOf(change)) * entryHeight;
  list.scrollTop = Math.min(top, Math.max(list.scrollTop, top + entryHeight - list.clientHeight));
  showEntries();
  showDetail();
  byId("detail").scrollTop = 0;
  // Browsers limit how often a page may change its address, and a held key would exceed that.
  clearTimeout(state.hashTimer);
  if (change) state.hashTimer = setTimeout(() => history.replaceState(null, "", hashOf(change)), 150);
}

function moveBy(distance) {
  const index = state.shown.indexOf(state.selected) + distance;
  select(state.shown[Math.max(0, Math.min(state.shown.length - 1, index))]);
}

function showEntries() {
  const first = Math.max(0, Math.floor(list.scrollTop / entryHeight) - 10);
  const inView = state.shown.slice(first, first + Math.ceil(list.clientHeight / entryHeight) + 20);
  show(byId("entries"), inView.map((change, offset) => entry(change, first + offset)));
  list.setAttribute("aria-activedescendant", "entry-" + state.shown.indexOf(state.selected));
}

function entry(change, index) {
  const plan = plans[change.plan];
  const { title, symbol } = data.kinds[change.kind];
  const severity = plan.findingsAt.get(change.address)?.[0].severity;
  const name = change.address.replace(/^(module[.][^.[]+([[]("([^"\\\\]|\\\\.)*"|[0-9]+)])?[.])+/, "");
  const module = change.address.slice(0, -name.length - 1);
  const attributes = {
    id: "entry-" + index,
    class: "entry " + change.kind,
    role: "option",
    title: change.address,
    "aria-selected": change === state.selected,
    "aria-posinset": index + 1,
    "aria-setsize": state.shown.length,
    click: () => select(change),
  };
  const node = html("div", attributes,
    html("span", { class: "symbol", role: "img", "aria-label": title }, symbol),
    html("code", {}, name),
    html("small", {},
      severity && html("b", { class: severity }, severity + " · "),
      [hasManyPlans && plan.name, module, change.hint].filter(Boolean).join(" · ") || title.toLowerCase()));
  node.style.top = index * entryHeight + "px";
  return node;
}
`;
