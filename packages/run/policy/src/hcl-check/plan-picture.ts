import { formatAbsResourceInstance, parseProviderSource } from "@landform/addrs";
import { dynamicUnknown, transformValue, type Value, withMark } from "@landform/cty";
import type { Action, ResourceInstanceChange } from "@landform/plan";
import { markSensitive } from "@landform/schema";
import { decodeObject, isObjectError } from "@landform/state";
import { schemaOf } from "../add-changes.js";
import type { ModuleSubject, ProviderSubject, ResourceSubject, Subject } from "../hcl/index.js";
import type { PlanToCheck } from "../plan-to-check.js";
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
  /** The objects to judge, with their planned values. */
  readonly planned: ResourceSubject[] = [];
  readonly #plan: PlanToCheck;
  readonly #input: PolicyInput;
  /** The objects that exist after the apply, by address. */
  readonly #objects = new Map<string, ResourceSubject>();

  constructor(subject: PlanToCheck, input: PolicyInput) {
    this.#plan = subject;
    this.#input = input;
    const { changes, deferred } = subject.plan;
    for (const each of changes) if (each.address.resource.mode === "managed") this.#addChange(each);
    // Deferred objects are judged in a later round, but joins must not take them for missing.
    for (const [index, { change: each }] of deferred.entries())
      if (each.address.resource.mode === "managed" && each.change.after.kind !== "null")
        this.#objects.set(`deferred ${index}`, this.#subjectOf(each, "no-op"));
    this.#addUnplanned([...changes, ...deferred.map(({ change }) => change)]);
  }

  /** What `core::getresources` searches. No copy, since each change of an apply asks for it. */
  get resources(): Iterable<ResourceSubject> {
    return { [Symbol.iterator]: () => this.#objects.values() };
  }

  object(address: string): ResourceSubject | undefined {
    return this.#objects.get(address);
  }

  /** The same operation, with the values that its object has here. */
  latest(subject: Subject): Subject {
    if (subject.kind !== "resource") return subject;
    return { ...subject, attrs: this.#objects.get(keyOfSubject(subject))?.attrs ?? subject.attrs };
  }

  learn(address: string, value: Value): void {
    const object = this.#objects.get(address);
    const schema = this.#input.slots.get(address)?.options.schema;
    if (object) this.#objects.set(address, { ...object, attrs: schema ? markSensitive(value, schema) : value });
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

  get modules(): readonly ModuleSubject[] {
    return this.#input.whole.modules.map(({ address, source, version }) => {
      return { kind: "module", address, source, meta: moduleMeta(version) };
    });
  }

  #addChange(each: ResourceInstanceChange): void {
    for (const operation of operations[each.change.action]) {
      const subject = this.#subjectOf(each, operation);
      const remains = operation !== "delete" && each.deposedKey === undefined && each.change.after.kind !== "null";
      if (remains) this.#objects.set(subject.address, subject);
      // What stays as it is must not stop a destroy or a refresh.
      if (operation !== "no-op" || (remains && this.#plan.plan.mode === "normal")) this.planned.push(subject);
    }
  }

  #subjectOf(each: ResourceInstanceChange, operation: ResourceSubject["operation"]): ResourceSubject {
    return resourceSubject({
      address: each.address,
      provider: each.provider.provider,
      schema: schemaOf(this.#plan, each),
      operation,
      attrs: operation === "delete" ? undefined : each.change.after,
      priorAttrs: operation === "update" || operation === "delete" ? each.change.before : undefined,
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
        const values = { attrs, priorAttrs: undefined };
        const subject = resourceSubject({ address, provider, schema: schema.block, operation: "no-op", ...values });
        this.#objects.set(subject.address, subject);
      }
    }
  }
}
