import { formatLocalProviderConfig, formatProvider, impliedProvider, type LocalProviderConfig } from "@landform/addrs";
import type { DiagnosticSink } from "@landform/diagnostics";
import { allResources } from "../all-resources.js";
import type { DecodeContext } from "../decode/decode-context.js";
import type { ModuleDraft } from "../merge/module-draft.js";
import type { ModuleCall, ModuleNode } from "../module.js";

/**
 * Check that each component is given the providers that it uses, and drop those that it does not know. A missing one
 * would otherwise get an empty configuration, and with it whatever account the environment names.
 */
export function connectProviders(root: ModuleNode, context: DecodeContext, diags: DiagnosticSink): ModuleNode {
  const children = new Map(root.children);
  const moduleCalls = new Map(root.module.moduleCalls);
  for (const [name, node] of root.children) {
    if (node.call === undefined) continue;
    refuseProviderBlocks(node, diags);
    const call = withUsedProviders(node.call, node, context, diags);
    children.set(name, { ...node, call });
    moduleCalls.set(name, call);
  }
  return { ...root, children, module: { ...root.module, moduleCalls } };
}

/** A module need not list a provider that only its own calls use. The name then means what it means in the Stack. */
export function withStackSources(module: ModuleDraft, call: ModuleCall, stack: ModuleDraft): ModuleDraft {
  const requiredProviders = new Map(module.requiredProviders);
  for (const { inChild, inParent } of call.providers) {
    const { localName } = inChild;
    const entry = stack.requiredProviders.get(inParent.localName);
    if (entry?.source.type === localName && !requiredProviders.has(localName))
      requiredProviders.set(localName, { ...entry, localName, versionConstraints: [], configurationAliases: [] });
  }
  return { ...module, requiredProviders };
}

function refuseProviderBlocks({ path, module, children }: ModuleNode, diags: DiagnosticSink): void {
  for (const { range: subject } of module.providerConfigs.values()) {
    const detail = `component.${path[0]} configures a provider itself. Move this block to the Stack, and pass it in the component's "providers".`;
    diags.add({ severity: "error", summary: "Provider blocks in components are not supported", detail, subject });
  }
  for (const child of children.values()) refuseProviderBlocks(child, diags);
}

function withUsedProviders(
  call: ModuleCall,
  node: ModuleNode,
  context: DecodeContext,
  diags: DiagnosticSink,
): ModuleCall {
  const used = usedProviders(node, context);
  // The built-in provider has no settings, so it needs no configuration.
  const providers = call.providers.filter(({ inChild }) => {
    const key = keyOf(inChild, node, context);
    return !isBuiltIn(key) && (used.has(key) || isDeclared(inChild, node));
  });
  const passed = new Set(providers.map(({ inChild }) => keyOf(inChild, node, context)));
  for (const [key, local] of used) {
    if (passed.has(key) || isBuiltIn(key) || local.alias !== undefined) continue;
    const detail = `component.${call.name} uses the provider ${key}, but is not given it. Add ${local.localName} = provider.TYPE.NAME to its "providers".`;
    diags.add({ severity: "error", summary: "Missing required provider configuration", detail, subject: call.range });
  }
  return { ...call, providers };
}

function isDeclared(local: LocalProviderConfig, { module }: ModuleNode): boolean {
  const name = formatLocalProviderConfig(local);
  const required = module.requiredProviders.get(local.localName);
  const aliases = required?.configurationAliases.map(formatLocalProviderConfig) ?? [];
  return local.alias === undefined ? required !== undefined : aliases.includes(name);
}

/** The configurations that a module and those below it need from its caller, by `keyOf`. */
function usedProviders(node: ModuleNode, context: DecodeContext): ReadonlyMap<string, LocalProviderConfig> {
  const { module, children } = node;
  const own = [...allResources(module), ...module.actions.values()].map(({ providerLocal }) => providerLocal);
  const used = new Map(own.map((local) => [keyOf(local, node, context), local]));
  for (const child of children.values()) {
    const passed = new Map(
      child.call?.providers.map(({ inChild, inParent }) => [keyOf(inChild, child, context), inParent]),
    );
    for (const [key, local] of usedProviders(child, context)) {
      const inParent = passed.get(key);
      if (inParent !== undefined) used.set(keyOf(inParent, node, context), inParent);
      else if (!used.has(key)) used.set(key, local);
    }
  }
  return used;
}

/** The provider's address and the alias, which mean the same in all modules. */
function keyOf({ localName, alias }: LocalProviderConfig, { module }: ModuleNode, { dialect }: DecodeContext): string {
  const provider = module.providerLocalNames.get(localName) ?? impliedProvider(localName, dialect.registryHost);
  return alias === undefined ? formatProvider(provider) : `${formatProvider(provider)}.${alias}`;
}

function isBuiltIn(key: string): boolean {
  return key === "terraform.io/builtin/terraform";
}
