import type { WithDiagnostics } from "@landform/diagnostics";
import { type PluginLog, type Provider, unavailableProvider } from "@landform/provider-protocol";
import type { ProviderCopy } from "./load-provider-copy.js";

/**
 * A factory whose instances each run in their own copy of the code, as each instance of a plugin has its own process.
 * A copy is used again only if its instance was closed without having been configured.
 */
export function startInOwnCopy(
  name: string,
  first: ProviderCopy,
  load: () => Promise<WithDiagnostics<ProviderCopy | undefined>>,
): (log?: PluginLog) => Promise<Provider> {
  const spare = [first];
  const release = (copy: ProviderCopy): void => void spare.push(copy);
  return async (log) => {
    const unused = spare.pop();
    if (unused !== undefined) return openIn(unused, log, release);
    const { value: copy, diagnostics } = await load();
    if (copy === undefined) {
      const reason = diagnostics.find(({ severity }) => severity === "error")?.detail;
      return unavailableProvider(
        name,
        `${reason}\n\nIts code is loaded again for each configuration and for the apply`,
      );
    }
    const changed = changedFile(first, copy);
    if (changed === undefined) return openIn(copy, log, release);
    return unavailableProvider(name, `${changed} has changed since this operation began. Run it again`);
  };
}

function openIn(copy: ProviderCopy, log: PluginLog | undefined, release: (copy: ProviderCopy) => void): Provider {
  const provider = copy.definition.open(log);
  let isReusable = true;
  let leave: (() => void) | undefined;
  const own: Pick<Provider, "close" | "configure"> = {
    configure(request) {
      isReusable = false;
      // Timers that fire between two hooks need the copy's globals too.
      if (leave === undefined) void copy.loader.isolation.run(() => new Promise<void>((resolve) => (leave = resolve)));
      return provider.configure(request);
    },
    async close() {
      await provider.close();
      // Its timers may go on, and must not find the globals of another copy.
      if (copy.loader.isolation.members?.hasNames !== true) leave?.();
      if (isReusable) release(copy);
      isReusable = false;
    },
  };
  return new Proxy(provider, { get: (_, member) => Reflect.get(Object.hasOwn(own, member) ? own : provider, member) });
}

/** An apply must run the code that has made its plan. */
function changedFile(first: ProviderCopy, later: ProviderCopy): string | undefined {
  const before = first.loader.files.sources;
  const [name] =
    [...later.loader.files.sources].find(([each, bytes]) => Buffer.compare(before.get(each) ?? bytes, bytes) !== 0) ??
    [];
  return name;
}
