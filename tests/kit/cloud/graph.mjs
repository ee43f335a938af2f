// Seeded graphs of `cloud_object` resources, and a change to each. `code.mjs` writes them as HCL.
//
// A graph is `{ nodes, modules, forgotten }`. A node is one resource block, and refers only to nodes before it. Its `values` are
//   { kind: "literal", text }
//   { kind: "attribute", node, attribute }   an attribute of another resource
//   { kind: "lookup", node, attribute }      the same through a data source beside that resource
//   { kind: "setting", key, node? }          a data source, with `depends_on` if it has a node

/** The modules have consecutive nodes, so that their `depends_on` makes no cycle. */
export function generateGraphs(random) {
  const before = { nodes: [], modules: {}, forgotten: [] };
  const size = 4 + random.below(6);
  while (before.nodes.length < size) {
    const isModule = before.nodes.length > 0 && random.chance(0.35);
    const module = isModule ? `m${before.nodes.length}` : "";
    if (isModule) before.modules[module] = { dependsOn: random.chance(0.8) ? random.pick(before.nodes).id : undefined };
    for (let left = isModule ? 1 + random.below(3) : 1; left > 0; left--)
      before.nodes.push(generateNode(random, `n${before.nodes.length}`, module, before.nodes));
  }
  const change = { after: structuredClone(before), settings: {}, edition: "1", replace: [], taint: [], kinds: [] };
  // Most needless replacements begin with a harmless update near the top.
  if (random.chance(0.85)) for (const node of before.nodes.slice(0, 1 + random.below(2))) relabel(change.after, node);
  const count = random.below(3) + (random.chance(0.7) ? 1 : 0);
  for (const kind of random.shuffled(Object.keys(changes)).slice(0, count).sort(removalLast)) {
    changes[kind](change, random.pick(change.after.nodes), random);
    change.kinds.push(kind);
  }
  for (const graph of [before, change.after]) completeLifecycles(graph, [before, change.after]);
  return { before, ...change };
}

/** The IDs of the nodes for which `node` waits, directly or not. */
export function dependenciesOf(graph, node) {
  const found = new Set();
  const visit = (current) => {
    const values = Object.values(current.values);
    const direct = [...values.map((value) => value.node), current.trigger?.node];
    const settings = values.filter(({ kind }) => kind === "setting").map((value) => value.node);
    const waitedFor = [current.dependsOn, graph.modules[current.module]?.dependsOn, ...settings];
    const waitedModules = waitedFor.map((id) => nodeOf(graph, id)?.module).filter((name) => name !== current.module);
    for (const other of graph.nodes) {
      const isInWaitedModule = other.module !== "" && waitedModules.includes(other.module);
      if (found.has(other.id) || !(isInWaitedModule || [...direct, ...waitedFor].includes(other.id))) continue;
      found.add(other.id);
      visit(other);
    }
  };
  visit(node);
  return found;
}

export function nodeOf(graph, id) {
  return graph.nodes.find((node) => node.id === id);
}

/** The address of the resource block. */
export function addressOf({ module, id }) {
  return `${module && `module.${module}.`}cloud_object.${id}`;
}

export function firstInstanceOf(node) {
  return `${addressOf(node)}${node.count ? "[0]" : ""}`;
}

const literal = (text) => ({ kind: "literal", text });

function generateNode(random, id, module, earlier) {
  const values = { name: literal("plain"), note: literal("first"), label: literal("first") };
  const node = { id, module, values, count: random.chance(0.2) ? 2 : undefined };
  node.createsFirst = random.chance(0.08);
  node.hasProvisioner = random.chance(0.05);
  if (earlier.length === 0) return node;
  for (const [name, share] of Object.entries({ zone: 0.7, name: 0.2, note: 0.3, label: 0.1 }))
    if (random.chance(share)) values[name] = generateValue(random, node, earlier);
  if (random.chance(0.3)) Object.assign(values, generateParent(random, node, random.pick(earlier)));
  if (random.chance(0.25)) values.attached_to = referTo(random, random.pick(earlier), "id");
  if (random.chance(0.08)) values.uses = referTo(random, random.pick(earlier), "id");
  if (random.chance(0.15)) node.ignored = random.pick(["zone", "note", "label"]);
  if (random.chance(0.1)) node.dependsOn = visibleNode(random, node, earlier)?.id;
  const neighbours = earlier.filter((other) => other.module === module);
  if (neighbours.length > 0 && random.chance(0.1))
    node.trigger = { node: random.pick(neighbours).id, attribute: random.pick([undefined, "note", "id"]) };
  return node;
}

function generateValue(random, node, earlier) {
  if (random.chance(0.4)) {
    const waitsFor = random.chance(node.module ? 0.2 : 0.9) ? visibleNode(random, node, earlier) : undefined;
    return { kind: "setting", key: random.pick(["a", "b", "c"]), node: waitsFor?.id };
  }
  const attributes = ["address", "address", "digest", "digest", "revision", "id", "link", "edition", "note", "name"];
  return referTo(random, random.pick(earlier), random.pick(attributes));
}

function referTo(random, target, attribute) {
  const canLookUp = attribute !== "note" && attribute !== "name";
  return { kind: canLookUp && random.chance(0.35) ? "lookup" : "attribute", node: target.id, attribute };
}

/**
 * A name stays known while its object is replaced, so Terraform would lose a child that has nothing else from its parent.
 * Such a child also gets a setting that waits for the parent.
 */
function generateParent(random, node, parent) {
  if (parent.module !== node.module || random.chance(0.5)) return { parent: referTo(random, parent, "link") };
  return { parent: referTo(random, parent, "name"), region: { kind: "setting", key: "region", node: parent.id } };
}

/** A node that `depends_on` can name: itself, or from the root its module. */
function visibleNode(random, node, earlier) {
  return random.pick(earlier.filter((other) => node.module === "" || other.module === node.module));
}

function relabel(graph, { id }) {
  nodeOf(graph, id).values.label = literal("second");
}

const nodesBefore = ({ nodes }, node) => nodes.slice(0, nodes.indexOf(node));
const removalLast = (one, other) => Number(one === "removal") - Number(other === "removal");

const changes = {
  label: ({ after }, node) => relabel(after, node),
  note: (_, node) => Object.assign(node.values, { note: literal("second") }),
  name: (_, node) => Object.assign(node.values, { name: literal("renamed") }),
  zone: (_, node) => Object.assign(node.values, { zone: literal("south") }),
  setting: ({ settings }, _, random) => Object.assign(settings, { [random.pick(["a", "b", "c"])]: "unusual" }),
  edition: (change) => Object.assign(change, { edition: "2" }),
  "-replace": ({ replace }, node) => replace.push(node),
  taint: ({ taint }, node) => taint.push(node),
  count({ after }, _, random) {
    for (const node of after.nodes) node.count &&= random.pick([1, 3]);
  },
  addition({ after }, _, random) {
    const added = generateNode(random, "added", "", []);
    const next = random.pick(after.nodes.filter((node) => node.module === ""));
    after.nodes.splice(after.nodes.indexOf(next), 0, added);
    next.values.region ??= { kind: "setting", key: "region", node: added.id };
  },
  reference({ after }, node, random) {
    const earlier = nodesBefore(after, node);
    if (earlier.length > 0) node.values.attached_to = referTo(random, random.pick(earlier), "id");
  },
  removal: remove,
};

/** Delete or forget a block. What referred to it refers to an earlier node, if there is one. */
function remove(change, removed, random) {
  const { after } = change;
  const earlier = nodesBefore(after, removed);
  after.nodes.splice(earlier.length, 1);
  for (const list of ["replace", "taint"]) change[list] = change[list].filter((node) => node !== removed);
  if (random.chance(0.25) && dependenciesOf(after, removed).size === 0) after.forgotten.push(removed);
  for (const holder of [...Object.values(after.modules), ...after.nodes])
    if (holder.dependsOn === removed.id) holder.dependsOn = undefined;
  for (const node of after.nodes) {
    if (node.trigger?.node === removed.id) node.trigger = undefined;
    for (const [name, value] of Object.entries(node.values)) {
      if (value.node !== removed.id) continue;
      const attribute = { parent: "link", attached_to: "id", uses: "id" }[name] ?? "address";
      if (earlier.length > 0) node.values[name] = referTo(random, random.pick(earlier), attribute);
      else if (name === "name") node.values.name = literal("plain");
      else delete node.values[name];
    }
  }
}

/**
 * Do what a careful author does. An object that another one `uses` is created before it is destroyed. Such an object, and
 * all that inherit the setting from it, leave their names to the cloud, because two objects cannot have one name.
 */
function completeLifecycles(graph, versions) {
  const all = versions.flatMap((version) => version.nodes.map((node) => ({ version, node })));
  const used = new Set(all.map(({ node }) => node.values.uses?.node));
  const createFirst = all.filter(({ node }) => node.createsFirst || used.has(node.id));
  const unnamed = new Set(createFirst.flatMap(({ version, node }) => [node.id, ...dependenciesOf(version, node)]));
  for (const node of graph.nodes) {
    node.createsFirst ||= used.has(node.id);
    if (!unnamed.has(node.id) || node.values.name === undefined) continue;
    // The value moves to another argument that forces a replacement, so that no dependency is lost.
    node.values.site = node.values.name;
    delete node.values.name;
  }
}
