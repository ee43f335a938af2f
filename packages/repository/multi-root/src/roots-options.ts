import path from "node:path";
import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { SharedDownloads } from "@landform/installer";
import type { ProjectOptions, VariableOption } from "@landform/project";
import type { StackSelection } from "@landform/repository/search";
import { type ProcessEnvironment, withSlashes } from "@landform/system";
import type { AppCommand } from "./cdktf/synthesize.js";
import type { UnitCommand } from "./root-unit.js";

interface OnDemand {
  /** Receives the warnings that opening all roots at once would have returned. */
  readonly report: (warnings: readonly Diagnostic[], sources: SourceLookup) => void;
  /**
   * The `roots` of the command's selection, if it selects by nothing else, and needs no graph of all roots. The Terragrunt units
   * that it can neither select nor depend on are then not evaluated. See `RootSet.unevaluated`.
   */
  readonly patterns?: readonly string[] | undefined;
}

export interface RootsOptions {
  /** The working directory. Roots are named by their paths from here, and those at or below it are selected. */
  readonly directory: string;
  /** The directory of the roots file. By default it is searched for above `directory`. */
  readonly base?: string;
  /** The roots that the command names, as for `-root`. A stage on demand is opened only if it is among them. */
  readonly named?: readonly string[] | undefined;
  readonly env: ProcessEnvironment;
  /** The name of the dialect of all roots. Detected by default. */
  readonly dialect?: string | undefined;
  /** The name that the executable was started under. */
  readonly program?: string;
  /** The directory from which the caller has already read the CLI configuration, and reported its problems. */
  readonly launchDirectory?: string;
  readonly variables: readonly VariableOption[];
  /** `-backend-config` options for all roots that are no units. Files have absolute paths. */
  readonly backendConfig?: readonly string[];
  /** Whether to choose dialects without reading any remote state. */
  readonly offline?: boolean;
  /** Leave the choice of each root's dialect until the root is needed. See `Root.chooseDialect`. */
  readonly onDemand?: OnDemand | undefined;
  /** What a command that runs many roots may select. Without it, only a CDKTF app in the base directory is run. */
  readonly selection?: StackSelection | undefined;
  /** Set by a command that opens the roots of several commits, so that it downloads each package once. */
  readonly downloads?: SharedDownloads | undefined;
  readonly units: UnitCommand & AppCommand;
  /** Further options for the projects of a dialect. */
  readonly project: (
    dialect: Dialect,
  ) => Pick<ProjectOptions, "providers" | "log" | "pluginLog" | "onNotice" | "readOnlyBackend">;
}

/** The `-chdir` that leads from the user's directory to the working directory. Undefined if they are the same. */
export function chdirOf({ directory, launchDirectory }: RootsOptions): string | undefined {
  return withSlashes(path.relative(launchDirectory ?? directory, directory)) || undefined;
}
