/** Builds the header and the filters, and connects the keyboard and links. */
export const startScript = `
function kindChip([kind, changes]) {
  const click = () => {
    if (!state.kinds.delete(kind)) state.kinds.add(kind);
    applyFilters();
  };
  return html("button", { class: kind, value: kind, click }, html("b", {}, formatCount(changes.length)), data.kinds[kind].title);
}

function fillSelect(id, all, options) {
  show(byId(id), [["", all], ...options].map(([value, label]) => html("option", { value }, label)));
}

const distinct = (values) => [...new Set(values)].sort();

function notices() {
  const note = (text) => html("p", { class: "note" }, text);
  const planLine = (plan) => html("p", {}, html("code", {}, plan.name), " " + plan.totals + " ", html("i", {}, plan.notes.join(" ")));
  const findings = plans.flatMap((plan) => plan.findings.map((finding) => ({ plan, finding })));
  const counts = [...groupBy(findings, ({ finding }) => finding.severity)].map(([name, all]) => counted(all.length, name));
  const findingLine = ({ plan, finding }) =>
    findingView(finding, [hasManyPlans && html("code", {}, plan.name), finding.address && addressLink(plan, finding.address)]);
  const panel = (title, lines) => html("details", { open: "" }, html("summary", {}, title), lines);
  return [
    findings.length > 0 && panel(counts.join(", "), findings.map(findingLine)),
    hasManyPlans ? panel("Plans", plans.map(planLine)) : plans[0]?.notes.map(note),
  ];
}

function followLink() {
  const change = data.changes.find((each) => hashOf(each) === location.hash);
  if (change === undefined || state.shown.includes(change)) applyFilters(change);
  else clearFilters(change);
}

function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.localName === "select") return;
  const page = Math.floor(list.clientHeight / entryHeight);
  const arrows = { ArrowDown: () => moveBy(1), ArrowUp: () => moveBy(-1) };
  const inSearch = { ...arrows, Enter: () => list.focus() };
  const inList = {
    ...arrows,
    PageDown: () => moveBy(page),
    PageUp: () => moveBy(-page),
    Home: () => moveBy(-Infinity),
    End: () => moveBy(Infinity),
    Enter: () => byId("detail").focus(),
  };
  const letters = { j: arrows.ArrowDown, k: arrows.ArrowUp, u: toggleAllRows, "/": () => byId("search").focus() };
  const keys = event.target.id === "search" ? inSearch : { ...letters, ...(event.target === list && inList) };
  const leave = () => {
    if (!byId("detail").contains(event.target)) clearFilters();
    list.focus();
  };
  const action = event.key === "Escape" ? leave : keys[event.key];
  if (action === undefined) return;
  event.preventDefault();
  action();
}

show(byId("kinds"), [...groupBy(data.changes, (change) => change.kind)].map(kindChip));
show(byId("notices"), notices());
fillSelect("plan", "All plans", plans.map((plan, index) => [index, plan.name]));
fillSelect("module", "All modules", distinct(data.changes.map((change) => change.module)).map((name) => [name || "root", name || "Root module"]));
fillSelect("type", "All types", distinct(data.changes.map((change) => change.type)).map((name) => [name, name]));
byId("plan").hidden = !hasManyPlans;
byId("fallback").remove();
byId("app").hidden = false;
byId("filters").addEventListener("input", () => applyFilters());
list.addEventListener("scroll", showEntries);
addEventListener("resize", showEntries);
addEventListener("hashchange", followLink);
addEventListener("keydown", onKey);
followLink();
list.focus();
`;
