import type { AbsProviderConfig, Module as ModulePath } from "@landform/addrs";
import type { ModuleNode, ProviderConfig } from "./module.js";

/** The module at `path` below `root`. */
export function moduleAt(root: ModuleNode, path: ModulePath): ModuleNode | undefined {
  let node: ModuleNode | undefined = root;
  for (const name of path) node = node?.children.get(name);
  return node;
}

/** The module whose call made `node`; none for the root. */
export function callerOf(root: ModuleNode, node: ModuleNode): ModuleNode | undefined {
  return node.path.length === 0 ? undefined : moduleAt(root, node.path.slice(0, -1));
}

/** The `provider` block of a provider configuration; none for an implied one. */
export function providerBlock(
  root: ModuleNode,
  { module, provider, alias }: AbsProviderConfig,
): ProviderConfig | undefined {
  const owner = moduleAt(root, module)?.module;
  const typeOf = (name: string): string => owner?.requiredProviders.get(name)?.source.type ?? name;
  return [...(owner?.providerConfigs.values() ?? [])].find(
    (block) => block.alias === alias && typeOf(block.name) === provider.type,
  );
}
