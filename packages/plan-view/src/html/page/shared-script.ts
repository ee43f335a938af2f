/** The page's data (see `PageData`), its state, and the only way in which it creates elements: text is never parsed as HTML. */
export const sharedScript = `
const byId = (id) => document.getElementById(id);
const data = JSON.parse(byId("data").textContent);
const state = { kinds: new Set(), shown: data.changes, selected: undefined, showsAllRows: false };
const hasManyPlans = data.plans.length > 1;

const numberFormat = new Intl.NumberFormat("en-US");
const formatCount = (count) => numberFormat.format(count);
const counted = (count, noun) => formatCount(count) + " " + noun + (count === 1 ? "" : "s");

// An attribute that is a function is a listener. Children are nodes or text, in any nesting; false is left out.
function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") node.addEventListener(name, value);
    else node.setAttribute(name, value);
  }
  for (const child of children.flat(Infinity)) if (child) node.append(child);
  return node;
}
const html = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

function show(parent, ...children) {
  parent.replaceChildren();
  fill(parent, {}, children);
}

function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.has(key)) groups.get(key).push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

const plans = data.plans.map((plan, index) => {
  const planned = data.changes.filter((change) => change.plan === index && change.kind !== "drift");
  const edges = plan.dependencies.flatMap(([block, targets]) => targets.map((target) => ({ block, target })));
  return {
    ...plan,
    changesAt: groupBy(planned, (change) => change.address),
    changesOf: groupBy(planned, (change) => change.block),
    findingsAt: groupBy(plan.findings, (finding) => finding.address),
    edgesFrom: groupBy(edges, (edge) => edge.block),
    edgesTo: groupBy(edges, (edge) => edge.target),
  };
});

// A change's permanent link. Drift has the address of a planned change, so the kind is part of it.
const hashOf = (change) =>
  "#" + [plans[change.plan].name, change.kind, change.address].filter(Boolean).map(encodeURIComponent).join("/");

function addressLink(plan, address) {
  const change = (plan.changesAt.get(address) ?? plan.changesOf.get(address))?.[0];
  return change ? html("a", { class: "code", href: hashOf(change) }, address) : html("code", {}, address);
}

function findingView(finding, place) {
  return html("div", { class: "finding " + finding.severity },
    html("b", {}, finding.severity === "error" ? "Error" : "Warning"),
    html("strong", {}, finding.summary),
    place,
    finding.location && html("code", { class: "location" }, finding.location),
    finding.detail && html("p", {}, finding.detail));
}
`;
