import { asMap, isWhollyKnown, objectValue, unknownValue, type Value } from "@landform/cty";
import { noBytes } from "@landform/diagnostics";
import type { Provider } from "@landform/provider-protocol";
import type { Project } from "../project.js";
import { withProviderOverrides } from "./override-providers.js";

/**
 * The project with providers that defer everything while their configuration is unknown. Most providers would treat an
 * unknown argument as unset, and so plan against the wrong account or cluster.
 */
export function withDeferringProviders(project: Project): Project {
  return withProviderOverrides(project, deferringCalls);
}

const deferral = { deferred: "provider_config_unknown", diagnostics: [] } as const;

function deferringCalls(provider: Provider): Partial<Provider> {
  const overrides: Partial<Provider> = {
    async configure(request) {
      if (request.deferralAllowed !== true || isWhollyKnown(request.config)) return provider.configure(request);
      Object.assign(overrides, deferredCalls(provider));
      return { diagnostics: [] };
    },
  };
  return overrides;
}

function deferredCalls(provider: Provider): Partial<Provider> {
  return {
    readResource: async ({ currentState, currentIdentity, private: data }) => ({
      ...deferral,
      newState: currentState,
      private: data,
      ...(currentIdentity && { newIdentity: currentIdentity }),
    }),
    readDataSource: async ({ config }) => ({ ...deferral, state: unknownValue(config.type) }),
    importResourceState: async () => ({ ...deferral, imported: [] }),
    openEphemeral: async ({ config }) => ({ ...deferral, result: unknownValue(config.type), private: noBytes }),
    async planResourceChange({ typeName, proposedNewState: proposed }) {
      const attributes = (await provider.schemas()).resourceTypes.get(typeName)?.block.attributes;
      const planned = ([name, value]: readonly [string, Value]): [string, Value] => [
        name,
        value.kind === "null" && attributes?.get(name)?.computed === true ? unknownValue(value.type) : value,
      ];
      const plannedState =
        proposed.kind === "known" ? objectValue(new Map([...asMap(proposed)].map(planned))) : proposed;
      return { ...deferral, plannedState, requiresReplace: [], plannedPrivate: noBytes, legacyTypeSystem: true };
    },
  };
}
