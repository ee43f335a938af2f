import path from "node:path";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  loadCliConfig,
  type ModuleEvent,
  type ModuleInstaller,
  type SharedDownloads,
  writeModuleManifest,
} from "@landform/installer";
import type { LockOptions } from "@landform/state";
import { stateStoreProvider } from "../backend/backend-block.js";
import {
  checkSelectedWorkspace,
  forgetRefusedWorkspaces,
  withoutCreatingWorkspace,
} from "../backend/missing-workspace.js";
import { operationCanceled } from "../cancellation.js";
import { initBackend } from "../migration/init-backend.js";
import type { MigrationAnswer } from "../migration/migrate-states.js";
import { openProject } from "../open-project.js";
import { ownBackend, type Project } from "../project.js";
import type { ProjectOptions } from "../project-options.js";
import { legacyProviderProblems } from "../providers/check-providers.js";
import { saveLocks } from "../providers/save-locks.js";
import { StateSession } from "../state/state-session.js";
import { defaultTestDirectory } from "../test-runner/test-modules.js";
import { type InitProvidersOptions, initProviders, type ProviderEvent } from "./init-providers.js";
import { installProjectModules } from "./install-project-modules.js";
import { openModuleInstaller } from "./open-module-installer.js";
import { settleWorkspace } from "./settle-workspace.js";

export interface InitOptions extends Omit<ProjectOptions, "installer" | "resolveModule"> {
  /** Choose the newest versions that the configuration allows. */
  readonly upgrade?: boolean;
  /** Backend arguments, each `NAME=VALUE` or the path of a file of arguments. */
  readonly backendConfig?: readonly string[];
  /**
   * How to handle a changed backend: `copyStates` migrates and overwrites, `forget` ignores the old backend. By
   * default a change is an error.
   */
  readonly changedBackend?: "copyStates" | "forget";
  /** Create the workspace if it is missing, even beside others. Set it for one that the roots file declares. */
  readonly allowsNewWorkspace?: boolean;
  /** Another root only wants to read the state. A missing workspace is then not created, and the reader reports it. */
  readonly isForReader?: boolean;
  /** How long to wait for state locks during a migration. */
  readonly lockTimeoutMs?: number;
  readonly onLockWait?: LockOptions["onWait"];
  /** Fail instead of changing the dependency lock file or the module lock file. */
  readonly readOnlyLockFile?: boolean;
  /** Look for provider packages in these directories and nowhere else. */
  readonly pluginDirectories?: readonly string[];
  /** Shares modules and providers with the other roots of one command. */
  readonly downloads?: SharedDownloads | undefined;
  /** Cancels downloads and skips the remaining steps. A state migration that has started is completed. */
  readonly signal?: AbortSignal | undefined;
  readonly onModule?: (event: ModuleEvent) => void;
  readonly onProvider?: (event: ProviderEvent) => void;
}

/**
 * Install modules, set up the backend, install providers and update the lock file, like `init`. Returns a project
 * ready to plan, or a partial one after errors. Its workspace is the one that a `cloud` block selects.
 */
export async function initProject(options: InitOptions): Promise<WithDiagnostics<Project>> {
  // Without `env`, the user's home directory is not consulted either.
  if (options.cliConfig !== undefined || options.env === undefined) return initialize(options);
  const { value: cliConfig, problems } = await loadCliConfig(options.env, options.dialect, options.directory);
  const { value, diagnostics } = await initialize({ ...options, cliConfig });
  return { value, diagnostics: [...problems.file, ...problems.installation, ...diagnostics] };
}

async function initialize(options: InitOptions): Promise<WithDiagnostics<Project>> {
  const { onModule, ...projectOptions } = options;
  const installer = await openModuleInstaller({
    ...projectOptions,
    mayFetch: true,
    lockMode: options.readOnlyLockFile ? "readonly" : "update",
    ...(onModule && { onEvent: onModule }),
  });
  const { value: loaded, diagnostics } = await withStoreProvider(
    await installProjectModules(options, installer, defaultTestDirectory),
    options,
    installer,
  );
  if (hasErrors(diagnostics)) {
    // The next choice of a dialect finds the constraints of downloaded modules through the manifest.
    const isAboutVersion = diagnostics.some(({ extra }) => extra?.kind === "requiredVersion");
    const unrecorded = isAboutVersion ? await recordModules(loaded, options, installer) : [];
    return { value: loaded, diagnostics: unlessCanceled([...diagnostics, ...unrecorded], options) };
  }
  const problems: Diagnostic[] = [];
  let project = loaded;
  const chooseWorkspace: Step = async () => {
    const { value: workspace, diagnostics: found } = await settleWorkspace(project);
    project = { ...project, workspace };
    const refusal = options.allowsNewWorkspace
      ? forgetRefusedWorkspaces(project)
      : await checkSelectedWorkspace(project);
    // The refusal is recorded all the same, so that this `init` does not let the root's own commands create the workspace.
    return options.isForReader ? found : [...found, ...refusal];
  };
  for (const step of [recordModules, prepareEncryption, setUpBackend, chooseWorkspace, installProvidersOf]) {
    problems.push(...(options.signal?.aborted ? [operationCanceled] : await step(project, options, installer)));
    if (hasErrors(problems)) return { value: loaded, diagnostics: [...diagnostics, ...problems] };
  }
  // Opening a project reads the selected packages. It also repeats all diagnostics of the configuration.
  const opened = await openProject({ ...options, workspace: project.workspace });
  return { value: opened.value, diagnostics: [...opened.diagnostics, ...problems] };
}

/** The provider of a state store is installed before the backend is set up, and the project is opened again to find it. */
async function withStoreProvider(
  loaded: WithDiagnostics<Project>,
  options: InitOptions,
  installer: ModuleInstaller,
): Promise<WithDiagnostics<Project>> {
  const { value: project } = loaded;
  const only = stateStoreProvider(project);
  if (only === undefined || hasErrors(loaded.diagnostics)) return loaded;
  const diagnostics = [
    ...(await recordModules(project, options, installer)),
    ...(await install(project, options, { only })),
  ];
  return hasErrors(diagnostics) ? { value: project, diagnostics } : openProject(options);
}

type Step = (project: Project, options: InitOptions, installer: ModuleInstaller) => Promise<readonly Diagnostic[]>;

const recordModules: Step = async ({ root, dataDirectory, directory }, _options, { isUsed, records }) => {
  const isNeeded = root.module.moduleCalls.size > 0 || isUsed;
  return isNeeded ? writeModuleManifest(dataDirectory.modulesManifest, records, directory) : [];
};

/** Check the encryption settings before any state is written. */
const prepareEncryption: Step = async ({ encryption }) => {
  const { value, diagnostics } = await encryption();
  return value === undefined ? diagnostics : value.prepare();
};

const setUpBackend: Step = async (project, { backendConfig = [], changedBackend, lockTimeoutMs = 0, onLockWait }) => {
  if (ownBackend(project) !== undefined) return [];
  const answer: MigrationAnswer = changedBackend === "copyStates" ? "yes" : { undecided: "nobody can be asked" };
  const { diagnostics } = await initBackend(project, {
    configOptions: backendConfig,
    reconfigure: changedBackend === "forget",
    migrate: changedBackend === "copyStates",
    lock: { timeoutMs: lockTimeoutMs, onWait: onLockWait },
    ask: () => Promise.resolve(answer),
    onChange: ({ kind }) => project.log.debug?.(`backend: ${kind}`),
  });
  return diagnostics;
};

const installProvidersOf: Step = async (project, options) => {
  const reader = options.isForReader ? withoutCreatingWorkspace(project) : project;
  const { value: session, diagnostics: unread } = await StateSession.open(reader, {});
  if (session === undefined || hasErrors(unread)) return unread;
  const { state } = session.manager;
  await session.close();
  const legacy = legacyProviderProblems(project.root, state);
  return hasErrors(legacy) ? legacy : [...legacy, ...(await install(project, options, { state }))];
};

async function install(
  project: Project,
  options: InitOptions,
  scope: Pick<InitProvidersOptions, "state" | "only">,
): Promise<readonly Diagnostic[]> {
  const { upgrade = false, pluginDirectories, onProvider, readOnlyLockFile = false } = options;
  const run = () =>
    initProviders(project, {
      ...scope,
      upgrade,
      launchDirectory: path.resolve(project.directory),
      env: project.env,
      signal: options.signal,
      downloads: options.downloads,
      ...(pluginDirectories && { pluginDirectories }),
      ...(onProvider && { onEvent: onProvider }),
    });
  // The roots of one command may share a plugin cache.
  const { locks, diagnostics } = await (options.downloads?.inTurn("providers", run) ?? run());
  if (hasErrors(diagnostics)) return unlessCanceled(diagnostics, options);
  const saved = await saveLocks(project, locks, { readOnly: readOnlyLockFile });
  return [...diagnostics, ...saved.diagnostics];
}

/** The errors of interrupted downloads would read like network failures. */
function unlessCanceled(errors: readonly Diagnostic[], { signal }: InitOptions): readonly Diagnostic[] {
  return signal?.aborted ? [operationCanceled] : errors;
}
