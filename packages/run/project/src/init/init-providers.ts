import {
  formatProvider,
  formatProviderForDisplay,
  isBuiltInProvider,
  type Provider,
  providersEqual,
} from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import {
  type CliConfig,
  type DownloadProgress,
  type EmbeddedProvider,
  embeddedProviderFor,
  type InstallationMethod,
  type InstallEvent,
  impliedMethods,
  impliedMirrors,
  installProviders,
  type LockFile,
  mirrorMethods,
  type ProviderGate,
  type ProviderLock,
  type ProviderRequirement,
  providerConstraints,
  providerRequirements,
  ServiceHosts,
  type SharedDownloads,
  unmetConstraints,
  withPredecessorLocks,
} from "@landform/installer";
import type { State } from "@landform/state";
import type { ProcessEnvironment } from "@landform/system";
import { operationCanceled } from "../cancellation.js";
import { hasPartialProgram } from "../programs/partial-programs.js";
import type { Project } from "../project.js";
import { devOverrideInitWarnings } from "../providers/dev-override-warning.js";
import { embeddedVersion, locksEmbedded } from "../providers/embedded-locks.js";
import { translateProviders } from "../providers/translate-providers.js";
import { defaultTestDirectory, testModuleRoots } from "../test-runner/test-modules.js";
import { findBackendHost } from "./backend-host.js";

export interface InitProvidersOptions {
  readonly state?: State;
  /** Install only this provider and keep the other selections, as a state store needs before the state can be read. */
  readonly only?: Provider;
  readonly testDirectory?: string;
  readonly upgrade?: boolean;
  /** `-plugin-dir`: look in these directories and nowhere else. */
  readonly pluginDirectories?: readonly string[];
  /** The directory that the program was started in. Implicit search directories are relative to it. */
  readonly launchDirectory: string;
  readonly env: ProcessEnvironment;
  readonly downloads?: SharedDownloads | undefined;
  /** Cancels downloads. */
  readonly signal?: AbortSignal | undefined;
  readonly gate?: ProviderGate | undefined;
  readonly onEvent?: (event: ProviderEvent) => void;
  readonly onDownload?: (progress: DownloadProgress) => void;
}

export type ProviderEvent =
  | InstallEvent
  | { readonly kind: "builtIn"; readonly provider: Provider }
  /** Nothing is installed: the provider is part of landform. `version` is the release that it stands in for. */
  | {
      readonly kind: "embedded";
      readonly provider: Provider;
      readonly version: string;
      /** The provider is the user's own code, which also runs in this process. */
      readonly isOwn?: true;
      /** No registry was asked, so the lock file gets no entry for it. */
      readonly isUnlocked?: true;
    };

export interface InitializedProviders {
  readonly locks: LockFile;
  readonly incomplete: readonly Provider[];
  /** An installed package was signed by a third party. */
  readonly isSignedByOthers: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Find every provider that the configuration, its tests and the state need, and install those that are programs.
 * A package wins over the embedded provider of the same name, which is used only if none can be obtained, or on a first
 * `init` that has no reason to ask a registry.
 */
export async function initProviders(project: Project, options: InitProvidersOptions): Promise<InitializedProviders> {
  const { dialect, cliConfig } = project;
  const { packages, resolve } = project.providerSetup;
  const locks = withPredecessorLocks(project.lockFile, dialect);
  const diagnostics: Diagnostic[] = [...devOverrideInitWarnings(cliConfig, dialect), ...locks.diagnostics];
  const toInstall: ProviderRequirement[] = [];
  const skipsOverrides = hasFeature(dialect, "initSkipsDevOverrides");
  const keptLocks = new Map<string, ProviderLock>();
  // Other tools, and colleagues without the override, still need the selection.
  const keepLock = (provider: Provider): void => {
    const lock = locks.value.get(formatProvider(provider));
    if (lock !== undefined) keptLocks.set(formatProvider(provider), lock);
  };
  const emit = (event: ProviderEvent): void => {
    project.log.debug?.(`provider ${formatProvider(event.provider)}: ${event.kind}`);
    options.onEvent?.(event);
  };
  const testModules = await testModuleRoots(project, options.testDirectory ?? defaultTestDirectory);
  const state = options.state && translateProviders(project, options.state);
  for (const requirement of providerRequirements(project.root, state, testModules).values()) {
    const { provider } = requirement;
    if (options.only !== undefined && !providersEqual(provider, options.only)) continue;
    const own = embeddedProviderFor(provider, project.providerSetup.own);
    if (isBuiltInProvider(provider)) {
      const problem = builtInProblem(requirement, project);
      if (problem === undefined) emit({ kind: "builtIn", provider });
      else diagnostics.push(problem);
    } else if (own !== undefined && isMetBy(requirement, own)) {
      emit({ kind: "embedded", provider, version: own.version ?? "", isOwn: true });
      keepLock(provider);
    } else if (skipsOverrides && cliConfig.devOverrides.has(formatProvider(provider))) {
      keepLock(provider);
    } else if (resolve(provider)?.kind !== "reattached") {
      toInstall.push(requirement);
    }
  }
  const isLocking = options.upgrade === true || options.pluginDirectories !== undefined || locksEmbedded(project);
  const installed = await installProviders({
    requirements: toInstall,
    constraintsOn: (provider) => [project.root, ...testModules].flatMap((root) => providerConstraints(root, provider)),
    locks: locks.value,
    methods: installationMethods(cliConfig, project, options),
    hosts: new ServiceHosts({
      dialect,
      env: options.env,
      cliConfig,
      signal: options.signal,
      backendHost: () => findBackendHost(project),
    }),
    env: options.env,
    upgrade: options.upgrade === true,
    directory: project.dataDirectory.providers,
    platform: packages.platform,
    hasher: packages.hasher,
    dialect,
    downloads: options.downloads,
    mayBreakLocks: cliConfig.mayBreakLocks,
    ...(cliConfig.sharedDirectory !== undefined && { sharedDirectory: cliConfig.sharedDirectory }),
    embeddedVersion: (requirement) => embeddedVersion(project, requirement),
    locksEmbedded: isLocking,
    gate: options.gate,
    onEvent: emit,
    onDownload: options.onDownload,
  });
  // An interrupted request looks like a source that is down, which must not select an embedded provider.
  if (options.signal?.aborted) diagnostics.push(operationCanceled);
  for (const requirement of installed.standIns) {
    const version = embeddedVersion(project, requirement) ?? "";
    emit({
      kind: "embedded",
      provider: requirement.provider,
      version,
      ...(installed.isEmbeddedOnly && { isUnlocked: true }),
    });
  }
  // A program that has failed may need the other providers further down.
  const isComplete = options.only === undefined && !hasPartialProgram(project.root);
  const selected = new Map([...(isComplete ? keptLocks : locks.value), ...installed.locks]);
  return { ...installed, locks: selected, diagnostics: [...diagnostics, ...installed.diagnostics] };
}

function isMetBy(requirement: ProviderRequirement, embedded: EmbeddedProvider): boolean {
  return unmetConstraints(embedded, requirement.constraints).length === 0;
}

function builtInProblem(
  { provider, constraints }: ProviderRequirement,
  { dialect, providerSetup }: Pick<Project, "dialect" | "providerSetup">,
): Diagnostic | undefined {
  const isKnown = embeddedProviderFor(provider, providerSetup.embedded) !== undefined;
  if (isKnown && constraints.length === 0) return undefined;
  const reason = isKnown
    ? "a built-in provider has no versions, so remove its version constraint"
    : `this ${dialect.productName} release has no built-in provider named "${provider.type}"`;
  return {
    severity: "error",
    summary: "Invalid dependency on built-in provider",
    detail: `Cannot use ${formatProviderForDisplay(provider, dialect.registryHost)}: ${reason}.`,
  };
}

/** Where `init` looks for providers. */
export function installationMethods(
  { methods }: CliConfig,
  { dialect }: Pick<Project, "dialect">,
  {
    pluginDirectories,
    env,
    launchDirectory,
  }: Pick<InitProvidersOptions, "pluginDirectories" | "env" | "launchDirectory">,
): readonly InstallationMethod[] {
  if (pluginDirectories !== undefined) return mirrorMethods(pluginDirectories);
  return methods ?? impliedMethods(impliedMirrors(env, dialect, launchDirectory));
}
