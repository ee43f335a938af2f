import path from "node:path";
import process from "node:process";
import { type LoadOptions, loadConfig, type ResolveModule, resolveInstalledModules } from "@landform/config";
import {
  type Diagnostic,
  type DiagnosticSink,
  once,
  silentLog,
  traced,
  type WithDiagnostics,
} from "@landform/diagnostics";
import { workingDirectory } from "@landform/diagnostics/node";
import { hasFeature, languageOf, withFeatures } from "@landform/dialect";
import { findEncryption } from "@landform/encryption";
import { ProviderInputs } from "@landform/engine";
import { sourceLookup } from "@landform/hcl";
import {
  type DataDirectory,
  dataDirectoryOf,
  emptyCliConfig,
  lockFileName,
  type ModuleInstaller,
  PackageHasher,
  platformOf,
  readLockFile,
  readModuleManifest,
  type SelectedPackages,
  userCacheDirectory,
} from "@landform/installer";
import { functionTable } from "@landform/lang";
import { mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import { createServiceFinder } from "./backend/service-finder.js";
import { withServiceInputsRequired } from "./deployment.js";
import { hasExperiment } from "./experiments.js";
import { functionAccess } from "./function-access.js";
import { earlyInputs } from "./inputs/early-inputs.js";
import { programLoader, withInlineProgram } from "./programs/lazy-programs.js";
import type { Project } from "./project.js";
import type { ProjectOptions } from "./project-options.js";
import { locksForPlan } from "./providers/embedded-locks.js";
import { embeddedProviders } from "./providers/embedded-providers.js";
import { guardGivenProviders } from "./providers/given-providers.js";
import { openProviders, schemaCacheDirectory } from "./providers/open-providers.js";
import { parseReattachedProviders } from "./providers/reattach-providers.js";
import { createProviderResolver } from "./providers/resolve-provider.js";
import { sourceProviders } from "./providers/source-providers.js";
import { listRoot } from "./root-listing.js";
import { sensitiveInputsOf } from "./variable-option.js";

/**
 * Load the configuration in a directory. After errors the project is partial: check the diagnostics before using it.
 */
export function openProject(options: ProjectOptions): Promise<WithDiagnostics<Project>> {
  // A query stores nothing, so it needs no setting.
  const given = options.queryFiles ? { ...options, dialect: withFeatures(options.dialect, ["query"]) } : options;
  return traced(options.log?.tracer, "Load configuration", {}, () => loadProject(given));
}

async function loadProject(options: ProjectOptions): Promise<WithDiagnostics<Project>> {
  const { dialect, directory = ".", workspace = "default", log = silentLog, deployment } = options;
  // What programs set, such as a region from a .env file, is for this project alone. They set the process's own by themselves.
  const env = options.env === process.env ? options.env : mergeEnvironments(options.env ?? {}, {});
  const onProgramEnvironment = (changes: ProcessEnvironment): void =>
    void (env === options.env || Object.assign(env, mergeEnvironments(env, changes)));
  const { modules, locks: givenLocks, providersDirectory } = options.aside ?? {};
  const dataDirectory = {
    ...dataDirectoryOf(directory, env),
    ...(providersDirectory && { providers: providersDirectory }),
  };
  const [listing, manifest, lockFile] = await Promise.all([
    listRoot(options),
    modules ? { value: modules, diagnostics: [] } : readModuleManifest(dataDirectory.modulesManifest, directory),
    givenLocks ? { value: givenLocks, diagnostics: [] } : readLockFile(`${directory}/${lockFileName}`),
  ]);
  const { installer } = options;
  const resolveInstalled: ResolveModule =
    installer?.resolveModule ?? resolveInstalledModules(manifest.value.values(), { dialect });
  const resolveOwn = installer === undefined ? options.resolveModule : undefined;
  const resolveModule = resolveOwn ?? (options.files ? withLocalModules(resolveInstalled) : resolveInstalled);
  const files = withInlineProgram(listing.files, options);
  const access = { ...functionAccess, ...(options.fileAccess && { files: options.fileAccess }) };
  const inputs = await earlyInputs(options, listing.names);
  const { rootInputs, askForInputs } = inputs;
  const pureOnly = hasFeature(dialect, "constModuleSources");
  const loadProgram = programLoader({ ...options, onProgramEnvironment });
  const rootDirectory = options.configDirectory ?? directory;
  const loadOptions: LoadOptions = {
    dialect,
    stateStores: hasExperiment(env, "state-stores"),
    deploymentBackend: options.deploymentBackend ?? deployment?.backend,
    files,
    resolveModule,
    loadProgram,
    forInstalling: (installer ?? options.resolveModule) !== undefined,
    ...(options.forOperation && { forOperation: true }),
    ...(options.queryFiles && { queryFiles: true }),
    ...(installer && { onLoaded: installer.onLoaded }),
    rootInputs,
    askForInputs,
    workspace,
    workingDirectory: path.resolve(workingDirectory(), directory),
    functions: functionTable({ dialect: languageOf(dialect), baseDirectory: directory, pureOnly, ...access }),
  };
  const loaded = await loadConfig(rootDirectory, loadOptions);
  const { evaluator } = loaded.value;
  const config = loaded.value.root.module.encryption;
  const encryption =
    options.encryption ?? once(() => findEncryption({ config, evaluator, askForInputs, env, dialect, directory }));
  const reattached = parseReattachedProviders(env.TF_REATTACH_PROVIDERS, dialect.registryHost);
  const listed = await sourceProviders(loaded.value.root, { directory, dialect, env, names: listing.names });
  const diagnostics: readonly Diagnostic[] = [
    ...manifest.diagnostics,
    ...lockFile.diagnostics,
    ...reattached.diagnostics,
    ...listed.diagnostics,
    ...loaded.diagnostics,
    ...inputs.diagnostics,
  ];
  const { cliConfig = emptyCliConfig, onNotice } = options;
  const findService = createServiceFinder({ dialect, env, cliConfig });
  const given = await guardGivenProviders(options.providers ?? [], listed.strayErrors, env);
  const own = [...given.providers, ...listed.value];
  const stateReads: Project["stateReads"] = options.stateReads ?? new Map();
  const onOutputs = stateReads.set.bind(stateReads);
  const embedded = embeddedProviders({ dialect, env, log, directory, encryption, findService, onNotice, onOutputs });
  const packages = selectedPackages(dataDirectory, env);
  const locks =
    options.plannedLocks === undefined
      ? lockFile.value
      : locksForPlan(lockFile.value, options.plannedLocks, loaded.value.root, embedded);
  const resolve = await createProviderResolver({
    own,
    embedded,
    reattached: reattached.value,
    packages,
    cliConfig,
    locks,
  });
  const { variables: declared } = loaded.value.root.module;
  const sensitiveInputs = new Map([...sensitiveInputsOf(options.variables)].filter(([name]) => declared.has(name)));
  options.otherStates?.onSensitiveInputs?.(sensitiveInputs);
  const value: Project = {
    ...loaded.value,
    ...(deployment && { deployment, root: withServiceInputsRequired(loaded.value.root, deployment) }),
    loadErrors: diagnostics.filter(({ severity }) => severity === "error"),
    dialect,
    directory,
    workspace,
    instance: options.instance,
    findStage: options.findStage,
    lockDirectory: options.lockDirectory,
    formerDirectory: options.formerDirectory,
    environmentPlaces: options.environmentPlaces,
    dataDirectory,
    lockFile: locks,
    files,
    loadProgram,
    loadWith: (knownVariables) =>
      loadConfig(rootDirectory, { ...loadOptions, loadProgram: programLoader({ ...options, knownVariables }) }),
    functionAccess: access,
    cliConfig,
    backendAccess: {
      findService,
      readOnly: options.readOnlyBackend === true,
      override: options.backend && { kind: "own", backend: options.backend },
    },
    providerSetup: {
      resolve,
      own,
      sourceFiles: [...listed.sources.keys()],
      strayErrors: given.strayErrors,
      embedded,
      packages,
      inputs: options.askProviderArgument && new ProviderInputs(options.askProviderArgument),
      pluginLog: options.pluginLog,
    },
    providers: openProviders({
      resolve,
      packages,
      directory,
      env,
      schemaDirectory: schemaCacheDirectory(env),
      ...(options.pluginLog && { log: options.pluginLog }),
    }),
    env,
    encryption,
    askForInputs,
    log,
    showSensitive: options.showSensitive === true,
    onNotice,
    ...(options.otherStates && { otherStates: options.otherStates }),
    ...(sensitiveInputs.size > 0 && { sensitiveInputs }),
    ownMarks: {},
    stateReads,
    lookup: sourceLookup(
      new Map([...listed.sources, ...loaded.value.sources, ...inputs.sources, ...(deployment?.sources ?? [])]),
    ),
  };
  return { value, diagnostics };
}

/** The installer looks for local modules on disk, so those of another file system are found by their paths alone. */
export function withLocalModules<Request extends Parameters<ModuleInstaller["resolveModule"]>[0], Result>(
  resolveRemote: (request: Request, diags: DiagnosticSink) => Result,
): (request: Request, diags: DiagnosticSink) => Result | { readonly directory: string } {
  return (request, diags) => {
    const source = request.call.sourceAddress;
    return source?.kind === "local"
      ? { directory: path.posix.join(request.parentDirectory, source.path) }
      : resolveRemote(request, diags);
  };
}

function selectedPackages(dataDirectory: DataDirectory, env: ProcessEnvironment): SelectedPackages {
  const hasher = new PackageHasher(path.join(userCacheDirectory(env), "package-hashes"));
  return { dataDirectory, platform: platformOf(process), hasher };
}
