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
import { keepsRetries, mayLowerRetries, serviceOf } from "./provider-rules.js";
import { ReadGate } from "./read-gate.js";

/** Applies the facts about providers to the one gate of a plan walk. */
export class WideReads {
  readonly #gate: ReadGate;
  readonly #providers: ReadonlySet<string> | undefined;
  /** For each configuration that may lower the retries, and is not configured yet: what ends its hold on the gate. */
  readonly #holds = new Map<string, () => void>();

  constructor(context: OperationContext) {
    this.#gate = new ReadGate(context);
    this.#providers = context.wideReads?.providers;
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
    for (const key of instances?.keys() ?? [undefined]) {
      const own = settings.get(formatAbsProviderInstance({ config: address, key }));
      if (own === undefined || !keepsRetries(facts, own)) this.#gate.brake("lowerRetries");
    }
    const name = formatAbsProviderConfig(address);
    this.#holds.get(name)?.();
    this.#holds.delete(name);
  }

  /** Undefined if the provider is not read widely. */
  gateFor(address: AbsProviderConfig, { mode, type }: Resource): CallGate | undefined {
    const facts = this.#factsOf(address);
    if (facts === undefined) return undefined;
    // Configurations may be in regions at different distances, but they share the quotas of a global service.
    const target = {
      key: `${formatAbsProviderConfig(address)} ${mode} ${type}`,
      service: `${address.provider.type}.${serviceOf(facts, type)}`,
      isActing: facts.actingTypes.includes(type),
    };
    return {
      service: target.service,
      places: () => this.#gate.placesFor(target.service),
      pass: (call) => this.#gate.pass(target, call),
    };
  }

  #factsOf({ provider }: AbsProviderConfig): WideReadFacts | undefined {
    return this.#providers?.has(formatProvider(provider)) === true ? providerFacts(provider)?.wideReads : undefined;
  }
}
