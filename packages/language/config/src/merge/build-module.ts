import { impliedLocalName, impliedProvider, type LocalProviderConfig, type Provider } from "@landform/addrs";
import { dynamic, dynamicUnknown, withoutOptionalAttributes } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import type { ActionBlock, ActionConfig } from "../action.js";
import type { DecodeContext } from "../decode/decode-context.js";
import type { ImportBlock } from "../decode/decode-import.js";
import type { OutputBlock } from "../decode/decode-output.js";
import type { VariableBlock } from "../decode/decode-variable.js";
import type { ResourceBlock } from "../decode/resource-block.js";
import type { ImportConfig, Module, OutputConfig, ResourceConfig } from "../module.js";
import type { VariableConfig } from "../variable.js";
import { declaredProvider, type ModuleDraft } from "./module-draft.js";

/** The module that `draft` describes, what is not written filled in. `moduleCalls` have their sources evaluated. */
export function buildModule(
  draft: ModuleDraft,
  { variables, moduleCalls }: Pick<Module, "variables" | "moduleCalls">,
  directory: string,
  context: DecodeContext,
): Module {
  const providerFor = providerLookup(draft, context);
  const resources = buildResources(draft.resources, providerFor);
  const { backend, cloud, encryption } = draft;
  return {
    directory,
    ...(draft.program && { program: draft.program }),
    ...(draft.stack && { stackComponents: draft.stack.stackComponents }),
    requiredVersions: draft.requiredVersions,
    requiredProviders: draft.requiredProviders,
    ...(backend && { backend }),
    ...(cloud && { cloud }),
    ...(encryption && { encryption }),
    providerMetas: mapValues(draft.providerMetas, (meta) => ({ ...meta, provider: providerFor(meta) })),
    providerConfigs: draft.providers,
    variables,
    locals: draft.locals,
    outputs: mapValues(draft.outputs, buildOutput),
    moduleCalls,
    managedResources: resources.managed,
    dataResources: resources.data,
    ephemeralResources: resources.ephemeral,
    actions: mapValues(draft.actions, (block) => buildAction(block, providerFor)),
    listResources: resources.list,
    checks: mapValues(draft.checks, ({ dataResource, ...check }) => ({
      ...check,
      ...(dataResource && { dataResource: buildResource(dataResource, providerFor) }),
    })),
    ...(draft.deferred.hasErrors && { invalidReferences: draft.deferred.items }),
    ...(draft.lifecycleRules && { lifecycleRules: draft.lifecycleRules }),
    ...(draft.onlyTofuFiles !== undefined && { onlyTofuFiles: draft.onlyTofuFiles }),
    moved: draft.moved,
    removed: draft.removed,
    imports: draft.imports.map((block) => buildImport(block, providerFor)),
    configuredProviders: new Map(
      Array.from(draft.providers.values(), ({ name }) => [name, providerFor({ localName: name })]),
    ),
    providerLocalNames: mapValues(draft.requiredProviders, (required) => required.source),
  };
}

export function buildVariable(block: VariableBlock): VariableConfig {
  const { type } = block;
  const constraint = type?.constraint ?? dynamic;
  return {
    sensitive: false,
    ephemeral: false,
    nullable: true,
    ...block,
    constraint,
    type: withoutOptionalAttributes(constraint),
    parsing: type?.parsing ?? "literal",
    ...(type?.typeDefaults && { typeDefaults: type.typeDefaults }),
  };
}

function buildOutput(block: OutputBlock): OutputConfig {
  const expression = block.expression ?? missingExpression(block.range);
  return { sensitive: false, ephemeral: false, dependsOn: [], ...block, expression };
}

type ProviderLookup = (local: LocalProviderConfig) => Provider;

/** Gives the same object for the same local name, so that what is derived from it is worked out once. */
function providerLookup(draft: ModuleDraft, { dialect }: DecodeContext): ProviderLookup {
  const known = new Map<string, Provider>();
  return ({ localName }) => {
    const provider =
      known.get(localName) ?? declaredProvider(draft, localName) ?? impliedProvider(localName, dialect.registryHost);
    known.set(localName, provider);
    return provider;
  };
}

function buildResources(blocks: ReadonlyMap<string, ResourceBlock>, providerFor: ProviderLookup) {
  const byMode: Record<ResourceConfig["mode"], Map<string, ResourceConfig>> = {
    managed: new Map(),
    data: new Map(),
    ephemeral: new Map(),
    list: new Map(),
  };
  blocks.forEach((block, key) => {
    byMode[block.address.mode].set(key, buildResource(block, providerFor));
  });
  return byMode;
}

const none: readonly never[] = [];
const defaultLifecycle: ResourceConfig["lifecycle"] = {
  preventDestroy: false,
  ignoreChanges: none,
  replaceTriggeredBy: none,
};

function buildResource(block: ResourceBlock, providerFor: ProviderLookup): ResourceConfig {
  const { address, lifecycle, body, range, typeRange, ...written } = block;
  const providerLocal = block.providerRef ?? { localName: impliedLocalName(address.type) };
  return {
    mode: address.mode,
    type: address.type,
    name: address.name,
    body,
    range,
    typeRange,
    providerLocal,
    provider: providerFor(providerLocal),
    lifecycle: Object.keys(lifecycle).length === 0 ? defaultLifecycle : buildLifecycle(lifecycle),
    preconditions: lifecycle.preconditions ?? none,
    postconditions: lifecycle.postconditions ?? none,
    dependsOn: none,
    provisioners: none,
    ...written,
  };
}

function buildLifecycle({
  preconditions: _before,
  postconditions: _after,
  ...rules
}: ResourceBlock["lifecycle"]): ResourceConfig["lifecycle"] {
  return { ...defaultLifecycle, ...rules };
}

function buildAction(block: ActionBlock, providerFor: ProviderLookup): ActionConfig {
  const providerLocal = block.providerRef ?? { localName: impliedLocalName(block.type) };
  return { ...block, providerLocal, provider: providerFor(providerLocal) };
}

function buildImport(block: ImportBlock, providerFor: ProviderLookup): ImportConfig {
  const { providerRef, target } = block;
  const local = providerRef ?? { localName: impliedLocalName(target.resource.type) };
  return { ...block, provider: providerFor(local) };
}

/** Stands for an expression whose absence was reported. */
function missingExpression(range: SourceRange): Expression {
  return { kind: "invalid", range, placeholder: dynamicUnknown };
}

function mapValues<From, To>(map: ReadonlyMap<string, From>, change: (value: From) => To): ReadonlyMap<string, To> {
  const changed = new Map<string, To>();
  for (const [key, value] of map) changed.set(key, change(value));
  return changed;
}
