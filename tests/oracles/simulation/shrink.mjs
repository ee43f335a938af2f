// Makes a failing history small enough to read.
import { literal, removeNode } from "../../support/cloud/graph.mjs";

/** Simplify `history` step by step, as long as the asynchronous `stillFails` holds. */
export async function shrink(history, stillFails) {
  let smallest = history;
  for (let last; last !== smallest;) {
    last = smallest;
    for (const simplify of simplifications(last)) {
      const candidate = structuredClone(smallest);
      simplify(candidate.commits);
      const isNew = JSON.stringify(candidate) !== JSON.stringify(smallest);
      if (isNew && candidate.commits.length > 0 && (await stillFails(candidate))) smallest = candidate;
    }
  }
  return smallest;
}

const plainCommit = {
  trouble: undefined,
  isSaved: false,
  deleted: [],
  edited: [],
  replace: [],
  taint: [],
  settings: {},
  edition: "1",
};
const features = [
  "priorities",
  "list",
  "keysFrom",
  "trigger",
  "dependsOn",
  "ignored",
  "isInner",
  "createsFirst",
  "hasSecret",
  "hasProvisioner",
];

/** Each changes a list of commits. The largest steps come first. */
function* simplifications({ commits }) {
  const inEach = (change) => (all) => all.forEach(change);
  const inNode = (id, change) => inEach(({ graph }) => graph.nodes.filter((node) => node.id === id).forEach(change));
  const nodes = new Map(commits.flatMap(({ graph }) => graph.nodes.map((node) => [node.id, node])).reverse());
  for (let index = commits.length - 2; index >= 0; index--) yield (all) => all.splice(index, 1);
  yield inEach(({ graph }) => delete graph.crowds);
  for (const id of nodes.keys()) yield inEach(({ graph }) => removeNode(graph, id));
  for (const [name, value] of Object.entries(plainCommit))
    yield inEach((commit) => Object.assign(commit, { [name]: value }));
  for (const [id, { values }] of nodes) {
    for (const name of features) yield inNode(id, (node) => node[name] && delete node[name]);
    for (const name of Object.keys(values))
      yield inNode(id, (node) =>
        name === "name" ? Object.assign(node.values, { name: literal("plain") }) : delete node.values[name],
      );
  }
}
