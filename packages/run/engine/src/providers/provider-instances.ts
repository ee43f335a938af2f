import {
  type AbsProviderConfig,
  type Provider as Address,
  formatAbsProviderConfig,
  formatProvider,
  type InstanceKey,
} from "@landform/addrs";
import type { Value } from "@landform/cty";
import { addToGroup, invariant } from "@landform/diagnostics";
import type { Provider, ProviderSchemas } from "@landform/provider-protocol";
import type { ProviderSource } from "../operation.js";
import { ProvisionerInstances, type ProvisionerSource } from "./provisioner-instances.js";

/** A running provider that knows its configuration. */
export interface ConfiguredProvider {
  readonly address: AbsProviderConfig;
  readonly provider: Provider;
  readonly schemas: ProviderSchemas;
  /** Of a configuration with `for_each` (OpenTofu), by key; `provider` is any of them. */
  readonly instances?: ReadonlyMap<InstanceKey, Provider>;
  /** Which of the instances this is. */
  readonly key?: InstanceKey;
  /** It, or one of its instances, was configured with a value that is not known yet. */
  readonly hasUnknownSettings?: boolean;
}

/** The providers that run for one operation. One that was started for its schemas serves the first configuration too. */
export class ProviderInstances {
  /** Provisioner plugins are closed together with the providers. */
  readonly provisioners: ProvisionerInstances;
  /** The settings of each configured instance, without marks, by `formatAbsProviderInstance`. */
  readonly settings = new Map<string, Value>();
  readonly #source: ProviderSource;
  readonly #idle = new Map<string, Promise<Provider>[]>();
  readonly #running: Promise<Provider>[] = [];
  readonly #configured = new Map<string, ConfiguredProvider>();
  /** What `any` has returned, by provider. */
  readonly #shared = new Map<string, Promise<Provider>>();
  /** Addresses of configurations. */
  readonly #retained = new Set<string>();
  readonly #released = new Set<string>();
  readonly #closing = new Map<Provider, Promise<void>>();

  constructor(source: ProviderSource, provisioners?: ProvisionerSource) {
    this.provisioners = new ProvisionerInstances(provisioners);
    this.#source = source;
  }

  get startedCount(): number {
    return this.#running.length;
  }

  /** What the provider can do; `undefined` when it is not there. */
  async schemasOf(address: Address): Promise<ProviderSchemas | undefined> {
    return (await this.#anyIdle(address))?.schemas();
  }

  /** A provider for one configuration alone, which it does not have yet. */
  take(address: Address): Promise<Provider> | undefined {
    return this.#idle.get(formatProvider(address))?.pop() ?? this.#start(address);
  }

  /** Some instance, for what does not depend on a configuration. It runs until the operation ends. */
  any(address: Address): Promise<Provider> | undefined {
    const key = formatProvider(address);
    const shared = this.#shared.get(key) ?? this.#anyConfigured(key) ?? this.#anyIdle(address);
    if (shared !== undefined) this.#shared.set(key, shared);
    return shared;
  }

  /** After a walk that gave no provider its configuration: all of them can be taken again. */
  putBack(): void {
    for (const { address, provider } of this.#configured.values()) {
      const key = formatProvider(address.provider);
      addToGroup(this.#idle, key, Promise.resolve(provider));
    }
    this.#configured.clear();
  }

  /** The next walk starts and configures providers of its own. */
  forgetConfigured(): void {
    this.#configured.clear();
  }

  setConfigured(provider: ConfiguredProvider): void {
    this.#configured.set(formatAbsProviderConfig(provider.address), provider);
  }

  configured(address: AbsProviderConfig): ConfiguredProvider | undefined {
    const key = formatAbsProviderConfig(address);
    invariant(!this.#released.has(key), "a provider is not used after its release");
    return this.#configured.get(key);
  }

  /** Exempt a configuration from `releaseExcept`. Returns its provider if that is running. */
  retain(address: AbsProviderConfig): ConfiguredProvider | undefined {
    const key = formatAbsProviderConfig(address);
    this.#retained.add(key);
    return this.#released.has(key) ? undefined : this.#configured.get(key);
  }

  /** Close, in the background, the instances that cannot serve any of the `needed` configurations. */
  releaseExcept(needed: readonly AbsProviderConfig[]): void {
    const configs = new Set(needed.map(formatAbsProviderConfig));
    for (const [key, { address, provider, instances }] of this.#configured) {
      if (configs.has(key) || this.#retained.has(key) || this.#released.has(key)) continue;
      this.#released.add(key);
      this.#release(formatProvider(address.provider), instances?.values() ?? [provider]);
    }
    const providers = new Set(needed.map(({ provider }) => formatProvider(provider)));
    for (const [key, idle] of this.#idle) if (!providers.has(key)) this.#release(key, idle.splice(0));
  }

  /** Ask all running calls to end soon. */
  async stop(): Promise<void> {
    await this.#each((provider) => this.#closing.get(provider) ?? provider.stop());
  }

  /** Close everything, and wait for the instances that were released earlier. */
  async close(): Promise<void> {
    await this.provisioners.close();
    await this.#each((provider) => this.#closeOnce(provider));
  }

  #release(key: string, instances: Iterable<Provider | Promise<Provider>>): void {
    const closing = Array.from(instances, async (started) => {
      const [provider, shared] = await Promise.all([started, this.#shared.get(key)]);
      if (provider !== shared && provider.sharesProcess !== true) await this.#closeOnce(provider);
    });
    void Promise.allSettled(closing);
  }

  #closeOnce(provider: Provider): Promise<void> {
    const closing = this.#closing.get(provider) ?? provider.close();
    this.#closing.set(provider, closing);
    return closing;
  }

  #anyConfigured(key: string): Promise<Provider> | undefined {
    for (const [config, { address, provider }] of this.#configured) {
      if (formatProvider(address.provider) === key && !this.#released.has(config)) return Promise.resolve(provider);
    }
    return undefined;
  }

  #anyIdle(address: Address): Promise<Provider> | undefined {
    const key = formatProvider(address);
    const [known] = this.#idle.get(key) ?? [];
    if (known !== undefined) return known;
    const started = this.#start(address);
    if (started !== undefined) this.#idle.set(key, [started]);
    return started;
  }

  #start(address: Address): Promise<Provider> | undefined {
    const started = this.#source.get(address)?.();
    if (started !== undefined) this.#running.push(started);
    return started;
  }

  async #each(act: (provider: Provider) => Promise<void>): Promise<void> {
    await Promise.allSettled(this.#running.map(async (provider) => act(await provider)));
  }
}
