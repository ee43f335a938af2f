import type { Provider } from "@landform/addrs";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import type { ActionBlock } from "../action.js";
import type { CheckBlock } from "../decode/decode-check.js";
import type { DecodeContext } from "../decode/decode-context.js";
import type { ImportBlock } from "../decode/decode-import.js";
import type { ModuleCallBlock } from "../decode/decode-module-call.js";
import type { OutputBlock } from "../decode/decode-output.js";
import type { ProviderBlock } from "../decode/decode-provider.js";
import type { RequiredProvidersBlock } from "../decode/decode-required-providers.js";
import type { ProviderMetaBlock } from "../decode/decode-terraform.js";
import type { VariableBlock } from "../decode/decode-variable.js";
import type { ResourceBlock } from "../decode/resource-block.js";
import type { EncryptionConfig } from "../encryption/encryption.js";
import type { LifecycleRuleConfig } from "../lifecycle-rule.js";
import type { ProgramRuntime } from "../load/program-files.js";
import type {
  BackendConfig,
  CloudConfig,
  LocalConfig,
  ModuleCall,
  ModuleNode,
  MovedConfig,
  RemovedConfig,
  RequiredProvider,
  VersionRequirement,
} from "../module.js";
import type { StackComponents } from "../stack-components.js";

/** The blocks of a module while its files are put together; changed in place by `add-file.ts` and `override-file.ts`. */
export interface ModuleDraft {
  program?: ProgramRuntime | undefined;
  stack?: StackDraft;
  lifecycleRules?: readonly LifecycleRuleConfig[];
  onlyTofuFiles?: string | undefined;
  /** Problems for when everything could be read. */
  readonly deferred: DiagnosticList;
  requiredVersions: VersionRequirement[];
  requiredProvidersBlock: RequiredProvidersBlock | undefined;
  requiredProviders: Map<string, RequiredProvider>;
  backend: BackendConfig | undefined;
  cloud: CloudConfig | undefined;
  encryption: EncryptionConfig | undefined;
  providerMetas: Map<string, ProviderMetaBlock>;
  /** By local name and alias. */
  providers: Map<string, ProviderBlock>;
  variables: Map<string, VariableBlock>;
  locals: Map<string, LocalConfig>;
  outputs: Map<string, OutputBlock>;
  moduleCalls: Map<string, ModuleCallBlock>;
  /** Calls that a duplicate took the place of. */
  replacedCalls: ModuleCallBlock[];
  /** By address, of all modes; those of `check` blocks too. */
  resources: Map<string, ResourceBlock>;
  /** By address. */
  actions: Map<string, ActionBlock>;
  checks: Map<string, CheckBlock>;
  moved: MovedConfig[];
  removed: RemovedConfig[];
  imports: ImportBlock[];
  /** By address of the instance: the block that imports it. */
  importedInstances: Map<string, ImportBlock>;
}

/** What loading the rest of a Terraform Stack needs. These are functions, so that only a Stack loads their code. */
interface StackDraft {
  readonly stackComponents: StackComponents;
  /** Its dialect allows what the module of a component may have as a root, such as `import` blocks. */
  readonly context: DecodeContext;
  readonly bindComponent: (call: ModuleCall, module: ModuleDraft) => BoundComponent;
  /** For the tree with all its modules. The root also gets the calls that `bindComponent` has returned. */
  readonly connectProviders: (root: ModuleNode, diags: DiagnosticSink) => ModuleNode;
}

export interface BoundComponent {
  readonly call: ModuleCall;
  readonly draft: ModuleDraft;
}

export function emptyDraft(deferred = new DiagnosticList()): ModuleDraft {
  return {
    deferred,
    requiredVersions: [],
    requiredProvidersBlock: undefined,
    requiredProviders: new Map(),
    backend: undefined,
    cloud: undefined,
    encryption: undefined,
    providerMetas: new Map(),
    providers: new Map(),
    variables: new Map(),
    locals: new Map(),
    outputs: new Map(),
    moduleCalls: new Map(),
    replacedCalls: [],
    resources: new Map(),
    actions: new Map(),
    checks: new Map(),
    moved: [],
    removed: [],
    imports: [],
    importedInstances: new Map(),
  };
}

/** Which provider a local name stands for, as far as `required_providers` says. */
export function declaredProvider(draft: ModuleDraft, localName: string): Provider | undefined {
  return draft.requiredProviders.get(localName)?.source;
}
