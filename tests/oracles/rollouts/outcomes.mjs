// What every apply promises about the objects, however often it is repeated.
import { nameOf } from "./cluster.mjs";
import { nodeAddressOf } from "./code.mjs";

/** Judges the applies of one history by the cluster that they leave. */
export class Outcomes {
  #cluster;
  /** The members that an error has called unhealthy, and that have been so ever since. */
  #reported = [];
  #taintedIds = new Set();

  constructor(cluster) {
    this.#cluster = cluster;
  }

  noteTaint(member) {
    this.#taintedIds.add(this.#cluster.nodeOf(member).id);
  }

  /** Call before an apply of `values`. The result takes the result of that apply, and returns the broken promises. */
  watch(values, { targets, replace }) {
    const cluster = this.#cluster;
    const kept = this.#keptObjects(values, replace);
    const isSelected = (member) =>
      targets.length === 0 || targets.some((target) => nodeAddressOf(cluster.shape, member).startsWith(target));
    return (result) => {
      const unhealthy = [...cluster.sick, ...cluster.dead];
      this.#reported = [...this.#reported, ...reportedBy(result)].filter((member) => unhealthy.includes(member));
      const faults = [];
      if (kept.some(({ id }) => !(id in cluster.data.objects)))
        faults.push("an object is destroyed that Terraform keeps");
      if (result.code !== 0) return faults;
      if (this.#reported.some(isSelected))
        faults.push("the apply succeeds with a fault that an earlier one has reported");
      const hasCopy = (orphan) => cluster.objects.some((other) => other !== orphan && nameOf(other) === nameOf(orphan));
      if (cluster.orphans.some(hasCopy)) faults.push("the apply succeeds with a second copy of an object");
      return faults;
    };
  }

  /** The nodes and attachments that nothing forces Terraform to replace. */
  #keptObjects({ image, pins, disk }, replace) {
    const { shape, wanted, objects, orphans } = this.#cluster;
    const recorded = objects.filter((object) => !orphans.includes(object));
    const template = recorded.findLast(({ role }) => role === "template");
    const isTemplateKept = shape.upstream !== "replaced" || template?.fixed === image;
    const isKept = (node) =>
      node?.image === (pins[node?.member] ?? image) &&
      node.template === (template?.id ?? null) &&
      !this.#taintedIds.has(node.id) &&
      !replace.includes(nodeAddressOf(shape, node.member));
    const newestNodeOf = (member) => recorded.findLast((each) => each.kind === "node" && each.member === member);
    const nodes = isTemplateKept ? wanted.map(newestNodeOf).filter(isKept) : [];
    return [...nodes, ...recorded.filter((each) => each.disk === disk && nodes.some(({ id }) => id === each.node))];
  }
}

/** Nobody reads the errors of a killed apply. */
function reportedBy({ output, failedUpdates, isKilled }) {
  if (isKilled) return [];
  const byChecks = Array.from(output.matchAll(/Unhealthy: ([\w, ]+)\./g), ([, names]) => names.split(", "));
  const byProvider = output.includes("The node has not come back.") ? failedUpdates.map(({ subject }) => subject) : [];
  return [...byChecks.flat(), ...byProvider];
}
