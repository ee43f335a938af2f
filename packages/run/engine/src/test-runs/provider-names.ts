import { formatProvider, type Provider } from "@landform/addrs";
import { allResources, type ModuleNode } from "@landform/config";
import type { Dialect } from "@landform/dialect";
import type { State } from "@landform/state";
import { modulesIn } from "../config-tree.js";
import { usedProviders } from "../providers/load-schemas.js";
import { providerNamed } from "../providers/provider-for.js";

interface RunModules {
  /** The module of the run. */
  readonly config: ModuleNode;
  /** The module in whose directory the tests run. */
  readonly mainModule: ModuleNode;
  readonly dialect: Dialect;
}

/**
 * The providers that a test file means by `localNames`, without those that the run does not use. A name means what it
 * does in the run's module. If that does not have it, the main module decides, and then the modules that the run calls.
 */
export function providersByName(
  localNames: readonly string[],
  { config, mainModule, dialect }: RunModules,
  state: State,
): ReadonlyMap<string, Provider> {
  const used = usedProviders({ config, dialect }, state);
  const named = new Map<string, Provider>();
  for (const name of localNames) {
    const inModule = providerNamed(config.module, name, dialect);
    const inOthers = [mainModule, ...modulesIn(config)].flatMap(
      ({ module }) => module.providerLocalNames.get(name) ?? [],
    );
    const ofThatType = [...used.values()].filter(({ type }) => type === name);
    const found = hasName(config, name)
      ? inModule
      : [...inOthers, inModule, ...ofThatType].find((provider) => used.has(formatProvider(provider)));
    if (found !== undefined) named.set(name, found);
  }
  return named;
}

function hasName({ module }: ModuleNode, name: string): boolean {
  return (
    module.providerLocalNames.has(name) ||
    module.configuredProviders.has(name) ||
    [...allResources(module)].some(({ providerLocal }) => providerLocal.localName === name)
  );
}
