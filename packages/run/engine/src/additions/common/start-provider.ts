import { memoize } from "@landform/diagnostics";
import type { ProviderVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { configureProvider } from "../../walk/configure-provider.js";
import { recordValue } from "../../walk/walk.js";

/** Returns a function that starts a provider for reads after the walk, which has not started those without changes. */
export function providerStarter(run: ApplyRun): (provider: ProviderVertex) => Promise<void> {
  return memoize(async (provider: ProviderVertex): Promise<void> => {
    const { effects } = await run.providerFunctions.settle(() => configureProvider(provider, run));
    for (const effect of effects) recordValue(effect, run);
  });
}
