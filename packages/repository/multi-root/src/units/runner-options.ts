import type { CommandTarget, Dialect } from "@landform/dialect";
import type { CliConfig, ModuleLock, SharedDownloads } from "@landform/installer";
import type { ProjectOptions } from "@landform/project";
import type { ProcessEnvironment } from "@landform/system";
import type { Unit } from "@landform/terragrunt";
import type { UnitCommand } from "../root-unit.js";
import type { FetchOptions } from "./unit-packages.js";

/** The settings of one command that apply to all its units. */
export interface RunnerOptions extends UnitCommand {
  readonly env: ProcessEnvironment;
  /** The dialect that is used to fetch sources. The dialect of a unit's own run is chosen from its files. */
  readonly dialect: Dialect;
  /** With `-all`, how a suggested command reaches the unit of `file`. */
  readonly targetOf?: (file: string) => CommandTarget;
  /** The value of the `-dialect` option. */
  readonly askedDialect: string | undefined;
  /** The name under which landform was started. */
  readonly program: string;
  readonly cliConfig: CliConfig | undefined;
  /** The directory that an `-all` command runs in, after `-chdir`. */
  readonly startDirectory?: string;
  /** The user's directory, before `-chdir`. Paths in suggested commands are relative to it. */
  readonly launchDirectory?: string;
  /** For a command in a single unit: the configuration file of that unit. */
  readonly ownFile?: string;
  /** For the modules and providers that `init` installs. */
  readonly downloads?: SharedDownloads;
  /** For the sources of units, in a command that has more than one runner. */
  readonly sharedSources?: SharedDownloads | undefined;
  /** The texts of the stack files that have generated the units. */
  readonly stackSources?: ReadonlyMap<string, Uint8Array> | undefined;
  /** If set, it receives the lock entry of the unit's source, and the module lock file is not written. */
  readonly onSourceLock?: (lock: ModuleLock | undefined) => void;
  /** Called if the package was fetched into `packageDirectory`, but lacks the subdirectory that the source names. */
  readonly onMissingDirectory?: (unit: Unit, packageDirectory: string) => void;
  readonly project: (dialect: Dialect) => Pick<ProjectOptions, "providers" | "log" | "pluginLog" | "onNotice">;
}

/** The options for requests to registries and other hosts of sources. */
export function hostOptions(
  { dialect, signal, cliConfig, sharedSources, project }: RunnerOptions,
  env: ProcessEnvironment,
): FetchOptions {
  return { dialect, env, signal, downloads: sharedSources, log: project(dialect).log, ...(cliConfig && { cliConfig }) };
}
