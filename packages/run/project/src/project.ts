import type { Backend, BackendType, FindService } from "@landform/backends";
import type { AskForInputs, ConfigFiles, LoadedConfig, LoadProgram } from "@landform/config";
import type { Value } from "@landform/cty";
import type { Diagnostic, Log, SourceLookup, WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { FindEncryption } from "@landform/encryption";
import type { ProviderInputs, ProviderSource } from "@landform/engine";
import type { CliConfig, DataDirectory, EmbeddedProvider, LockFile, SelectedPackages } from "@landform/installer";
import type { PlanBackend } from "@landform/plan";
import type { PluginLog } from "@landform/provider-protocol";
import type { ProcessEnvironment } from "@landform/system";
import type { functionAccess } from "./function-access.js";
import type { MarkedProject, OtherStates, StateReads } from "./other-states.js";
import type { ProjectOptions } from "./project-options.js";
import type { ProviderResolver } from "./provider-resolver.js";
import type { StrayErrors } from "./stray-errors.js";

/** A loaded root module with all that operations on it need. A function that uses only a part takes that part. */
export interface Project extends ProjectEnvironment, ProjectConfig {
  readonly lockFile: LockFile;
  readonly providers: ProviderSource;
  readonly providerSetup: ProviderSetup;
  readonly backendAccess: BackendAccess;
  /** The encryption of states and plans, resolved on first use. */
  readonly encryption: FindEncryption;
  /** Set for one of many roots, which takes values from the others. */
  readonly otherStates?: OtherStates;
  /** The marked values that the roots file gives to declared variables. Only `otherStates` can conceal them. */
  readonly sensitiveInputs?: ReadonlyMap<string, Value>;
  readonly ownMarks?: NonNullable<MarkedProject["ownMarks"]>;
  readonly stateReads: StateReads;
  /** The project is that of a saved plan which was made with `recovery = false`. */
  readonly declinesRecovery?: boolean | undefined;
}

/** The configuration, and the means to evaluate it and to load more. */
interface ProjectConfig extends LoadedConfig {
  /** The errors that `openProject` reported. A project with any is partial, and cannot be planned. */
  readonly loadErrors: readonly Diagnostic[];
  /** The file system that the configuration was read from. */
  readonly files: ConfigFiles;
  /** Runs the TypeScript of further modules, such as those of tests, with the root module's permissions. */
  readonly loadProgram: LoadProgram;
  /** Loads the configuration again, with these values for the variables that its program reads with `known`. */
  readonly loadWith: (variables: ReadonlyMap<string, Value>) => Promise<WithDiagnostics<LoadedConfig>>;
  readonly functionAccess: typeof functionAccess;
  /** Prompts for the variables that `evaluator` needs. */
  readonly askForInputs: AskForInputs;
  /** For rendering the diagnostics of every operation on this project. */
  readonly lookup: SourceLookup;
}

/** How providers are found and started. Operations need only `Project.providers`, which is built from this. */
interface ProviderSetup {
  readonly resolve: ProviderResolver;
  /** In-process providers that the caller supplied or `package.json` lists. */
  readonly own: readonly EmbeddedProvider[];
  /** The files that those of `package.json` were loaded from. */
  readonly sourceFiles?: readonly string[];
  /** Set if there are `own` providers. */
  readonly strayErrors?: StrayErrors | undefined;
  /** The providers that ship with landform, used when no package is installed. */
  readonly embedded: readonly EmbeddedProvider[];
  readonly packages: SelectedPackages;
  /** Prompts for required provider arguments. */
  readonly inputs: ProviderInputs | undefined;
  readonly pluginLog: PluginLog | undefined;
}

/** What opening the backend takes besides the configuration. */
interface BackendAccess {
  /** Without it, the backend is the one that `init` set up. */
  readonly override?: BackendOverride | undefined;
  readonly findService: FindService;
  /** The caller supplies the variables of a workspace with remote execution, so an operation may run here. */
  readonly allowsLocalRun?: boolean;
  readonly readOnly?: boolean;
}

export type BackendOverride =
  /** The caller's backend, which replaces the one that the configuration names. */
  | { readonly kind: "own"; readonly backend: Backend }
  /** The backend of the saved plan that the project was opened for. */
  | { readonly kind: "planned"; readonly backend: PlanBackend }
  /** The result of `settingsInUse`, from a caller that runs no `init` before it uses the project. */
  | { readonly kind: "resolved"; readonly type: BackendType; readonly config: Value };

/** Where a run takes place, and which tool it behaves like. */
interface ProjectEnvironment {
  readonly dialect: Dialect;
  readonly directory: string;
  readonly workspace: string;
  readonly instance?: ProjectOptions["instance"];
  readonly findStage?: ProjectOptions["findStage"];
  readonly deployment?: ProjectOptions["deployment"];
  readonly lockDirectory?: ProjectOptions["lockDirectory"];
  readonly formerDirectory?: ProjectOptions["formerDirectory"];
  readonly environmentPlaces?: ProjectOptions["environmentPlaces"];
  readonly dataDirectory: DataDirectory;
  /** The environment variables of the run. */
  readonly env: ProcessEnvironment;
  readonly cliConfig: CliConfig;
  readonly onNotice?: ProjectOptions["onNotice"];
  /** The debug log. */
  readonly log: Log;
  /** `-show-sensitive` was given. */
  readonly showSensitive?: boolean;
}

/** The project with another backend, unless it has the caller's own. */
export function withBackend(project: Project, override: BackendOverride): Project {
  const { backendAccess } = project;
  return backendAccess.override?.kind === "own"
    ? project
    : { ...project, backendAccess: { ...backendAccess, override } };
}

/** The backend that the caller supplied, if any. */
export function ownBackend({ backendAccess: { override } }: Pick<Project, "backendAccess">): Backend | undefined {
  return override?.kind === "own" ? override.backend : undefined;
}
