import { memoize } from "@landform/diagnostics";
import type { ProviderVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { configureProvider } from "../../walk/configure-provider.js";
import { recordValue } from "../../walk/walk.js";

/**
 * Returns a function that starts and configures a provider, at most once each. Reads at the end of an apply need it,
 * because the apply does not start providers that have no changes.
 */
export function providerStarter(run: ApplyRun): (provider: ProviderVertex) => Promise<void> {
  return memoize(async (provider: ProviderVertex): Promise<void> => {
    const { effects } = await run.providerFunctions.settle(() => configureProvider(provider, run));
    for (const effect of effects) recordValue(effect, run);
  });
}
