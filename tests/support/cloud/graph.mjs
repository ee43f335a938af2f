// Seeded graphs of resources. `history.mjs` edits them, and `code.mjs` writes them as HCL.
//
// A graph is `{ nodes, modules, inner?, rotation }`. `inner` is a setting of the second provider, and `rotation` the version of the
// one ephemeral password. A node is one resource block, and refers only to nodes before it. Its `values` are
//   { kind: "literal", text }
//   { kind: "attribute", node, attribute }   an attribute of another resource
//   { kind: "lookup", node, attribute }      the same through a data source beside that resource
//   { kind: "setting", key, node? }          a data source, with `depends_on` if it has a node
// An object's name is made of the node's `stem`, its item of the `list` or its key, and `values.name`.
// `variations.mjs` adds the graph's `spelling` of names, and a node's `priorities`, one for each instance. `crowds.mjs` adds `crowds`.
import { kinds } from "./cloud.mjs";

export const literal = (text) => ({ kind: "literal", text });
export const nodeOf = (graph, id) => graph.nodes.find((node) => node.id === id);
export const typeOf = ({ isInner, kind }) => `${isInner ? "inner" : "cloud"}_${kind}`;
export const addressOf = (node) => `${node.module && `module.${node.module}.`}${typeOf(node)}.${node.label}`;
export const firstInstanceOf = (node) => `${addressOf(node)}${node.list ? "[0]" : ""}`;

/** Whether other objects can belong to the node's objects, use them or look them up. */
export const isContainer = ({ kind }) => kind in kinds && !kinds[kind].overwrites;

/** The modules have consecutive nodes, so that their `depends_on` makes no cycle. Only rounds can apply `hasUnknownKeys`. */
export function generateGraph(random, { hasUnknownKeys }) {
  // Each graph has much of a few features, because a fault needs several of one sort to meet.
  const share = (chance, amount) => (random.chance(chance) ? amount : 0);
  const shares = {
    suffix: share(0.3, 0.3),
    createsFirst: share(0.3, 0.2),
    secret: share(0.25, 0.5),
    trigger: share(0.4, 0.4),
    provisioner: share(0.15, 0.2),
    inner: share(0.3, 0.7),
    keys: hasUnknownKeys ? share(0.8, 0.35) : 0,
  };
  const graph = { nodes: [], modules: {}, rotation: 1, shares };
  const size = 4 + random.below(5);
  while (graph.nodes.length < size) {
    const isModule = graph.nodes.length > 0 && random.chance(0.25);
    const module = isModule ? `m${graph.nodes.length}` : "";
    if (isModule) graph.modules[module] = { dependsOn: random.chance(0.8) ? random.pick(graph.nodes).id : undefined };
    for (let left = isModule ? 1 + random.below(3) : 1; left > 0; left--)
      graph.nodes.push(generateNode(random, shares, `n${graph.nodes.length}`, module, graph.nodes));
  }
  if (shares.inner > 0) graph.inner = { setting: random.pick(["timeout", "timeout", "host"]), node: "n0" };
  return graph;
}

export function generateNode(random, shares, id, module, earlier) {
  const values = { name: literal("plain"), note: literal("first"), label: literal("first") };
  const node = { id, label: id, stem: id, module, values, kind: random.pick(["object", "database"]) };
  if (random.chance(0.35)) node.list = ["a", "b", "c"].slice(random.below(2));
  node.hasSecret = random.chance(shares.secret);
  if (earlier.length === 0) return node;
  if (random.chance(shares.suffix))
    return { id, label: id, module, kind: "suffix", values: { keepers: generateValue(random, node, earlier) } };

  if (random.chance(0.35)) node.kind = random.pick(["policy", "grant"]);
  node.isInner = random.chance(shares.inner);
  node.createsFirst = random.chance(shares.createsFirst);
  node.hasProvisioner = random.chance(shares.provisioner);
  for (const [name, share] of Object.entries({ zone: 0.4, name: 0.45, note: 0.2, label: 0.1 }))
    if (random.chance(share)) values[name] = generateValue(random, node, earlier);
  const suffix = random.pick(earlier.filter(({ kind }) => kind === "suffix"));
  if (suffix && random.chance(0.6)) {
    values.name = referTo(random, suffix, "id");
    node.createsFirst = random.chance(0.7);
  }
  const container = () => random.pick(earlier.filter(isContainer));
  if (node.kind === "grant" || random.chance(0.3)) Object.assign(values, generateParent(random, node, container()));
  if (random.chance(0.15)) values.attached_to = referTo(random, container(), "id");
  if (random.chance(shares.createsFirst)) values.uses = referTo(random, container(), "id");
  if (random.chance(0.1)) node.ignored = random.pick(["zone", "label"]);
  if (random.chance(0.2)) node.dependsOn = visibleNode(random, node, earlier)?.id;
  if (random.chance(shares.keys)) Object.assign(node, { list: undefined, keysFrom: container().id });
  const neighbour = random.pick(earlier.filter((other) => other.module === module && isContainer(other)));
  if (neighbour && !neighbour.keysFrom && random.chance(shares.trigger))
    node.trigger = { node: neighbour.id, attribute: random.pick([undefined, "note", "id"]) };
  return node;
}

export function generateValue(random, node, earlier) {
  if (random.chance(0.55)) {
    const waitsFor = random.chance(node.module ? 0.2 : 0.9) ? visibleNode(random, node, earlier) : undefined;
    return { kind: "setting", key: random.pick(["a", "b", "c"]), node: waitsFor?.id };
  }
  const attributes = ["address", "address", "digest", "digest", "id", "link", "note", "name"];
  return referTo(random, random.pick(earlier.filter(isContainer)), random.pick(attributes));
}

export function referTo(random, target, attribute) {
  const canLookUp = isContainer(target) && attribute !== "note" && attribute !== "name";
  return { kind: canLookUp && random.chance(0.3) ? "lookup" : "attribute", node: target.id, attribute };
}

/**
 * A name can stay known while its object is replaced, so Terraform would lose a child that has nothing else from its parent.
 * Most such children also get a setting that waits for the parent.
 */
function generateParent(random, node, parent) {
  if (parent.module !== node.module || random.chance(0.4)) return { parent: referTo(random, parent, "link") };
  const region = random.chance(0.7) && { region: { kind: "setting", key: "region", node: parent.id } };
  return { parent: referTo(random, parent, "name"), ...region };
}

/** A node that `depends_on` can name: itself, or from the root its module. */
function visibleNode(random, node, earlier) {
  return random.pick(earlier.filter((other) => node.module === "" || other.module === node.module));
}

/** The IDs of the nodes for which `node` waits, directly or not. */
export function dependenciesOf(graph, node) {
  const found = new Set();
  const visit = (current) => {
    const values = Object.values(current.values);
    const provider = current.isInner ? graph.inner?.node : undefined;
    const direct = [...values.map((value) => value.node), current.trigger?.node, current.keysFrom, provider];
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

/** Delete a block, and every reference to it. */
export function removeNode(graph, id) {
  graph.nodes = graph.nodes.filter((node) => node.id !== id);
  if (graph.inner?.node === id) delete graph.inner;
  for (const holder of [...Object.values(graph.modules), ...graph.nodes])
    if (holder.dependsOn === id) delete holder.dependsOn;
  for (const node of graph.nodes) {
    if (node.trigger?.node === id) delete node.trigger;
    if (node.keysFrom === id) delete node.keysFrom;
    for (const [name, value] of Object.entries(node.values)) {
      if (value.node !== id) continue;
      if (value.kind === "setting") delete value.node;
      else if (name === "name") node.values.name = literal("plain");
      else delete node.values[name];
    }
  }
}
