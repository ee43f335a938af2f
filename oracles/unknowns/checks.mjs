// Compares what happened in the cloud with the plan, as `show -json` prints it. Each check returns its faults as sentences.
import { addressOf } from "../../tests/kit/cloud/graph.mjs";
import { argumentNames } from "../../tests/kit/cloud/provider.mjs";

export const isWrite = ({ operation }) => ["create", "update", "delete"].includes(operation);
export const isReplacement = ({ change }) => change.actions.includes("create") && change.actions.includes("delete");
export const changesOf = (plan) => (plan.resource_changes ?? []).filter(({ mode }) => mode === "managed");
export const nodeAt = (graph, address) =>
  graph.nodes.find((node) => addressOf(node) === address.replace(/\[\d+\]$/, ""));

/** These hold for an apply that fails or is killed too. */
export function checkCalls(plan, calls) {
  const writes = calls.filter(isWrite);
  const faults = [];
  const callsByChange = new Map(changesOf(plan).map((planned) => [planned, []]));
  for (const call of writes) {
    const isFor = ({ address, deposed, change }) =>
      call.operation === "create" ? address === call.owner && deposed === undefined : change.before?.id === call.id;
    const planned = [...callsByChange.keys()].find(isFor);
    if (planned === undefined) faults.push(`${call.owner} is not in the plan, but got a call to ${call.operation}`);
    else callsByChange.get(planned).push(call);
  }
  for (const [planned, made] of callsByChange) {
    const { actions } = planned.change;
    const operations = made.map(({ operation }) => operation);
    const isAsShown = operations.every((operation, index) => operation === actions[index]);
    if (!isAsShown && !(isReplacement(planned) && operations.join() === "update"))
      faults.push(`${planned.address} was planned as ${actions.join("+")}, but got ${operations.join("+")}`);
    for (const { operation, object } of made)
      if (operation === "create" && object) faults.push(...checkArguments(planned, object));
  }
  return faults;
}

/** The planned replacements whose old objects are still there. */
export function keptObjects(plan, cloud) {
  return changesOf(plan).filter((planned) => isReplacement(planned) && planned.change.before.id in cloud.data.objects);
}

/** These hold once an apply has finished. `requested` has the addresses of `-replace`. */
export function checkResult({ plan, state, cloud, graph, requested }) {
  const faults = [];
  const kept = keptObjects(plan, cloud);
  for (const { address, action_reason: reason } of kept) {
    const isForced = ["replace_because_tainted", "replace_by_triggers"].includes(reason) || requested.includes(address);
    if (isForced) faults.push(`${address} was kept despite ${reason}`);
    if (nodeAt(graph, address).hasProvisioner) faults.push(`${address} was kept despite its provisioner`);
  }

  const stored = state.resources.filter(({ mode }) => mode === "managed").flatMap(({ instances }) => instances);
  const storedIds = stored.map(({ attributes }) => attributes.id);
  const isForgotten = ({ owner }) => nodeAt({ nodes: graph.forgotten }, owner) !== undefined;
  for (const id of storedIds)
    if (!(id in cloud.data.objects)) faults.push(`${id} is in the state, but not in the cloud`);
  for (const object of cloud.objects) {
    if (isForgotten(object)) continue;
    if (!storedIds.includes(object.id)) faults.push(`${object.id} is in the cloud, but not in the state`);
    const planned = changesOf(plan).find(({ address, deposed }) => address === object.owner && deposed === undefined);
    // A new object would have got the configured value of an ignored argument, and a kept one has its own.
    const ignored = kept.includes(planned) ? nodeAt(graph, object.owner).ignored : undefined;
    if (planned?.change.after) faults.push(...checkArguments(planned, object, ignored));
  }

  for (const [name, { after, after_unknown: isUnknown }] of Object.entries(plan.output_changes ?? {})) {
    const value = state.outputs[name]?.value ?? null;
    if (!isUnknown && value !== after) faults.push(`the output ${name} was planned as ${after}, but is ${value}`);
  }
  return faults;
}

function checkArguments({ address, change: { after, after_unknown: unknown } }, object, ignored) {
  return argumentNames
    .filter((name) => name !== ignored && !unknown[name] && after[name] !== object[name])
    .map((name) => `${address}.${name} was planned as ${after[name]}, but is ${object[name]}`);
}
