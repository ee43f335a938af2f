// How an operator follows the errors. The operator sees who is down, and uses no option that no error has offered.
import { errorPrefix } from "./cluster.mjs";
import { addressesOf, nodeAddressOf } from "./code.mjs";

/** An error of landform's own that gives the `-target` with which it ends. */
export function isHold({ code, output }) {
  return code !== 0 && !output.includes(errorPrefix) && targetsIn(output).length > 0;
}

/** The error of a sibling that lists its peers, some of which do not exist yet. */
function lacksPeers({ output }) {
  return /^Error: Value of a later member is not available/m.test(output);
}

/** The addresses for which an apply was refused because a killed one may have created them. */
export function possibleOrphans({ output }) {
  const start = output.search(/^Error: Objects may already exist/m);
  if (start === -1) return [];
  const operands = Array.from(output.slice(start).matchAll(/^ +\S+ state recover -discard (.+)/gm), ([, each]) => each);
  return operands.flatMap((line) => line.split(" ")).map((word) => word.replaceAll("'", ""));
}

/** The applies that may follow the failed `result`, each with a `name` and its options. The gentlest comes first. */
export function repairsAfter(result, cluster, values) {
  const { shape, wanted, unhealthy } = cluster;
  const errors = result.output.slice(result.output.search(/^Error: /m));
  const replace = deadForGood(cluster, values);
  if (isHold(result)) return [{ name: "end of a hold", targets: targetsIn(errors) }];
  if (lacksPeers(result)) {
    const targets = wanted.filter((member) => !cluster.nodeOf(member)).map((member) => nodeAddressOf(shape, member));
    return [{ name: "missing peers first", targets }];
  }
  const size = Number(/rollout\s+=\s+(\d+)/.exec(errors)?.[1]);
  const targeted = errors.includes("-target") && unhealthy.length > 0 && repairOf(unhealthy[0], shape, replace);
  const allAtOnce = size > shape.size && { name: "repair without waves", isDetour: true, size, replace };
  const detours = unhealthy.length > wanted.length / 2 ? [allAtOnce, targeted] : [targeted, allAtOnce];
  return [{ name: "plain retry", replace }, ...detours.filter(Boolean)];
}

/** The addresses of the dead nodes that the code would not restart. As with Terraform, they need `-replace`. */
export function deadForGood(cluster, { image, setting, pins }) {
  const isCurrent = (member) => {
    const node = cluster.nodeOf(member);
    return node.image === (pins[member] ?? image) && node.setting === setting;
  };
  return cluster.dead.filter(isCurrent).map((member) => nodeAddressOf(cluster.shape, member));
}

function repairOf(member, shape, replace) {
  const own = replace.filter((address) => address === nodeAddressOf(shape, member));
  // A data source with one instance is the cluster's check, which would block the repair.
  const targets = addressesOf(shape, member).filter((address) => address !== "data.fleet_health.seed");
  return { name: "repair with -target", isDetour: true, member, targets, replace: own };
}

function targetsIn(text) {
  return Array.from(text.matchAll(/-target=(?:'([^']+)'|(\S*[\w\]]))/g), ([, quoted, bare]) => quoted ?? bare);
}
