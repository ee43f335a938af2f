import { type Provider as Address, providersEqual } from "@landform/addrs";
import { rawEquals } from "@landform/cty";
import { hasErrors } from "@landform/diagnostics";
import type { ConfigureRequest, DiagnosticsResponse, Provider } from "@landform/provider-protocol";
import { errorAt } from "../diagnostics.js";
import type { ProviderSource } from "../operation.js";

interface Kept {
  readonly address: Address;
  readonly request: ConfigureRequest;
  readonly provider: Provider;
  readonly response: Promise<DiagnosticsResponse>;
  /** Closes the provider only once. */
  readonly close: () => Promise<void>;
}

const tooLate = errorAt(undefined, "Provider not configured early", "The plan of this root has started.");

/**
 * The providers that a root has configured before its plan. Configuring can have effects, such as a new token, so the
 * plan takes them over.
 */
export class KeptProviders {
  readonly #untaken = new Set<Kept>();
  #isStopped = false;

  /** The source for the early refresh. A provider that accepts its configuration is not closed with that operation. */
  keeping(source: ProviderSource, onKept: () => void): ProviderSource {
    return wrapped(source, (provider, address) => {
      let isKept = false;
      let closing: Promise<void> | undefined;
      const close = (): Promise<void> => (closing ??= provider.close());
      return forwarding(() => provider, {
        configure: async (request) => {
          if (this.#isStopped) return { diagnostics: [tooLate] };
          const kept = { address, request, provider, response: provider.configure(request), close };
          this.#untaken.add(kept);
          try {
            isKept = !hasErrors((await kept.response).diagnostics);
          } finally {
            if (!isKept) this.#untaken.delete(kept);
          }
          if (isKept) onKept();
          return kept.response;
        },
        close: async () => (isKept ? undefined : close()),
      });
    });
  }

  /**
   * The source for the plan. As in any plan, a provider is not configured while it validates. When it is to get the
   * configuration of a kept one, that takes its place. `earlyEnd` comes when no early call is under way.
   */
  adopting(source: ProviderSource, earlyEnd: Promise<void>): ProviderSource {
    return wrapped(source, (fresh, address) => {
      let current = fresh;
      let retired: Promise<unknown> | undefined;
      // Only functions are called while a provider is being configured.
      let calls: Promise<unknown> = Promise.resolve();
      return forwarding(() => current, {
        configure: async (request) => {
          const kept = this.#take(address, request);
          const response = await kept?.response.catch(() => undefined);
          if (kept === undefined || response === undefined || hasErrors(response.diagnostics))
            return fresh.configure(request);
          current = kept.provider;
          retired = Promise.allSettled([calls.then(() => fresh.close())]);
          return response;
        },
        callFunction(request) {
          const call = current.callFunction(request);
          if (current === fresh) calls = Promise.allSettled([calls, call]).then(() => undefined);
          return call;
        },
        async close() {
          if (retired !== undefined) await Promise.all([retired, earlyEnd]);
          await current.close();
        },
      });
    });
  }

  /** Configure no further provider early. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Close the providers that no plan has taken. That ends their calls, for many providers ignore the request to stop. */
  async close(earlyEnd: Promise<void>): Promise<void> {
    const left = [...this.#untaken];
    this.#untaken.clear();
    await Promise.allSettled(left.map(({ provider }) => provider.stop()));
    await Promise.allSettled(left.map(({ close }) => close()));
    await earlyEnd;
  }

  #take(address: Address, { config, deferralAllowed }: ConfigureRequest): Kept | undefined {
    const isAsked = ({ request }: Kept): boolean =>
      request.deferralAllowed === deferralAllowed && rawEquals(request.config, config);
    const kept = this.#untaken.values().find((each) => providersEqual(each.address, address) && isAsked(each));
    if (kept !== undefined) this.#untaken.delete(kept);
    return kept;
  }
}

function wrapped(source: ProviderSource, wrap: (provider: Provider, address: Address) => Provider): ProviderSource {
  const get: ProviderSource["get"] = (address) => {
    const start = source.get(address);
    return start && (async () => wrap(await start(), address));
  };
  return { ...source, get };
}

/** A provider whose other calls go to the present result of `target`. */
function forwarding(target: () => Provider, overrides: Partial<Provider>): Provider {
  return new Proxy(target(), {
    get(_, name) {
      const provider = target();
      const member: unknown = Reflect.get(overrides, name) ?? Reflect.get(provider, name);
      return typeof member === "function" ? member.bind(provider) : member;
    },
  });
}
