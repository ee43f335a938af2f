import {
  configResourceOf,
  formatAbsResourceInstance,
  formatModuleInstance,
  formatProvider,
  formatResource,
} from "@landform/addrs";
import type { ModuleValues } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import { isRecord } from "@landform/diagnostics";
import { builtinProvisionerSchema, provisioningRemovalOf, removedBlocks } from "@landform/engine";
import { formatPreviousAddress, hasEffect, isMove, type ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import { actionList } from "./action-list.js";
import { blockValue } from "./block-values.js";
import type { PlanToCheck } from "./plan-to-check.js";
import { plannedReads } from "./planned-reads.js";
import type { PolicyChange, PolicyProvisioner, PolicyResource } from "./policy.js";
import { keyOf, type PolicyInput } from "./policy-input.js";
import type { PolicyObject, PolicyValue } from "./policy-value.js";
import { SchemaFamily } from "./schema-family.js";
import { blockAddress } from "./tools/find-address.js";

/** Add the plan's `changes`, `resources` and `dataSources`, with their provisioners. */
export function addChanges(input: PolicyInput, subject: PlanToCheck, root: ModuleValues): void {
  const removed = removedBlocks(subject.root, subject.dialect);
  const family = resourceFamily(subject);
  const reads = new Set(plannedReads(subject));
  for (const each of [...subject.plan.changes, ...reads]) {
    const { module, resource } = each.address;
    const isManaged = resource.mode === "managed";
    // Dropping a data source from the state deletes nothing.
    if (!isManaged && each.change.action === "delete") continue;
    const values = root.at(module);
    const isExact = values.address.length === module.length;
    const { managedResources, dataResources } = values.node.module;
    const block = isExact ? (isManaged ? managedResources : dataResources).get(formatResource(resource)) : undefined;
    // The state may still have a data source that the configuration has lost.
    if (block === undefined && reads.has(each)) continue;
    const declaring = block ?? provisioningRemovalOf(removed, configResourceOf(each.address), subject.dialect);
    const provisioners = (declaring?.provisioners ?? []).map((config) =>
      provisioner(input, each, config, values, block),
    );
    const change = policyChange(input, each, { schema: schemaOf(subject, each), family, provisioners });
    const range = (block ?? values.node.call)?.range;
    if (each.address.key !== undefined) input.blockRanges.set(blockAddress(change), range);
    input.add(change.address, range, ({ changes, resources, dataSources }) => {
      if (!isManaged) dataSources.push(change);
      if (hasEffect(each)) changes.push(change);
      if (isManaged && remains(change, each)) resources.push(change);
    });
  }
}

/** Whether the object exists after the apply, so that its item has an `after`. */
function remains(_item: PolicyChange, { change }: ResourceInstanceChange): _item is PolicyResource {
  return change.after.kind !== "null" && change.action !== "forget";
}

export function schemaOf(
  { schemasOf }: PlanToCheck,
  { provider, address: { resource } }: ResourceInstanceChange,
): BlockSchema | undefined {
  const schemas = schemasOf(provider.provider);
  return (resource.mode === "data" ? schemas?.dataSources : schemas?.resourceTypes)?.get(resource.type)?.block;
}

/** All resource types and data sources of the plan's providers, whether or not the plan has an object of that type. */
function resourceFamily({ providers }: PlanToCheck): SchemaFamily {
  return new SchemaFamily(function* () {
    for (const kind of ["resourceTypes", "dataSources"] as const)
      for (const { [kind]: schemas } of providers) for (const type of schemas.keys()) yield schemas.get(type)?.block;
  });
}

interface ChangeParts {
  readonly schema: BlockSchema | undefined;
  readonly family: SchemaFamily;
  readonly provisioners: readonly PolicyProvisioner[];
}

function policyChange(input: PolicyInput, instance: ResourceInstanceChange, parts: ChangeParts): PolicyChange {
  const { change, deposedKey } = instance;
  const { module, resource } = instance.address;
  const { schema, family } = parts;
  const address = formatAbsResourceInstance(instance.address);
  const isExpected = (path: readonly string[]): boolean => family.has(path);
  const common = { address, schema, owner: resource.type, isExpected };
  const key = keyOf({ kind: "change", address: instance.address }) + (deposedKey ?? "");
  const before = input.slot({ ...common, key: `before ${key}`, planned: () => change.before });
  const after = input.slot({ ...common, key, planned: () => change.after, mayChange: resource.mode === "data" });
  return input.item<PolicyChange>("A change", {
    address,
    module: formatModuleInstance(module),
    mode: resource.mode === "data" ? "data" : "managed",
    type: resource.type,
    name: resource.name,
    provider: formatProvider(instance.provider.provider),
    actions: actionList(change.action, input.reader.fail),
    reason: instance.reason,
    previousAddress: isMove(instance) ? formatPreviousAddress(instance) : undefined,
    deposedKey,
    isImport: change.importing !== undefined,
    provisioners: Object.freeze(parts.provisioners),
    get before() {
      return objectOrNull(before.read());
    },
    get after() {
      return objectOrNull(after.read());
    },
  });
}

const builtinProvisioners = new SchemaFamily(() => ["file", "local-exec", "remote-exec"].map(builtinProvisionerSchema));

function provisioner(
  input: PolicyInput,
  { address: instance, deposedKey = "" }: ResourceInstanceChange,
  config: ResourceConfig["provisioners"][number],
  values: ModuleValues,
  block: ResourceConfig | undefined,
): PolicyProvisioner {
  const { type, when, onFailure, body } = config;
  const address = formatAbsResourceInstance(instance);
  const schema = builtinProvisionerSchema(type);
  const slot = input.slot({
    key: keyOf({ kind: "provisioner", address: instance, provisioner: config }) + deposedKey,
    address,
    schema,
    owner: type,
    planned: () => blockValue(body, schema, values, values.namesAt(block, instance.key)),
    mayChange: true,
    isExpected: (path) => builtinProvisioners.has(path),
  });
  return input.item("A provisioner", {
    address,
    type,
    when,
    onFailure,
    get config() {
      return slot.read();
    },
  });
}

/** For a value that has the type of a block. */
export function objectOrNull(value: PolicyValue): PolicyObject | null {
  return isObject(value) ? value : null;
}

function isObject(value: PolicyValue): value is PolicyObject {
  return isRecord(value);
}
