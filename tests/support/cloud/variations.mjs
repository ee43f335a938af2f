// Gives a history of `history.mjs` what real providers have and an engine cannot see in a schema.
import { createRandom } from "../random.mjs";
import { homeScope } from "./cloud.mjs";
import { addCrowds } from "./crowds.mjs";
import { isContainer, literal } from "./graph.mjs";
import { spellings } from "./spellings.mjs";

/** Tests name seeds up to this one for what happens in them, so those stay as they are. */
const lastPlainSeed = 10_000;
const lastSeedWithoutCrowds = 100_000;

/** The result also has the names of its `variations`. `spelling` overrides the seed's choice. */
export function varyHistory(plain, spelling) {
  const history = structuredClone(plain);
  const graphs = history.commits.map(({ graph }) => graph);
  const random = createRandom(~history.seed);
  const isVaried = history.seed > lastPlainSeed;
  const chosen = isVaried ? random.pick(Object.keys(spellings)) : "name";
  for (const graph of graphs) graph.spelling = spelling ?? chosen;
  const names = Object.keys(variations).filter(() => isVaried && random.chance(0.35));
  for (const name of names) variations[name](graphs, random);
  const hasCrowds = history.seed > lastSeedWithoutCrowds;
  if (hasCrowds) addCrowds(history.commits, random);
  return { ...history, variations: [spelling ?? chosen, ...names, ...(hasCrowds ? ["crowds"] : [])] };
}

const variations = { priorities: addPriorities, sizes: addSizes, scopes: addScopes };

/** Whether an argument that forces a replacement can be unknown. Only then can an update stand in for a replacement. */
const mayBeKept = ({ values }) =>
  ["name", "zone", "region", "site", "parent"].some((name) => values[name] && values[name].kind !== "literal");

/** Objects get a unique number. For one commit, two blocks or the instances of one exchange theirs. */
function addPriorities(graphs, random) {
  const all = graphs.flatMap(({ nodes }) => nodes);
  const ids = [...new Set(all.map(({ id }) => id))];
  // Two objects cannot have one priority, so none gets one that may be created before it is destroyed.
  const hasSuffix = ({ values }) => all.some(({ id, kind }) => id === values.name.node && kind === "suffix");
  const canHaveOne = (node) => isContainer(node) && !node.keysFrom && node.values.name && !hasSuffix(node);
  for (const [index, graph] of graphs.entries()) {
    const nodes = graph.nodes.filter(canHaveOne);
    for (const node of nodes)
      node.priorities = (node.list ?? [""]).map((_, item) => 100 * (ids.indexOf(node.id) + 1) + item);
    const [one, ...others] = random.shuffled(nodes.filter(mayBeKept));
    if (index === 0 || one === undefined || random.chance(0.5)) continue;
    const other = others.find(({ kind }) => kind === one.kind);
    if (other) [one.priorities[0], other.priorities[0]] = [other.priorities[0], one.priorities[0]];
    else one.priorities.reverse();
  }
}

/** Objects get a size, which an update does not change. For one commit, one block asks for another. */
function addSizes(graphs, random) {
  for (const [index, graph] of graphs.entries()) {
    const nodes = graph.nodes.filter(isContainer);
    for (const node of nodes) node.values.size = literal("small");
    const grown = random.pick(nodes.filter(mayBeKept));
    if (index > 0 && grown && random.chance(0.5)) grown.values.size = literal("large");
  }
}

/** For one commit, a block has a namesake in a scope of its own. Nothing refers to that. */
function addScopes(graphs, random) {
  const { kind, stem, list } = random.pick(graphs[0].nodes.filter(isContainer));
  for (const [index, graph] of graphs.entries()) {
    for (const node of graph.nodes.filter(isContainer)) node.values.scope = literal(homeScope);
    const id = `namesake${index + 1}`;
    const values = { name: literal("plain"), scope: literal(`abroad${index + 1}`) };
    if (random.chance(0.6)) graph.nodes.push({ id, label: id, module: "", kind, stem, list, values });
  }
}
