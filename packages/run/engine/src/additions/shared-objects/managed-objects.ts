import {
  type AbsProviderConfig,
  type AbsResourceInstance,
  formatAbsProviderInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  type InstanceKey,
} from "@landform/addrs";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import { moduleAt } from "@landform/config";
import { attributeStep } from "@landform/cty";
import { isForgettingReplace, isReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { InstanceState, StoredObject } from "@landform/state";
import { resourceConfig } from "../../evaluate/resource-config.js";
import { writtenAt } from "../../evaluate/written-argument.js";
import type { SchemaSource } from "../../providers/schemas.js";
import { dataOfValue, fieldsOfData, fieldsOfValue, parseObject } from "../common/fields.js";
import { type Evidence, type Proof, proofOf } from "./proof.js";
import { isMeantToBeShared, survivesDestruction } from "./type-facts.js";

export interface PlannedRoot {
  readonly config: ModuleNode;
  readonly plan: Plan;
  /** The name of the root module, if several are planned together. */
  readonly name?: string;
  /**
   * If the provider schemas are given, resource identities that name no account can be compared too, among objects of
   * the same provider configuration.
   */
  readonly schemas?: SchemaSource;
}

/** A resource instance address, together with the remote object that it manages or will create. */
export interface ManagedObject extends Proof {
  readonly root: PlannedRoot;
  readonly address: AbsResourceInstance;
  /** The address that the object has in the state, before any `moved` block takes effect. */
  readonly previousAddress: AbsResourceInstance;
  readonly block: ResourceConfig | undefined;
  /** The object's planned change. Absent if the plan leaves the object out, as with `-target`. */
  readonly planned?: ResourceInstanceChange;
  /** What the plan does with the object. An import counts as `changed`. */
  readonly fate: "destroyed" | "created" | "changed" | "kept";
}

/**
 * The objects among `candidates` that the plan destroys, creates or changes, and that have an ID or identity to
 * compare. A replacement yields both its old and its new object.
 */
export function* touchedObjects(
  root: PlannedRoot,
  candidates: ReadonlySet<ResourceInstanceChange>,
): Iterable<ManagedObject> {
  for (const planned of changesOf(root.plan)) {
    if (!candidates.has(planned) || isUntouched(planned)) continue;
    const { action } = planned.change;
    if (action === "create" || isReplace(action)) yield* managedObjectOfChange(root, planned, "created");
    if (action === "update" || action === "no-op") yield* managedObjectOfChange(root, planned, "changed");
    if (action === "delete" || (isReplace(action) && !isForgettingReplace(action)))
      yield* managedObjectOfChange(root, planned, "destroyed");
  }
}

export type StoredObjectTest = (type: string, object: StoredObject) => boolean;

/**
 * The declared objects that the plan does not change. These are the no-ops among `candidates`, and the objects that a
 * partial plan leaves out, if they pass the cheap test `isWanted`.
 */
export function* keptObjects(
  root: PlannedRoot,
  candidates: ReadonlySet<ResourceInstanceChange>,
  isWanted: StoredObjectTest,
): Iterable<ManagedObject> {
  const { plan } = root;
  const changes = changesOf(plan).filter((planned) => candidates.has(planned));
  for (const planned of changes) if (isUntouched(planned)) yield* managedObjectOfChange(root, planned, "kept");
  if (!isPartial(plan)) return;
  const covered = new Set(changes.map(({ address }) => formatAbsResourceInstance(address)));
  for (const { module, resource, provider, instances } of plan.priorState.resources.values()) {
    if (resource.mode !== "managed") continue;
    for (const [key, current] of wantedObjects(resource.type, instances, isWanted)) {
      const address = { module, resource, key };
      if (covered.has(formatAbsResourceInstance(address))) continue;
      const data = parseObject(current.attributesJson);
      const identity = fieldsOfData(parseObject(current.identityJson));
      const object = { attributes: fieldsOfData(data), data: () => data, identity };
      const managedObjects = managedObjectOf(root, { address, previousAddress: address, provider }, "kept", object);
      yield* managedObjects.filter(({ block }) => block !== undefined);
    }
  }
}

function wantedObjects(
  type: string,
  instances: ReadonlyMap<InstanceKey, InstanceState>,
  isWanted: StoredObjectTest,
): ReadonlyMap<InstanceKey, StoredObject> {
  const wanted = new Map<InstanceKey, StoredObject>();
  instances.forEach(({ current }, key) => {
    if (current !== undefined && isWanted(type, current)) wanted.set(key, current);
  });
  return wanted;
}

export function isUntouched({ change }: ResourceInstanceChange): boolean {
  return change.action === "no-op" && change.importing === undefined;
}

/** Whether the plan may leave out objects of the state, because of `-target`, `-exclude` or deferred changes. */
export function isPartial({ targets, excludes, deferred }: Plan): boolean {
  return targets.length + excludes.length + deferred.length > 0;
}

/**
 * The plan's changes of managed objects that are not deposed. Deferred deletions are included, because a later round is
 * certain to make them.
 */
export function changesOf({ changes, deferred }: Plan): readonly ResourceInstanceChange[] {
  const deletions = deferred.map(({ change }) => change).filter(({ change }) => change.action === "delete");
  return [...changes, ...deletions].filter(
    ({ address, deposedKey }) => address.resource.mode === "managed" && deposedKey === undefined,
  );
}

function managedObjectOfChange(
  root: PlannedRoot,
  planned: ResourceInstanceChange,
  fate: ManagedObject["fate"],
): readonly ManagedObject[] {
  const { before, beforeIdentity, after } = planned.change;
  const value = fate === "created" ? after : before;
  // For a new object, use only its attributes. Its planned identity has null in place of unknown parts, so it cannot be
  // compared.
  const attributes = fieldsOfValue(value);
  const identity = fieldsOfValue(fate === "created" ? undefined : beforeIdentity);
  if (fate === "destroyed" && survivesDestruction(planned.address.resource.type, attributes)) return [];
  const object = { attributes, data: () => dataOfValue(value), identity };
  return managedObjectOf(root, planned, fate, object).map((managed) => ({ ...managed, planned }));
}

const arnPath = [attributeStep("arn")];

function managedObjectOf(
  root: PlannedRoot,
  { address, previousAddress, provider }: Pick<ResourceInstanceChange, "address" | "previousAddress" | "provider">,
  fate: ManagedObject["fate"],
  { attributes, data, identity }: Pick<Evidence, "attributes" | "data" | "identity">,
): readonly ManagedObject[] {
  const { type } = address.resource;
  if (isMeantToBeShared(type)) return [];
  const node = moduleAt(
    root.config,
    address.module.map(({ name }) => name),
  );
  const block = node && resourceConfig(node.module, address.resource);
  const identitySchema = root.schemas?.get(provider.provider)?.identities.get(type);
  const configuration = configurationOf(root, provider, address, fate);
  const facts = root.plan.providerFacts;
  const proof = proofOf({
    type,
    providerType: provider.provider.type,
    configuration: identitySchema && configuration,
    endpoints: configuration && facts?.endpoints.get(configuration),
    required: facts?.requiredArguments.get(type),
    data,
    attributes,
    identity,
    identitySchema,
    setsArn: attributes.has("arn") && block !== undefined && writtenAt(block.body, arnPath) !== undefined,
  });
  return proof.keys.length === 0 ? [] : [{ ...proof, root, address, previousAddress, block, fate }];
}

/**
 * The address of the provider configuration that manages an object. Undefined for a new object whose provider has
 * `for_each`, because the plan does not say which instance of the provider creates it.
 */
function configurationOf(
  { config, plan }: PlannedRoot,
  provider: AbsProviderConfig,
  address: AbsResourceInstance,
  fate: ManagedObject["fate"],
): string | undefined {
  const blocks = moduleAt(config, provider.module)?.module.providerConfigs.values() ?? [];
  const isRepeated = [...blocks].some(({ alias, forEach }) => alias === provider.alias && forEach !== undefined);
  if (!isRepeated) return formatAbsProviderInstance({ config: provider, key: undefined });
  const key = plan.priorState.resources.get(formatAbsResource(address))?.instances.get(address.key)?.providerKey;
  return fate === "created" || key === undefined ? undefined : formatAbsProviderInstance({ config: provider, key });
}
