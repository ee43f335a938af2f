import { formatProvider } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import type { DiagnosticsResponse, Provider, ProviderFactory } from "@landform/provider-protocol";
import type { ProviderSource } from "../operation.js";

/**
 * The providers of a test suite. A mocked provider is never configured, and so one instance of it serves all runs. An
 * instance that is configured serves only that configuration, for one operation, as it does outside tests.
 */
export class SharedProviders implements ProviderSource {
  readonly #source: ProviderSource;
  /** By `formatProvider`. */
  readonly #unconfigured = new Map<string, Instance>();

  constructor(source: ProviderSource) {
    this.#source = source;
  }

  readonly get: ProviderSource["get"] = (address) => {
    const start = this.#source.get(address);
    if (start === undefined) return undefined;
    return () => {
      const key = formatProvider(address);
      const known = this.#unconfigured.get(key);
      const instance = known?.isShared === true ? known : new Instance(start);
      this.#unconfigured.set(key, instance);
      return borrow(instance, start);
    };
  };

  /** Close the instances that were kept for later runs. */
  async close(): Promise<void> {
    await Promise.allSettled(Array.from(this.#unconfigured.values(), (instance) => instance.stopSharing()));
  }
}

/** A running provider. It is closed once it is neither shared nor in use. */
class Instance {
  readonly provider: Promise<Provider>;
  #users = 0;
  #isShared = true;
  #closing: Promise<void> | undefined;

  constructor(start: ProviderFactory) {
    this.provider = start();
  }

  get isShared(): boolean {
    return this.#isShared;
  }

  get hasOneUser(): boolean {
    return this.#users === 1;
  }

  acquire(): void {
    this.#users++;
  }

  release(): Promise<void> {
    this.#users--;
    return this.#closeIfUnused();
  }

  stopSharing(): Promise<void> {
    this.#isShared = false;
    return this.#closeIfUnused();
  }

  async #closeIfUnused(): Promise<void> {
    if (this.#isShared || this.#users > 0) return;
    this.#closing ??= this.provider.then((provider) => provider.close());
    await this.#closing;
  }
}

/** A provider that stands for `shared` until it is configured, and then for an instance that nobody else uses. */
async function borrow(shared: Instance, start: ProviderFactory): Promise<Provider> {
  let instance = shared;
  instance.acquire();
  let current = await instance.provider;
  const own: Partial<Provider> = {
    async configure(request) {
      const isAlone = shared.hasOneUser;
      if (!isAlone) {
        instance = new Instance(start);
        instance.acquire();
      }
      await Promise.all([instance.stopSharing(), isAlone || shared.release()]);
      current = await instance.provider;
      // Some plugins serve nothing before they were asked for their schemas.
      const { diagnostics } = await current.schemas();
      return hasErrors(diagnostics) ? { diagnostics } : current.configure(request);
    },
    async stop() {
      await Promise.all([instance.stopSharing(), current.stop()]);
    },
    close: () => instance.release(),
  };
  // After an error the process may have ended, so the next operation starts another.
  const watched = async (response: Promise<Response>): Promise<Response> => {
    const answer = await response;
    if (hasFailed(answer)) await shared.stopSharing();
    return answer;
  };
  return new Proxy(current, {
    get(_, name) {
      if (Object.hasOwn(own, name)) return Reflect.get(own, name);
      const member: unknown = Reflect.get(current, name);
      if (typeof member !== "function") return member;
      return (request: unknown) => {
        const response = member.call(current, request);
        return instance.isShared && response instanceof Promise ? watched(response) : response;
      };
    },
  });
}

/** The response to any call. That of a function has an `error` in place of diagnostics. */
type Response = Partial<DiagnosticsResponse> & { readonly error?: unknown };

function hasFailed({ diagnostics = [], error }: Response): boolean {
  return error !== undefined || hasErrors(diagnostics);
}
