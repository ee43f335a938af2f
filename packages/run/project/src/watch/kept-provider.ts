import { hasErrors, invariant } from "@landform/diagnostics";
import type {
  ConfigureRequest,
  DiagnosticsResponse,
  Provider,
  ProviderFactory,
  ReadDataSourceRequest,
} from "@landform/provider-protocol";
import { Answers } from "./answers.js";

/** What the result of a data source depends on besides its request. The elements are compared by identity. */
export type HiddenInputs = (request: ReadDataSourceRequest) => readonly unknown[];

/** A running provider with one configuration, or with none so far. */
interface Instance {
  readonly provider: Promise<Provider>;
  /** It must not serve another plan. */
  isBroken: boolean;
  /** A call has failed in this plan, perhaps because the process has ended. */
  isSuspect: boolean;
}

interface Configured {
  readonly request: ConfigureRequest;
  readonly instance: Instance;
  readonly response: Promise<DiagnosticsResponse>;
  readonly answers: AnswersByCall;
}

/** The calls that have no effects, so that an answer can stand for the next equal call. */
const repeatableCalls: ReadonlySet<PropertyKey> = new Set<keyof Provider>([
  "validateProviderConfig",
  "validateResourceConfig",
  "validateDataSourceConfig",
  "validateActionConfig",
  "upgradeResourceState",
  "upgradeResourceIdentity",
  "moveResourceState",
  "importResourceState",
  "readResource",
  "readDataSource",
  "planResourceChange",
]);

type AnswersByCall = Map<keyof Provider, Answers<Promise<DiagnosticsResponse>>>;

const runningInstances = new WeakMap<Provider, () => Provider>();

/** The instance that a kept provider stands for, for calls that no plan will repeat. Any other provider is returned as it is. */
export function withoutKeptAnswers(provider: Provider): Provider {
  return runningInstances.get(provider)?.() ?? provider;
}

/** The instances of one provider, which stay running and configured from plan to plan, and their answers. */
export class KeptProvider {
  readonly #hiddenInputs: HiddenInputs;
  readonly #instances = new Set<Instance>();
  readonly #configured = new Answers<Configured>();
  /** Those to calls without a configuration. */
  readonly #answers: AnswersByCall = new Map();
  readonly #inputsOfReads = new WeakMap<DiagnosticsResponse, readonly unknown[]>();
  /** Has been started, and is waiting for a configuration. */
  #spare: Instance | undefined;
  #isClosed = false;

  constructor(hiddenInputs: HiddenInputs) {
    this.#hiddenInputs = hiddenInputs;
  }

  /**
   * What the engine gets in place of a new instance. Until it is configured, any running instance answers. Then it stands
   * for the instance that has this configuration, which `start` starts if there is none.
   */
  async open(start: ProviderFactory): Promise<Provider> {
    const any = this.#instances.values().next().value ?? this.#startSpare(start);
    const first = await any.provider;
    let own: Configured | undefined;
    const call = async (name: keyof Provider, request: unknown): Promise<DiagnosticsResponse> => {
      const instance = own?.instance ?? any;
      const response: DiagnosticsResponse = await invoke(await instance.provider, name, request);
      if (hasErrors(response.diagnostics)) instance.isSuspect = true;
      return response;
    };
    let current = first;
    const replaced: Partial<Provider> = {
      close: async () => {},
      schemas: async () => {
        const schemas = await first.schemas();
        if (hasErrors(schemas.diagnostics)) any.isBroken = true;
        return schemas;
      },
      configure: async (request) => {
        own = this.#configured.get(request, () => this.#configure(request, start));
        current = await own.instance.provider;
        return own.response;
      },
    };
    const kept = new Proxy(first, {
      get: (_, name) => {
        if (Object.hasOwn(replaced, name)) return Reflect.get(replaced, name);
        if (isRepeatable(name))
          return (request: object) => this.#answer(own?.answers ?? this.#answers, name, request, call);
        const member: unknown = Reflect.get(current, name);
        return typeof member === "function" ? member.bind(current) : member;
      },
    });
    runningInstances.set(kept, () => current);
    return kept;
  }

  /** Drop the answers and stop the instances that are no longer needed, or no longer work. */
  async endPlan(hasFailed: boolean, isUsed: boolean): Promise<void> {
    await Promise.all([...this.#instances].filter(({ isSuspect }) => isSuspect).map(checkHealth));
    for (const { request, instance } of this.#configured.all) if (instance.isBroken) this.#configured.delete(request);
    this.#configured.endPlan(hasFailed);
    const configured = this.#configured.all;
    for (const byCall of [this.#answers, ...configured.map(({ answers }) => answers)])
      for (const answers of byCall.values()) answers.endPlan(hasFailed);
    if (this.#spare?.isBroken === true || !(isUsed || hasFailed)) this.#spare = undefined;
    const needed = new Set([this.#spare, ...configured.map(({ instance }) => instance)]);
    await this.#stop([...this.#instances.difference(needed)]);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#stop([...this.#instances]);
  }

  async #stop(instances: readonly Instance[]): Promise<void> {
    for (const instance of instances) this.#instances.delete(instance);
    await Promise.allSettled(instances.map(async ({ provider }) => (await provider).close()));
  }

  #startSpare(start: ProviderFactory): Instance {
    // A plan that was abandoned may still ask, and nobody would stop a process started for it.
    const provider = this.#isClosed ? new Promise<never>(() => {}) : start();
    this.#spare = { provider, isBroken: false, isSuspect: false };
    if (!this.#isClosed) this.#instances.add(this.#spare);
    return this.#spare;
  }

  #configure(request: ConfigureRequest, start: ProviderFactory): Configured {
    const instance = this.#spare ?? this.#startSpare(start);
    this.#spare = undefined;
    const response = instance.provider.then(async (provider) => {
      // Some plugins serve nothing before they were asked for their schemas.
      await provider.schemas();
      const configured = await provider.configure(request);
      if (hasErrors(configured.diagnostics)) instance.isBroken = true;
      return configured;
    });
    return { request, instance, response, answers: new Map() };
  }

  async #answer(
    byCall: AnswersByCall,
    name: keyof Provider,
    request: object,
    call: (name: keyof Provider, request: object) => Promise<DiagnosticsResponse>,
  ): Promise<DiagnosticsResponse> {
    const answers = byCall.get(name) ?? new Answers();
    byCall.set(name, answers);
    const inputs = (): readonly unknown[] => (isDataRequest(name, request) ? this.#hiddenInputs(request) : []);
    let isNew = false;
    const response = await answers.get(request, async () => {
      isNew = true;
      const fresh = await call(name, request);
      // Taken after the read, because a data source may write the files that it names.
      if (name === "readDataSource") this.#inputsOfReads.set(fresh, inputs());
      return fresh;
    });
    const before = isNew ? undefined : this.#inputsOfReads.get(response);
    const isStale = before !== undefined && inputs().some((input, index) => input !== before[index]);
    if (isStale || hasErrors(response.diagnostics)) answers.delete(request);
    return isStale ? this.#answer(byCall, name, request, call) : response;
  }
}

function isRepeatable(name: string | symbol): name is keyof Provider {
  return repeatableCalls.has(name);
}

function isDataRequest(name: keyof Provider, _request: object): _request is ReadDataSourceRequest {
  return name === "readDataSource";
}

function invoke(provider: Provider, name: keyof Provider, request: unknown): Promise<DiagnosticsResponse> {
  const method: unknown = provider[name];
  invariant(typeof method === "function", "a repeatable call is a method");
  return Reflect.apply(method, provider, [request]);
}

/** Listing its functions is a call that fails only if the plugin no longer answers. */
async function checkHealth(instance: Instance): Promise<void> {
  const response = await (await instance.provider).functions?.();
  instance.isSuspect = false;
  if (response !== undefined && hasErrors(response.diagnostics)) instance.isBroken = true;
}
