/** Shows the selected change: its findings, its values before and after, and its causes. */
export const detailScript = `
function showDetail() {
  const change = state.selected;
  if (change === undefined) {
    const text = data.changes.length === 0 ? "There are no changes to review." : "No change matches the filters.";
    return show(byId("detail"), html("p", { class: "empty" }, text));
  }
  const plan = plans[change.plan];
  const facts = [hasManyPlans && plan.name, ...change.remarks].filter(Boolean);
  show(byId("detail"),
    html("h2", {}, html("span", { class: "badge " + change.kind }, data.kinds[change.kind].title), html("code", {}, change.address)),
    facts.length > 0 && html("p", { class: "muted" }, facts.join(" · ")),
    (plan.findingsAt.get(change.address) ?? []).map((finding) => findingView(finding)),
    valuesSection(change),
    causesSection(plan, data.causes[change.causes]),
    graphSection(change));
}

const isUnknown = (row) => row.after === "(known after apply)";

// What a reviewer needs least: values that stay, and values that only the provider will know.
function isMinor(row, change) {
  if (row.forces || change.kind === "import" || matchesSearch(row)) return false;
  if (row.action === "no-op") return row.path !== "id" && row.path !== "name";
  const hasCause = () => data.causes[change.causes].some(({ text }) => text.startsWith(row.path + " "));
  return isUnknown(row) && ["create", "replace", "read"].includes(change.kind) && !hasCause();
}

function valuesSection(change) {
  const all = change.rows.map((index) => data.rows[index]).sort((a, b) => b.forces - a.forces);
  if (all.length === 0) return false;
  const minor = new Set(all.filter((row) => isMinor(row, change)));
  const sides = [
    all.some((row) => row.action !== "create") && "before",
    all.some((row) => row.action !== "delete") && "after",
  ].filter(Boolean);
  const rows = state.showsAllRows ? all : all.filter((row) => !minor.has(row));
  const unknown = [...minor].filter(isUnknown).length;
  const hidden = [
    minor.size > unknown && formatCount(minor.size - unknown) + " unchanged",
    unknown > 0 && formatCount(unknown) + " known after apply",
  ].filter(Boolean).join(" and ");
  const toggle = { id: "all-rows", "aria-expanded": state.showsAllRows, click: toggleAllRows };
  return html("section", { class: "values" },
    html("table", {},
      html("thead", {}, html("tr", {}, ["attribute", ...sides].map((title) => html("th", { scope: "col" }, title)))),
      html("tbody", {}, rows.map((row) => rowView(row, sides)))),
    minor.size > 0 && html("button", toggle, (state.showsAllRows ? "Hide " : "Show ") + hidden));
}

function toggleAllRows() {
  const hadFocus = document.activeElement.id === "all-rows";
  state.showsAllRows = !state.showsAllRows;
  showDetail();
  if (hadFocus) byId("all-rows").focus();
}

function rowView(row, sides) {
  const line = ([action, text]) => html("div", { class: "line " + action }, text);
  const path = row.path.split(/(?=[.[])/).map((step) => [html("wbr", {}), step]);
  return html("tr", { class: row.action === "no-op" ? "same" : "changed" },
    html("th", { scope: "row" }, path, row.forces && html("span", { class: "forces" }, "forces replacement")),
    row.lines
      ? html("td", { class: "lines", colspan: sides.length }, row.lines.map(line))
      : sides.map((side) => cell(row, side)));
}

function cell(row, side) {
  const text = row[side];
  if (text === undefined) return html("td", { class: "placeholder" }, "null");
  if (text.startsWith("(")) return html("td", { class: side + " placeholder" }, text);
  const other = row[side === "before" ? "after" : "before"];
  return html("td", { class: side }, row.action === "update" && other ? markDifference(text, other) : text);
}

// Marks the words between the common start and the common end of two values.
function markDifference(text, other) {
  const [own, theirs] = [text, other].map((value) => value.match(/[A-Za-z0-9]+|./gsu));
  const shorter = Math.min(own.length, theirs.length);
  let [start, end] = [0, 0];
  while (start < shorter && own[start] === theirs[start]) start++;
  while (end < shorter - start && own.at(-1 - end) === theirs.at(-1 - end)) end++;
  if (start + end <= 2) return text;
  const part = (from, to) => own.slice(from, to).join("");
  return [part(0, start), html("mark", {}, part(start, own.length - end)), part(own.length - end)];
}

function causesSection(plan, causes) {
  const causeView = ({ text, steps, isDecisive }, index) =>
    steps === undefined
      ? html("p", { class: isDecisive ? "decisive" : "" }, text)
      : html("details", isDecisive || index === 0 ? { open: "" } : {},
          html("summary", { class: isDecisive ? "decisive" : "" }, text),
          stepList(plan, steps));
  return causes.length > 0 && html("section", { class: "causes" }, html("h3", {}, "Why"), causes.map(causeView));
}

function stepList(plan, steps) {
  return html("ul", {}, steps.map((step) => stepView(plan, step)));
}

// A value and the line that defines it share a row.
function stepView(plan, step) {
  const { text, address, steps = [] } = step;
  const source = [step, steps[0]].find((each) => each?.location);
  const below = steps.filter((each) => each !== source);
  const name = address ? [addressLink(plan, address), text.slice(address.length)] : text;
  return html("li", {},
    html("div", { class: "step" },
      source !== step && html("span", {}, name),
      source?.text && html("code", { class: "source" }, source.text),
      source && html("code", { class: "location" }, source.location)),
    below.length > 0 && stepList(plan, below));
}
`;
