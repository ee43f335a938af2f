import { type AbsProviderConfig, type AbsResourceInstance, formatAbsProviderConfig } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { someAddresses } from "../address-words.js";
import { modulesIn } from "../config-tree.js";
import { warningAt } from "../diagnostics.js";
import { findProvider, providerConfigAt } from "../providers/provider-for.js";

/** Objects that leave the state through a default provider configuration of which the configuration has no trace. */
export interface UnconfiguredDeletions {
  readonly provider: AbsProviderConfig;
  readonly objects: readonly AbsResourceInstance[];
}

/**
 * A state does not record whether a provider had a block. But a block that is deleted goes with its last resource, so a
 * provider that any resource or data source still uses is taken never to have had one.
 */
export function unconfiguredDeletions(
  { changes, drift }: Plan,
  lookup: { readonly config: ModuleNode; readonly dialect: Dialect },
): readonly UnconfiguredDeletions[] {
  // An object that is looked for in the wrong place may seem to be gone already.
  const deletions = [...changes, ...drift].filter(
    ({ address, provider, change }) =>
      change.action === "delete" &&
      address.resource.mode === "managed" &&
      provider.module.length === 0 &&
      providerConfigAt(lookup.config, provider) === undefined,
  );
  if (deletions.length === 0) return [];
  const used = new Set<string>();
  for (const node of modulesIn(lookup.config)) {
    for (const block of [...node.module.managedResources.values(), ...node.module.dataResources.values()]) {
      const found = findProvider(lookup, node, block.providerLocal, block.provider);
      if (found !== undefined) used.add(formatAbsProviderConfig(found));
    }
  }
  return [...Map.groupBy(deletions, ({ provider }) => formatAbsProviderConfig(provider))].flatMap(([name, alike]) =>
    used.has(name) || alike[0] === undefined
      ? []
      : { provider: alike[0].provider, objects: alike.map(({ address }) => address) },
  );
}

export function unconfiguredDeletionWarning({ provider, objects }: UnconfiguredDeletions): Diagnostic {
  const block = `provider "${provider.provider.type}"`;
  const detail = `This plan removes ${someAddresses(objects)}, but the configuration has no ${block} block. The provider takes its settings from the environment, which may lead to another server or account with objects of the same names.\n\nIf you have removed that block, put it back until this plan is applied. If there never was one, the plan is right, and an empty block ends this warning:\n  ${block} {}`;
  return warningAt(undefined, "Deleting without a provider block", detail);
}
