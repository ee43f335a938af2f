import { formatAbsResourceInstance, formatModuleInstance, parseProviderSource } from "@landform/addrs";
import { collectInstances, instanceKeyFor, type ModuleValues, type ResourceValue } from "@landform/analysis";
import { dynamicUnknown, objectValue, transformValue, type Value, withMark } from "@landform/cty";
import type { Action, ResourceInstanceChange } from "@landform/plan";
import { markSensitive } from "@landform/schema";
import { decodeObject, isObjectError } from "@landform/state";
import { schemaOf } from "../add-changes.js";
import { rootValues } from "../block-values.js";
import type { ModuleSubject, ProviderSubject, ResourceSubject, Subject } from "../hcl/index.js";
import type { PlanToCheck } from "../plan-to-check.js";
import { plannedReads } from "../planned-reads.js";
import type { PolicyInput } from "../policy-input.js";
import { moduleMeta, providerMeta, resourceSubject } from "./subjects.js";

/** Forgetting an object deletes nothing. */
const operations: Readonly<Record<Action, readonly ResourceSubject["operation"][]>> = {
  "no-op": ["no-op"],
  read: [],
  create: ["create"],
  update: ["update"],
  delete: ["delete"],
  forget: [],
  "delete-then-create": ["delete", "create"],
  "create-then-delete": ["delete", "create"],
  "create-then-forget": ["create"],
  "forget-then-create": ["create"],
};

/** Differs for the two halves of a replacement. */
export function keyOfSubject(subject: Subject): string {
  return subject.kind === "resource" && subject.operation === "delete" ? `delete ${subject.address}` : subject.address;
}

/** The objects, providers and modules of a plan as the policy language sees them. An apply replaces their values. */
export class PlanPicture {
  readonly #plan: PlanToCheck;
  readonly #input: PolicyInput;
  /** The objects that exist after the apply, by address. */
  readonly #objects = new Map<string, ResourceSubject>();
  readonly #deletions: ResourceSubject[] = [];
  /** They are judged in a later round, but joins must not take them for missing. */
  readonly #deferred: ResourceSubject[] = [];
  /** The results of data sources, and the last values of objects that are deleted. */
  readonly #others = new Map<string, Value>();

  constructor(subject: PlanToCheck, input: PolicyInput) {
    this.#plan = subject;
    this.#input = input;
    const { changes, deferred } = subject.plan;
    for (const each of [...changes, ...plannedReads(subject)]) this.#addChange(each);
    for (const { change: each } of deferred)
      if (each.address.resource.mode === "managed" && each.change.after.kind !== "null")
        this.#deferred.push(this.#subjectOf(each, "no-op"));
    this.#addUnplanned([...changes, ...deferred.map(({ change }) => change)]);
  }

  /** What `core::getresources` searches. */
  get resources(): readonly ResourceSubject[] {
    return [...this.#objects.values(), ...this.#deferred];
  }

  get changes(): readonly ResourceSubject[] {
    return [...this.#deletions, ...this.#objects.values().filter(({ operation }) => operation !== "no-op")];
  }

  object(address: string): ResourceSubject | undefined {
    return this.#objects.get(address);
  }

  /** The same operation, with the values that its object has here. */
  latest(subject: ResourceSubject): ResourceSubject {
    return { ...subject, attrs: this.#objects.get(keyOfSubject(subject))?.attrs ?? subject.attrs };
  }

  /** Replace the value of an object or a data source. */
  learn(address: string, value: Value): void {
    const object = this.#objects.get(address);
    const schema = this.#input.slots.get(address)?.options.schema;
    const attrs = schema ? markSensitive(value, schema) : value;
    if (object === undefined) this.#others.set(address, attrs);
    else this.#objects.set(address, { ...object, attrs });
  }

  /** `config` replaces the planned arguments of the provider at its address. */
  providers(config?: { readonly address: string; readonly value: Value }): readonly ProviderSubject[] {
    const { dialect, providerVersions } = this.#plan;
    return this.#input.whole.providers.flatMap(({ address, name, alias, provider: source }) => {
      const slot = this.#input.slots.get(address);
      const provider = parseProviderSource(source, dialect.registryHost);
      if (slot === undefined || !("namespace" in provider) || (config && config.address !== address)) return [];
      const { schema, isSecret } = slot.options;
      const value = config?.value ?? slot.planned;
      const attrs = transformValue(schema ? markSensitive(value, schema) : value, (path, part) => {
        const step = path.at(-1);
        return step?.kind === "attribute" && isSecret?.(step.name) ? withMark(part, "sensitive") : part;
      });
      const meta = providerMeta(provider, { name, alias, version: providerVersions?.get(source) });
      return { kind: "provider", address, type: provider.type, attrs, meta };
    });
  }

  /** Each instance of each module call. Its variables are evaluated when a policy reads them. */
  modules(values = rootValues(this.#plan, this.#resourceValue)): readonly ModuleSubject[] {
    return [...values.node.children.values()].flatMap((node) =>
      values
        .childrenAt(node)
        .flatMap(({ values: child }) => [moduleSubject(child), ...this.modules(child)]),
    );
  }

  readonly #resourceValue: ResourceValue = (values, block) =>
    collectInstances(block, values.instancesOf(block), ({ key }) => {
      const instance = { module: values.address, resource: block.address, key: instanceKeyFor(block, key) };
      const address = formatAbsResourceInstance(instance);
      return this.#objects.get(address)?.attrs ?? this.#others.get(address) ?? dynamicUnknown;
    });

  #addChange(each: ResourceInstanceChange): void {
    const address = formatAbsResourceInstance(each.address);
    const { action } = each.change;
    if (each.address.resource.mode !== "managed") {
      if (action !== "delete") this.learn(address, each.change.after);
      return;
    }
    for (const operation of operations[action]) {
      const subject = this.#subjectOf(each, operation);
      if (operation === "delete") this.#deletions.push(subject);
      else if (each.deposedKey === undefined && each.change.after.kind !== "null") this.#objects.set(address, subject);
      if (subject.priorAttrs) this.#others.set(address, subject.priorAttrs);
    }
  }

  #subjectOf(each: ResourceInstanceChange, operation: ResourceSubject["operation"]): ResourceSubject {
    return resourceSubject({
      address: each.address,
      provider: each.provider.provider,
      schema: schemaOf(this.#plan, each),
      operation,
      attrs: operation === "delete" ? undefined : each.change.after,
      priorAttrs: operation === "create" ? undefined : each.change.before,
    });
  }

  /** A plan with `-target` or `-exclude` leaves out objects that joins must still find. */
  #addUnplanned(changes: readonly ResourceInstanceChange[]): void {
    const { plan, schemasOf } = this.#plan;
    const planned = new Set(
      changes.flatMap(({ address, deposedKey }) => (deposedKey ? [] : formatAbsResourceInstance(address))),
    );
    for (const { module, resource, provider: config, instances } of plan.priorState.resources.values()) {
      const { provider } = config;
      const schema = resource.mode === "managed" ? schemasOf(provider)?.resourceTypes.get(resource.type) : undefined;
      for (const [key, { current }] of instances) {
        const address = { module, resource, key };
        if (schema === undefined || current === undefined || planned.has(formatAbsResourceInstance(address))) continue;
        const decoded = decodeObject(current, { schema });
        const attrs = isObjectError(decoded) ? dynamicUnknown : decoded.value;
        const values = { attrs, priorAttrs: attrs };
        const subject = resourceSubject({ address, provider, schema: schema.block, operation: "no-op", ...values });
        this.#objects.set(subject.address, subject);
      }
    }
  }
}

function moduleSubject(values: ModuleValues): ModuleSubject {
  const { call, version, module } = values.node;
  return {
    kind: "module",
    address: formatModuleInstance(values.address),
    source: call?.source ?? "",
    meta: moduleMeta(version),
    get attrs() {
      return objectValue(new Map(Array.from(module.variables.keys(), (name) => [name, values.variable(name)])));
    },
  };
}
