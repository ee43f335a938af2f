import {
  configResourceOf,
  formatAbsResourceInstance,
  formatModuleInstance,
  formatProvider,
  formatResource,
  moduleOf,
  type Resource,
} from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import { isRecord } from "@landform/diagnostics";
import { builtinProvisionerSchema, provisioningRemovalOf, removedBlocks } from "@landform/engine";
import { hasEffect, isMove, type ResourceInstanceChange } from "@landform/plan";
import type { ProviderSchemas } from "@landform/provider-protocol";
import type { BlockSchema } from "@landform/schema";
import { actionList } from "./action-list.js";
import { type EarlyValues, nearestModule } from "./early-values.js";
import type { PlanToCheck } from "./plan-to-check.js";
import { plannedReads } from "./planned-reads.js";
import type { PolicyChange, PolicyProvisioner } from "./policy.js";
import { keyOf, type PolicyInput } from "./policy-input.js";
import type { PolicyObject, PolicyValue } from "./policy-value.js";
import { SchemaFamily } from "./schema-family.js";

/** Add the plan's `changes`, `resources` and `dataSources`, with their provisioners. */
export function addChanges(input: PolicyInput, subject: PlanToCheck, root: EarlyValues): void {
  const removed = removedBlocks(subject.root, subject.dialect);
  const families = resourceFamilies(subject);
  const reads = new Set(plannedReads(subject));
  for (const each of [...subject.plan.changes, ...reads]) {
    const { module, resource } = each.address;
    const isManaged = resource.mode === "managed";
    // Dropping a data source from the state deletes nothing.
    if (!isManaged && each.change.action === "delete") continue;
    const { values, isExact } = nearestModule(root, moduleOf(module));
    const { managedResources, dataResources } = values.node.module;
    const block = isExact ? (isManaged ? managedResources : dataResources).get(formatResource(resource)) : undefined;
    // The state may still have a data source that the configuration has lost.
    if (block === undefined && reads.has(each)) continue;
    const declaring = block ?? provisioningRemovalOf(removed, configResourceOf(each.address), subject.dialect);
    const provisioners = (declaring?.provisioners ?? []).map((config) => provisioner(input, each, config, values));
    const change = policyChange(input, each, { schema: schemaOf(subject, each), families, provisioners });
    input.types.add(resource.type);
    input.add(change.address, (block ?? values.node.call)?.range, ({ changes, resources, dataSources }) => {
      if (!isManaged) dataSources.push(change);
      if (hasEffect(each)) changes.push(change);
      if (isManaged && each.change.after.kind !== "null" && each.change.action !== "forget") resources.push(change);
    });
  }
}

export function schemaOf({ schemasOf }: PlanToCheck, { provider, address }: ResourceInstanceChange) {
  return blockIn(schemasOf(provider.provider), address.resource);
}

function blockIn(schemas: ProviderSchemas | undefined, { mode, type }: Pick<Resource, "mode" | "type">) {
  return (mode === "data" ? schemas?.dataSources : schemas?.resourceTypes)?.get(type)?.block;
}

interface Families {
  /** The types of the plan's objects. A data source also stands for the resource type of its name. */
  readonly planned: SchemaFamily;
  readonly possible: SchemaFamily;
}

function resourceFamilies(subject: PlanToCheck): Families {
  const planned = new SchemaFamily(() =>
    subject.plan.changes.flatMap((each) => [
      schemaOf(subject, each),
      blockIn(subject.schemasOf(each.provider.provider), { mode: "managed", type: each.address.resource.type }),
    ]),
  );
  const possible = new SchemaFamily(function* () {
    for (const { resourceTypes } of subject.providers)
      for (const type of resourceTypes.keys()) yield resourceTypes.get(type)?.block;
  });
  return { planned, possible };
}

interface ChangeParts {
  readonly schema: BlockSchema | undefined;
  readonly families: Families;
  readonly provisioners: readonly PolicyProvisioner[];
}

function policyChange(input: PolicyInput, instance: ResourceInstanceChange, parts: ChangeParts): PolicyChange {
  const { change, deposedKey } = instance;
  const { module, resource } = instance.address;
  const { schema, families } = parts;
  const address = formatAbsResourceInstance(instance.address);
  // A policy that has asked for the type has no reason to expect the attributes of types that are not in the plan.
  const isExpected = (path: readonly string[]): boolean =>
    families.planned.has(path) || (!input.reader().typed.has(item) && families.possible.has(path));
  const common = { address, schema, owner: resource.type, isExpected };
  const key = keyOf({ kind: "change", address: instance.address }) + (deposedKey ?? "");
  const before = input.slot({ ...common, key: `before ${key}`, planned: () => change.before });
  const after = input.slot({ ...common, key, planned: () => change.after });
  const item: PolicyChange = input.item("A change", {
    address,
    module: formatModuleInstance(module),
    mode: resource.mode === "data" ? "data" : "managed",
    type: resource.type,
    name: resource.name,
    provider: formatProvider(instance.provider.provider),
    actions: actionList(change.action, input.reader),
    reason: instance.reason,
    previousAddress: isMove(instance) ? formatAbsResourceInstance(instance.previousAddress) : undefined,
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
  return item;
}

const builtinProvisioners = new SchemaFamily(() => ["file", "local-exec", "remote-exec"].map(builtinProvisionerSchema));

function provisioner(
  input: PolicyInput,
  { address: instance, deposedKey = "" }: ResourceInstanceChange,
  config: ResourceConfig["provisioners"][number],
  values: EarlyValues,
): PolicyProvisioner {
  const { type, when, onFailure, body } = config;
  const address = formatAbsResourceInstance(instance);
  const schema = builtinProvisionerSchema(type);
  const slot = input.slot({
    key: keyOf({ kind: "provisioner", address: instance, provisioner: config }) + deposedKey,
    address,
    schema,
    owner: type,
    planned: () => values.body(body, schema, instance.key),
    lasting: () => values.lasting.body(body, schema, instance.key),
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
