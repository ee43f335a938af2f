import path from "node:path";
import type { Dialect } from "@landform/dialect";
import {
  type CliConfig,
  type DownloadProgress,
  dataDirectoryOf,
  type LockMode,
  type ModuleEvent,
  type ModuleGate,
  ModuleInstaller,
  ModuleLocker,
  type ModuleManifest,
  ModuleSources,
  readModuleManifest,
  ServiceHosts,
  type SharedDownloads,
} from "@landform/installer";
import type { ProcessEnvironment } from "@landform/system";
import type { ProjectOptions } from "../project-options.js";
import { findBackendHost } from "./backend-host.js";

export interface ModuleInstallOptions extends Pick<ProjectOptions, "lockDirectory" | "files" | "log"> {
  readonly dialect: Dialect;
  /** The root module's directory, relative to the process's working directory. */
  readonly directory?: string;
  readonly env?: ProcessEnvironment;
  /** The user's CLI configuration, for hosts and credentials. */
  readonly cliConfig?: CliConfig;
  /** Reinstall every module. */
  readonly upgrade?: boolean;
  /** Reinstall these calls and all below them, whatever their locks say. Each is a path of names, such as `app.vpc`. */
  readonly unlock?: readonly string[];
  /** What may happen to the module lock file. By default it is obeyed and not written. */
  readonly lockMode?: LockMode;
  /** Whether to download missing modules. Otherwise they are skipped. */
  readonly mayFetch?: boolean;
  /** Replaces the directory's records of installed modules. */
  readonly installed?: ModuleManifest;
  /** The folder for packages in the data directory, or an absolute path. Defaults to `modules`. */
  readonly folder?: string;
  readonly downloads?: SharedDownloads | undefined;
  /** Cancels downloads. */
  readonly signal?: AbortSignal | undefined;
  readonly gate?: ModuleGate | undefined;
  readonly onEvent?: (event: ModuleEvent) => void;
  readonly onDownload?: (progress: DownloadProgress) => void;
}

/** Create the installer that `openProject` calls for each module that it loads. */
export async function openModuleInstaller(options: ModuleInstallOptions): Promise<ModuleInstaller> {
  const { dialect, directory = ".", env = {}, cliConfig, upgrade, onEvent, signal, folder = "modules" } = options;
  const dataDirectory = dataDirectoryOf(directory, env);
  const parent = path.isAbsolute(dataDirectory.name) ? dataDirectory.name : path.join(directory, dataDirectory.name);
  const backendHost = () => findBackendHost({ dialect, directory, env });
  const hosts = options.mayFetch
    ? new ServiceHosts({ dialect, env, signal, backendHost, ...(cliConfig && { cliConfig }) })
    : undefined;
  const { unlock, lockMode: mode, lockDirectory = directory, files } = options;
  return new ModuleInstaller({
    unlock,
    gate: options.gate,
    locker: await ModuleLocker.open({ directory: lockDirectory, mode, env, files, target: dialect.target }),
    installedDirectory: path.join(parent, "modules"),
    dialect,
    directory: path.isAbsolute(folder) ? folder : path.join(parent, folder),
    installed: options.installed ?? (await readModuleManifest(dataDirectory.modulesManifest, directory)).value,
    ...(upgrade !== undefined && { upgrade }),
    ...(hosts && {
      sources: new ModuleSources(hosts, env, signal, options.onDownload, options.downloads, options.log),
    }),
    ...(onEvent && { onEvent }),
  });
}
