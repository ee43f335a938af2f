import { formatProvider } from "@landform/addrs";
import { hasErrors, invariant } from "@landform/diagnostics";
import type { ProviderSource } from "@landform/engine";
import { unlessAborted } from "@landform/project";
import {
  type ConfigureRequest,
  type DiagnosticsResponse,
  errorText,
  isLostAnswer,
  type ListedObject,
  type ListRequest,
  type Provider,
  type ProviderDiagnostic,
  type ProviderFactory,
  unavailableProvider,
} from "@landform/provider-protocol";

/** The error of a call that has crashed the provider although no other call was running. */
const crash: ProviderDiagnostic = { severity: "error", summary: "The provider crashed", detail: "" };

export const crashReason = "the provider crashes on it";

export function hasCrashed(diagnostics: readonly ProviderDiagnostic[]): boolean {
  return diagnostics.includes(crash);
}

/** The calls that are repeated after a crash. None of them changes anything, so that is safe. */
const repeatedCalls: ReadonlySet<PropertyKey> = new Set<keyof Provider>([
  "validateResourceConfig",
  "validateDataSourceConfig",
  "validateListConfig",
  "upgradeResourceState",
  "upgradeResourceIdentity",
  "importResourceState",
  "readResource",
  "readDataSource",
  "planResourceChange",
]);

/**
 * The providers of `source`, started and configured again after a crash. A crash ends all running calls, so each of those is
 * repeated alone. Only the one that crashes the provider again fails.
 *
 * Once `signal` is aborted, those calls fail at once. A provider that was told to stop may go on retrying for minutes.
 */
export function restartingProviders(source: ProviderSource, signal: AbortSignal | undefined): ProviderSource {
  return {
    get(address) {
      const start = source.get(address);
      return start && (async () => new Restarter(formatProvider(address), await start(), start, signal).provider());
    },
  };
}

class Restarter {
  readonly #name: string;
  readonly #start: ProviderFactory;
  readonly #signal: AbortSignal | undefined;
  readonly #runningCalls = new Set<Promise<unknown>>();
  #instance: Provider;
  #configuration: ConfigureRequest | undefined;
  #isDead = false;
  #isClosed = false;
  /** Set while calls are repeated one by one. New calls wait for it. */
  #recovery: Promise<unknown> | undefined;

  constructor(name: string, instance: Provider, start: ProviderFactory, signal: AbortSignal | undefined) {
    this.#name = name;
    this.#instance = instance;
    this.#start = start;
    this.#signal = signal;
  }

  /** A provider that forwards each call to the instance that is running at that time. */
  provider(): Provider {
    const replaced: Partial<Provider> = {
      configure: (request) => {
        this.#configuration = request;
        return this.#callUnlessAborted((each) => each.configure(request));
      },
      listResources: (request) => this.#list(request),
      close: async () => {
        this.#isClosed = true;
        await this.#instance.close();
      },
    };
    return new Proxy(this.#instance, {
      get: (_, name) => {
        if (Object.hasOwn(replaced, name)) return Reflect.get(replaced, name);
        if (repeatedCalls.has(name))
          return (request: object) => this.#call((each) => callProviderMethod(each, name, request));
        const member: unknown = Reflect.get(this.#instance, name);
        return typeof member === "function" ? member.bind(this.#instance) : member;
      },
    });
  }

  /** The results are collected first, because a search that is repeated starts from the beginning. */
  async *#list(request: ListRequest): AsyncIterable<ListedObject> {
    const { found, diagnostics } = await this.#call(async (provider) => {
      const events: ListedObject[] = [];
      for await (const event of provider.listResources(request)) {
        events.push(event);
        if (events.length >= request.limit || this.#signal?.aborted) break;
      }
      const objects = events.map((event) => ({ ...event, diagnostics: event.diagnostics.filter(isProviderResponse) }));
      return { found: objects, diagnostics: events.flatMap((event) => event.diagnostics.filter(isLostAnswer)) };
    });
    yield* found;
    if (diagnostics.length > 0) yield { displayName: "", diagnostics };
  }

  async #call<Response extends DiagnosticsResponse>(ask: (provider: Provider) => Promise<Response>): Promise<Response> {
    while (this.#recovery !== undefined) await this.#recovery;
    const attempt = this.#callAndDetectCrash(ask);
    this.#runningCalls.add(attempt);
    const response = await attempt.finally(() => this.#runningCalls.delete(attempt));
    return hasCrashed(response.diagnostics) ? this.#retryCallAlone(ask, response) : response;
  }

  async #callAndDetectCrash<Response extends DiagnosticsResponse>(
    ask: (provider: Provider) => Promise<Response>,
  ): Promise<Response> {
    const response = await this.#callUnlessAborted(ask);
    if (this.#signal?.aborted) return response;
    if (!response.diagnostics.some(isLostAnswer) || (await isPluginRunning(this.#instance))) return response;
    this.#isDead = true;
    return { ...response, diagnostics: [crash] };
  }

  async #callUnlessAborted<Response>(ask: (provider: Provider) => Promise<Response>): Promise<Response> {
    const response = this.#signal?.aborted ? undefined : await unlessAborted(ask(this.#instance), this.#signal);
    return response ?? ask(await unavailableProvider(this.#name, "the command was interrupted"));
  }

  #retryCallAlone<Response extends DiagnosticsResponse>(
    ask: (provider: Provider) => Promise<Response>,
    first: Response,
  ): Promise<Response> {
    const repeated = Promise.allSettled([this.#recovery, ...this.#runningCalls]).then(async () => {
      await this.#restartIfDead();
      if (this.#isDead) return first;
      const response = await this.#callAndDetectCrash(ask);
      await this.#restartIfDead();
      return response;
    });
    const recovery = Promise.allSettled([repeated]).then(() => {
      if (this.#recovery === recovery) this.#recovery = undefined;
    });
    this.#recovery = recovery;
    return repeated;
  }

  async #restartIfDead(): Promise<void> {
    if (!this.#isDead || this.#isClosed || this.#signal?.aborted) return;
    await this.#instance.close();
    const instance = await this.#start();
    // Some plugins serve nothing before they were asked for their schemas.
    await instance.schemas();
    const { diagnostics = [] } = this.#configuration ? await instance.configure(this.#configuration) : {};
    const isUsable = !hasErrors(diagnostics) && !this.#isClosed;
    if (!isUsable) await instance.close();
    const problem = `It has crashed, and could not be started again. ${errorText(diagnostics)}`;
    this.#instance = isUsable ? instance : await unavailableProvider(this.#name, problem);
    this.#isDead = false;
  }
}

function isProviderResponse(diagnostic: ProviderDiagnostic): boolean {
  return !isLostAnswer(diagnostic);
}

/**
 * Whether the plugin still runs. An answer can also be lost because it is too large, so this makes a call that fails
 * only if the plugin has ended.
 */
async function isPluginRunning(provider: Provider): Promise<boolean> {
  const response = await provider.functions?.();
  return response !== undefined && !hasErrors(response.diagnostics);
}

function callProviderMethod(provider: Provider, name: PropertyKey, request: object): Promise<DiagnosticsResponse> {
  const method: unknown = Reflect.get(provider, name);
  invariant(typeof method === "function", "a repeated call is a method");
  return Reflect.apply(method, provider, [request]);
}
