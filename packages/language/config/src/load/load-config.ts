import type { Module as ModulePath } from "@landform/addrs";
import { childModule, cleanPath, formatModule, rootModule } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type WithDiagnostics } from "@landform/diagnostics";
import { commandOf, featureNote, hasFeature } from "@landform/dialect";
import type { FunctionTable } from "@landform/hcl";
import { joinablePath, withSlashes } from "@landform/system";
import type { DecodeContext } from "../decode/decode-context.js";
import type { StaticContext } from "../evaluate/static-context.js";
import type { CallEvaluator, StaticModule, StaticSurroundings } from "../evaluate/static-module.js";
import { type AskForInputs, retryWithInputs } from "../inputs/ask-for-inputs.js";
import type { LifecycleRuleConfig } from "../lifecycle-rule.js";
import { buildModule, buildVariable } from "../merge/build-module.js";
import { emptyDraft, type ModuleDraft } from "../merge/module-draft.js";
import type { Module, ModuleCall, ModuleNode } from "../module.js";
import { checkImportProviders } from "../providers/check-import-providers.js";
import { validateProviderConfigs } from "../providers/validate-provider-configs.js";
import type { VariableConfig } from "../variable.js";
import { CallLimit } from "./call-limit.js";
import type { ConfigFiles } from "./config-files.js";
import { DownloadedFiles } from "./downloaded-files.js";
import { evaluateEarly } from "./evaluate-early.js";
import { type LoadedFiles, loadModuleFiles, type Sources } from "./load-module-files.js";
import type { LoadProgram, ModuleDownload } from "./program-files.js";
import { checkRequiredVersions } from "./version-requirements.js";

export interface LoadOptions extends Pick<DecodeContext, "dialect"> {
  readonly files: ConfigFiles;
  /** Where the code of a called module is. */
  readonly resolveModule: ResolveModule;
  /** Runs a module's `*.tf.ts` files. Without it, such a file is an error. */
  readonly loadProgram?: LoadProgram;
  /** Set if the root module itself was downloaded, as that of a test run can be. */
  readonly download?: ModuleDownload | undefined;
  /**
   * Terraform: for installing called modules. They are looked at although the files of the root have errors, and where a
   * module is made for another version, nothing else is told.
   */
  readonly forInstalling?: boolean;
  /** OpenTofu: for planning and the like. Called modules are looked at although the source of one can't be evaluated. */
  readonly forOperation?: boolean;
  /** For lint and editors. Half-typed files are completed, and called modules are loaded whatever errors there are. */
  readonly forAnalysis?: boolean;
  /** Read the query files of the root module too, in a dialect that has them. */
  readonly queryFiles?: boolean;
  /** The type of the backend, if the root module is a Terraform Stack. Its files have no place for one. */
  readonly deploymentBackend?: string | undefined;
  /** Accept the experimental `state_store` block. */
  readonly stateStores?: boolean;
  /** Called for each called module when it and all below it are loaded, or cannot be. */
  readonly onLoaded?: (path: ModulePath) => void;
  /** Called when something could not be evaluated, which is then tried again. */
  readonly askForInputs?: AskForInputs;
  /** What is given for a variable of the root module, as far as sources and backends depend on it. */
  readonly rootInputs?: (variable: VariableConfig, diags: DiagnosticSink) => Value | undefined;
  readonly workspace?: string | undefined;
  /** For `path.cwd`. */
  readonly workingDirectory?: string | undefined;
  /** For expressions that are evaluated while loading. */
  readonly functions?: FunctionTable;
}

export interface ModuleRequest {
  /** Of the module that is called. */
  readonly path: ModulePath;
  readonly call: ModuleCall;
  /** Of the calling module. */
  readonly parentDirectory: string;
}
export interface ResolvedModule {
  readonly directory: string;
  readonly version?: string;
}
/**
 * Find or install a called module; `undefined` when there is none, which `diags` then tells. A call whose source is
 * wrong has no `sourceAddress`; that is told already.
 */
export type ResolveModule = (
  request: ModuleRequest,
  diags: DiagnosticSink,
) => ResolvedModule | undefined | Promise<ResolvedModule | undefined>;

export interface LoadedConfig {
  readonly root: ModuleNode;
  /** The errors of the root module's own files: what they say of the backend may be missing. */
  readonly rootErrors: readonly Diagnostic[];
  /** The text of each file, by its name as in source ranges. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
  /** OpenTofu: evaluates arguments of the root module that are needed before planning, such as those of the backend. */
  readonly evaluator: StaticContext;
}

/**
 * Load the configuration in a directory with all modules that it calls. The tree is there even when there are errors,
 * as far as it could be read. Called modules are not looked at when the files of the root have errors, unless asked for.
 */
export async function loadConfig(given: string, options: LoadOptions): Promise<WithDiagnostics<LoadedConfig>> {
  const directory = joinablePath(given);
  const diags = new DiagnosticList();
  const loader = new TreeLoader(directory, options);
  const draft = await loader.loadRoot(diags);
  const draftIsFine = !diags.hasErrors;
  const goesOn =
    hasFeature(loader.context.dialect, "loadsPastFailedSources") && options.forOperation === true && draftIsFine;
  const isInstalling =
    options.forInstalling === true && hasFeature(loader.context.dialect, "installsDespiteRootErrors");
  let rootIsFine = false;
  const errorsSoFar = () =>
    diags.items.filter(({ severity, extra }) => severity === "error" && extra?.kind !== "programFailure");
  let rootErrors = errorsSoFar();
  const mayGoOn = () => {
    // The state can be read without the variables that module sources need.
    if (!hasFeature(options.dialect, "moduleSourceVariables")) rootErrors = errorsSoFar();
    rootIsFine = !diags.hasErrors;
    return rootIsFine || isInstalling || goesOn || options.forAnalysis === true;
  };
  const enclosing = new Set([await loader.identify(directory)]);
  const { download } = options;
  const root = await loader.buildNode(
    {
      path: rootModule,
      directory,
      top: directory,
      draft,
      inputs: rootInputs(options),
      enclosing,
      earlier: Promise.resolve(),
      download,
    },
    mayGoOn,
    diags,
  );
  // Terraform 1.11 looks at providers although something is wrong with called modules.
  const mayCheckProviders = hasFeature(options.dialect, "moduleSourceVariables") ? !diags.hasErrors : rootIsFine;
  if (mayCheckProviders) validateProviderConfigs(root.node, loader.context, diags);
  if (!diags.hasErrors) checkImportProviders(root.node, diags);
  if (!diags.hasErrors && !hasFeature(loader.context.dialect, "incompatibleModuleHidesErrors"))
    checkRequiredVersions(root.node, loader.context, diags);
  const versions = new DiagnosticList();
  if (isInstalling) checkRequiredVersions(root.node, loader.context, versions);
  const value = { root: root.node, rootErrors, sources: loader.sources, evaluator: root.evaluator };
  return { value, diagnostics: versions.hasErrors ? versions.items : diags.items };
}

const noChildren: ReadonlyMap<string, ModuleNode> = new Map();

function rootInputs(options: LoadOptions): StaticModule["inputs"] {
  return options.rootInputs ?? ((variable) => variable.default);
}

/** A module whose files are read, on its way into the tree. */
interface PendingModule {
  readonly path: ModulePath;
  readonly directory: string;
  /** The directory of the root or the download from which local calls lead to this module. */
  readonly top: string;
  readonly draft: ModuleDraft;
  readonly inputs: StaticModule["inputs"];
  /** Directories of the modules on the way to this one, its own included. */
  readonly enclosing: ReadonlySet<string>;
  /** Settles when all modules before this one in the tree are loaded. */
  readonly earlier: Promise<unknown>;
  readonly call?: ModuleCall;
  readonly download: ModuleDownload | undefined;
  readonly ignoresDeprecations?: boolean;
  readonly version?: string;
}

interface BuiltNode {
  readonly node: ModuleNode;
  readonly evaluator: StaticContext;
}

/**
 * Reads each directory once, however many calls lead to it; what is wrong there is told for each of them, save for syntax
 * errors.
 */
class TreeLoader {
  readonly context: DecodeContext;
  readonly sources: Sources = new Map();
  readonly #options: LoadOptions;
  readonly #surroundings: StaticSurroundings;
  readonly #directories = new Map<string, Promise<LoadedFiles | undefined>>();
  readonly #realPaths = new Map<string, Promise<string | undefined> | undefined>();
  readonly #downloadedFiles = new DownloadedFiles();
  readonly #callLimit: CallLimit;
  #rootRules: readonly LifecycleRuleConfig[] = [];

  constructor(rootDirectory: string, options: LoadOptions) {
    this.context = {
      dialect: options.dialect,
      stateStores: options.stateStores === true,
      isOverride: false,
      deferred: new DiagnosticList(),
    };
    this.#options = options;
    this.#callLimit = new CallLimit(options.files, this.context);
    this.#surroundings = {
      dialect: options.dialect,
      workspace: options.workspace ?? "default",
      rootDirectory,
      workingDirectory: withSlashes(options.workingDirectory ?? rootDirectory),
      ...(options.functions && { functions: options.functions }),
    };
  }

  async loadRoot(diags: DiagnosticSink): Promise<ModuleDraft> {
    const { rootDirectory } = this.#surroundings;
    const queryFiles = this.#options.queryFiles === true && hasFeature(this.context.dialect, "queries");
    const draft = await this.#loadDirectory(rootDirectory, this.#options.download, diags, { isRoot: true, queryFiles });
    this.#rootRules = draft?.lifecycleRules ?? [];
    if (draft !== undefined) return draft;
    const detail = `Cannot list the files in "${rootDirectory}". Check the path and its permissions.`;
    diags.add({ severity: "error", summary: "Failed to read module directory", detail });
    return emptyDraft();
  }

  async buildNode(pending: PendingModule, mayLoadCalls: () => boolean, diags: DiagnosticList): Promise<BuiltNode> {
    const { path, directory, draft, call, version } = pending;
    const variables = new Map([...draft.variables].map(([name, block]) => [name, buildVariable(block)]));
    const early = { ...pending, variables, locals: draft.locals, callRange: call?.range };
    const attempt = () => evaluateEarly(early, this.#surroundings, this.context);
    const { value, diagnostics } = await retryWithInputs(attempt, this.#options.askForInputs);
    const hasConstants = hasFeature(this.context.dialect, "constModuleSources");
    if (!hasConstants || !diags.hasErrors) diags.addAll(diagnostics);
    const { calls, requiredProviders, evaluator, callEvaluator } = value;
    const module = buildModule(
      { ...draft, requiredProviders },
      { variables, moduleCalls: calls },
      directory,
      this.context,
    );
    // Nothing is installed on the basis of a constant that is missing or invalid.
    const isBlocked = hasConstants && diags.hasErrors && this.#options.forAnalysis !== true;
    const children =
      mayLoadCalls() && !isBlocked ? await this.#loadChildren(module, pending, callEvaluator, diags) : noChildren;
    const node: ModuleNode = {
      path,
      module,
      children,
      ...(call && { call }),
      ...(pending.ignoresDeprecations === true && { ignoresDeprecations: true }),
      ...(version !== undefined && { version }),
    };
    return { node: draft.stack?.connectProviders(node, diags) ?? node, evaluator };
  }

  /**
   * Directories are read at the same time. A call that names a folder of another call's download comes after its ordinary
   * siblings, and waits for all modules before it in the tree.
   */
  async #loadChildren(
    module: Module,
    parent: PendingModule,
    evaluator: CallEvaluator,
    diags: DiagnosticSink,
  ): Promise<ReadonlyMap<string, ModuleNode>> {
    const load = async (call: ModuleCall, earlier: Promise<unknown>) => {
      if (namesDownload(call)) await earlier;
      const problems = new DiagnosticList();
      const node = await this.#loadChild(call, { parent, earlier }, evaluator, problems);
      this.#options.onLoaded?.(childModule(parent.path, call.name));
      return { name: call.name, node, problems };
    };
    const calls = [...module.moduleCalls.values()].sort(byName);
    const loading = [];
    let { earlier } = parent;
    for (const call of [...calls.filter((each) => !namesDownload(each)), ...calls.filter(namesDownload)]) {
      const child = load(call, earlier);
      loading.push(child);
      earlier = Promise.allSettled([earlier, child]);
    }
    const loaded = (await Promise.all(loading)).sort(byName);
    const children = new Map<string, ModuleNode>();
    for (const { name, node, problems } of loaded) {
      problems.addTo(diags);
      if (node !== undefined) children.set(name, node);
    }
    return children;
  }

  async #loadChild(
    call: ModuleCall,
    { parent, earlier }: { readonly parent: PendingModule; readonly earlier: Promise<unknown> },
    evaluator: CallEvaluator,
    diags: DiagnosticList,
  ): Promise<ModuleNode | undefined> {
    if (!(await this.#callLimit.admits(call, parent.top, diags))) return undefined;
    const path = childModule(parent.path, call.name);
    const request = { path, call, parentDirectory: parent.directory };
    const found = await this.#options.resolveModule(request, diags);
    if (found === undefined) return undefined;
    const resolved = { ...found, directory: joinablePath(found.directory) };
    const enclosing = await this.#withDirectory(resolved.directory, parent, call, diags);
    if (enclosing === undefined) return undefined;
    const isLocal = call.sourceAddress?.kind === "local";
    const download = isLocal ? parent.download : { source: call.source, range: call.sourceRange };
    const draft = await this.#loadDirectory(resolved.directory, download, diags);
    if (draft === undefined) {
      const command = `${commandOf(this.context.dialect)} init`;
      const advice =
        download || namesDownload(call) ? `Run "${command}" to install it.` : 'Correct the path in "source".';
      const detail = `Cannot list this module's files in ${resolved.directory}. ${advice}`;
      const extra = { kind: "missingModule" } as const;
      diags.add({ severity: "error", summary: "Module not installed", detail, subject: call.range, extra });
      return undefined;
    }
    const { stack } = parent.draft;
    const called = stack?.bindComponent(call, draft) ?? { call, draft };
    const inputs = evaluator.inputsFromCall(call.name, called.call.body);
    const ignoresDeprecations = parent.ignoresDeprecations === true || call.ignoreNestedDeprecations === true;
    const top = isLocal ? parent.top : resolved.directory;
    const pending = { path, top, inputs, enclosing, earlier, download, ignoresDeprecations, ...called, ...resolved };
    const { node } = await this.buildNode(pending, () => true, diags);
    checkChild(node, this.#rootRules, stack?.context ?? this.context, diags);
    return node;
  }

  async #loadDirectory(
    directory: string,
    download: ModuleDownload | undefined,
    diags: DiagnosticSink,
    role = { isRoot: false, queryFiles: false },
  ): Promise<ModuleDraft | undefined> {
    const known = this.#directories.get(directory);
    const { files, loadProgram, forAnalysis, deploymentBackend } = this.#options;
    const downloadedFiles = download && this.#downloadedFiles;
    const options = {
      ...this.context,
      ...role,
      loadProgram,
      download,
      downloadedFiles,
      forAnalysis,
      deploymentBackend,
    };
    const loading = known ?? loadModuleFiles(directory, files, options, this.sources);
    this.#directories.set(directory, loading);
    const loaded = await loading;
    if (loaded === undefined) return undefined;
    const { draft, syntaxProblems, problems } = loaded;
    for (const problem of known === undefined ? [...syntaxProblems, ...problems] : problems) diags.add(problem);
    return draft;
  }

  /** The same for all names of a directory. `init` records no directory where it found none; that is told later. */
  async identify(directory: string): Promise<string> {
    if (directory === "") return "";
    const realPath = this.#realPaths.get(directory) ?? this.#options.files.realPath?.(directory);
    this.#realPaths.set(directory, realPath);
    return (await realPath) ?? cleanPath(directory);
  }

  /** The directories around a called module. `undefined`, and reported, where calls would go on without end. */
  async #withDirectory(
    directory: string,
    { enclosing }: PendingModule,
    { range, name }: ModuleCall,
    diags: DiagnosticSink,
  ): Promise<ReadonlySet<string> | undefined> {
    const identity = await this.identify(directory);
    if (!enclosing.has(identity) && enclosing.size < maxDepth) return new Set([...enclosing, identity]);
    const detail = enclosing.has(identity)
      ? `The call "${name}" is in the directory that it calls, ${cleanPath(directory)}, or in a module that is called from there, so modules would be called without end.`
      : `The call "${name}" is inside of ${maxDepth} modules already. Modules that call themselves are called without end.`;
    diags.add({ severity: "error", summary: "Module calls itself", detail, subject: range });
    return undefined;
  }
}

const maxDepth = 200;

/** Whether the source is a folder that `init` downloads for another call, such as `./.terraform/modules/library/network`. */
function namesDownload({ sourceAddress }: ModuleCall): boolean {
  return sourceAddress?.kind === "local" && sourceAddress.path.includes(".terraform/modules/");
}

function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return a.name < b.name ? -1 : 1;
}

/** Some things only the root module can say. */
function checkChild(
  node: ModuleNode,
  rootRules: readonly LifecycleRuleConfig[],
  context: DecodeContext,
  diags: DiagnosticSink,
): void {
  const { backend, cloud, imports } = node.module;
  const noEffect =
    "Only the root module decides where state is stored, so this block has no effect. Remove it, unless the module is also run on its own.";
  if (backend !== undefined)
    diags.add({
      severity: "warning",
      summary: "Backend configuration ignored",
      detail: noEffect,
      subject: backend.range,
    });
  if (cloud !== undefined && hasFeature(context.dialect, "cloudBlockIgnoredWarning"))
    diags.add({ severity: "warning", summary: "Cloud configuration ignored", detail: noEffect, subject: cloud.range });
  const [rule] = node.module.lifecycleRules ?? [];
  const prefix = formatModule(node.path);
  if (rule !== undefined && !rootRules.some(({ pattern }) => pattern.text.startsWith(prefix))) {
    const detail = `Only the root module's landform.hcl counts, so these rules have no effect here. Copy them there, and start each pattern with ${prefix}.`;
    diags.add({ severity: "warning", summary: "Lifecycle rules ignored", detail, subject: rule.range });
  }
  const [first] = imports;
  if (first === undefined || hasFeature(context.dialect, "importsInModules")) return;
  const detail = `This import block is in ${formatModule(node.path)}. Move it to the root module, and start its "to" address with the module's path.`;
  const note = featureNote("importsInModules", "import blocks in called modules", context.dialect);
  diags.add({ severity: "error", summary: "Invalid import configuration", detail, note, subject: first.range });
}
