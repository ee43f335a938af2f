import { formatProvider, type Provider } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { type Dialect, dialects, hasFeature, nameOf } from "@landform/dialect";
import { providerRequirements } from "@landform/installer";
import type { State } from "@landform/state";
import type { Project } from "../project.js";

/**
 * In the dialect `tofu`, assign the resources that Terraform stored to the same providers in OpenTofu's registry, so that
 * they match the configuration. A provider that the configuration requires from Terraform's registry stays.
 */
export function translateProviders({ root, dialect, env }: Project, state: State): State {
  if (!translates(dialect, env)) return state;
  const foreign = [...state.resources].filter(([, { provider }]) => isFromTerraform(provider.provider));
  if (foreign.length === 0) return state;
  const required = providerRequirements(root);
  const resources = new Map(state.resources);
  for (const [name, resource] of foreign) {
    const { provider } = resource.provider;
    if (required.has(formatProvider(provider))) continue;
    resources.set(name, {
      ...resource,
      provider: { ...resource.provider, provider: translateProvider(provider, dialect) },
    });
  }
  return { ...state, resources };
}

/** The equivalent of a provider of Terraform's registry in the default registry of `dialect`. Others are unchanged. */
export function translateProvider(provider: Provider, { registryHost }: Dialect): Provider {
  return isFromTerraform(provider) ? { ...provider, hostname: registryHost } : provider;
}

function translates(dialect: Dialect, env: Project["env"]): boolean {
  return (
    hasFeature(dialect, "translatesProviderAddresses") && env.OPENTOFU_STATEFILE_PROVIDER_ADDRESS_TRANSLATION !== "0"
  );
}

function isFromTerraform({ hostname }: Provider): boolean {
  return hostname === dialects.terraform.registryHost;
}

/**
 * Reports the providers that an apply would move from the other tool's registry to that of the dialect: as a warning if
 * someone asked for the dialect, else as an error. `before` is the stored state.
 */
export function registryMoves({ root, dialect, env }: Project, before: State): readonly Diagnostic[] {
  const other = dialects[dialect.name === "tofu" ? "terraform" : "tofu"];
  const foreign = [...before.resources.values()].filter(
    ({ provider }) => provider.provider.hostname === other.registryHost,
  );
  if (foreign.length === 0) return [];
  const required = providerRequirements(root);
  const isMoved = (provider: Provider): boolean =>
    !required.has(formatProvider(provider)) &&
    (translates(dialect, env) || required.has(formatProvider({ ...provider, hostname: dialect.registryHost })));
  const moved = foreign.map(({ provider }) => provider.provider).filter(isMoved);
  if (moved.length === 0) return [];
  const names = [...new Set(moved.map(({ namespace, type }) => `${namespace}/${type}`))].sort().join(", ");
  const move = `The state has ${names} from ${other.registryHost}, and an apply as ${dialect.productName} would store ${dialect.registryHost} instead.`;
  if (dialect.isInferred !== true) {
    const detail = `${move} ${other.productName} then looks for them there. To keep the registry, use -dialect=${other.name}.`;
    return [{ severity: "warning", summary: "Providers will move to another registry", detail }];
  }
  const detail = `${move} Nothing here clearly asks for ${dialect.productName}, so this may be unintended. Write dialect = "${other.name}" in landform.hcl and run init to keep the registry, or dialect = "${nameOf(dialect)}" to move. -dialect does the same for one command.`;
  return [{ severity: "error", summary: "State belongs to another tool", detail }];
}
