import {
  type AbsProviderConfig,
  formatAbsProviderConfig,
  formatAbsProviderInstance,
  formatProvider,
  type Resource,
} from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { ConfigVertex } from "../../graph/vertex.js";
import type { OperationContext } from "../../operation.js";
import { providerFacts, type WideReadFacts } from "../../providers/provider-facts.js";
import type { ConfiguredProvider } from "../../providers/provider-instances.js";
import type { CallGate } from "../../resource/call-gate.js";
import { type Account, guessAccount } from "./account.js";
import { keepsRetries, mayLowerRetries, serviceOf } from "./provider-rules.js";
import { ReadGate } from "./read-gate.js";

/** Applies the facts about providers to the one gate of a plan walk. */
export class WideReads {
  readonly #gate: ReadGate;
  readonly #setting: OperationContext["wideReads"];
  /** Of each configuration, if the plan reads early. Several instances count as the first. */
  readonly #accounts = new Map<string, Account>();
  /** For each configuration that may lower the retries, and is not configured yet: what ends its hold on the gate. */
  readonly #holds = new Map<string, () => void>();

  constructor(context: OperationContext) {
    this.#gate = new ReadGate(context);
    this.#setting = context.wideReads;
  }

  get isBraked(): boolean {
    return this.#gate.isBraked;
  }

  /** Keep to the usual limit until the retries of all these configurations are known. */
  expect(vertices: readonly ConfigVertex[]): void {
    for (const vertex of vertices) {
      if (vertex.kind !== "provider" || vertex.config === undefined) continue;
      const facts = this.#factsOf(vertex.address);
      if (facts !== undefined && mayLowerRetries(facts, vertex.config))
        this.#holds.getOrInsertComputed(formatAbsProviderConfig(vertex.address), () => this.#gate.hold());
    }
  }

  /** `settings` are those of `ProviderInstances`. */
  recordConfigured({ address, instances }: ConfiguredProvider, settings: ReadonlyMap<string, Value>): void {
    const facts = this.#factsOf(address);
    if (facts === undefined) return;
    const name = formatAbsProviderConfig(address);
    for (const key of instances?.keys() ?? [undefined]) {
      const own = settings.get(formatAbsProviderInstance({ config: address, key }));
      if (own === undefined || !keepsRetries(facts, own)) this.#gate.brake("lowerRetries");
      if (own !== undefined) this.#accounts.getOrInsert(name, guessAccount(facts, own, this.#setting?.env ?? {}));
    }
    this.#holds.get(name)?.();
    this.#holds.delete(name);
  }

  /** Undefined if the provider is not read widely. */
  gateFor(address: AbsProviderConfig, { mode, type }: Resource): CallGate | undefined {
    const facts = this.#factsOf(address);
    if (facts === undefined) return undefined;
    const name = formatAbsProviderConfig(address);
    const service = serviceOf(facts, type);
    const account = this.#accounts.get(name);
    const region = facts.region.globalServices.includes(service) ? "" : account?.region;
    // Configurations may be in regions at different distances, but they share the quotas of a global service.
    const target = {
      key: `${name} ${mode} ${type}`,
      service: `${address.provider.type}.${service}`,
      quota: account && JSON.stringify([address.provider.type, service, account.name, region]),
      isActing: facts.actingTypes.includes(type),
    };
    return {
      service: target.service,
      places: () => this.#gate.placesFor(target.service),
      pass: (call) => this.#gate.pass(target, call),
    };
  }

  /** Call it after the walk, if `recordConfigured` was called. */
  end(): void {
    this.#gate.end();
  }

  #factsOf({ provider }: AbsProviderConfig): WideReadFacts | undefined {
    return this.#setting?.providers.has(formatProvider(provider)) === true
      ? providerFacts(provider)?.wideReads
      : undefined;
  }
}
