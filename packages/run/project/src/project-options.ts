import type { Backend } from "@landform/backends";
import type { ConfigFiles, ResolveModule } from "@landform/config";
import type { Value } from "@landform/cty";
import type { Diagnostic, Log } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { FindEncryption } from "@landform/encryption";
import type { AskProviderArgument, Stage } from "@landform/engine";
import type { CliConfig, EmbeddedProvider, LockFile, ModuleInstaller, ModuleManifest } from "@landform/installer";
import type { FileAccess } from "@landform/lang";
import type { VariablePlace } from "@landform/plan";
import type { PluginLog } from "@landform/provider-protocol";
import type { State } from "@landform/state";
import type { ProcessEnvironment } from "@landform/system";
import type { InlineProgram } from "@landform/typescript-config";
import type { Deployment } from "./deployment.js";
import type { OtherStates, StateReads } from "./other-states.js";
import type { AskVariable, VariableOption } from "./variable-option.js";

export interface ProjectOptions {
  readonly dialect: Dialect;
  /** Where the root module's files are; relative to the process's working directory. */
  readonly directory?: string;
  /** Read the root module from here instead. The state, variables files and installed packages remain those of `directory`. */
  readonly configDirectory?: string;
  /** Where the module lock file is, if not in `directory`. A Terragrunt unit has it beside its configuration. */
  readonly lockDirectory?: string | undefined;
  /** For a removed root that runs in the copy of an earlier commit: its directory in the working tree. */
  readonly formerDirectory?: string | undefined;
  readonly workspace?: string;
  /** The environment's name. Environments of one directory may run at the same time, so it names the files that they must not share. */
  readonly instance?: string | undefined;
  /** Set if the environment is a deployment of a Terraform Stack. It implies `deploymentBackend`. */
  readonly deployment?: Deployment | undefined;
  /** Called before each plan, apply and import, which keep a stage off the objects that it has not created. */
  readonly findStage?: FindStage | undefined;
  readonly env?: ProcessEnvironment;
  /** `-show-sensitive` was given. */
  readonly showSensitive?: boolean;
  /** Overrides the `encryption` block and `TF_ENCRYPTION`. */
  readonly encryption?: FindEncryption;
  /** Locates child modules. Defaults to those that `init` installed. */
  readonly resolveModule?: ResolveModule;
  /**
   * Set when loading for a plan or similar operation. OpenTofu then loads the other child modules even if one source
   * cannot be evaluated.
   */
  readonly forOperation?: boolean;
  /** Read `.tfquery.hcl` and `.tfquery.json` files too, for `queryProject` and `validateProject`. */
  readonly queryFiles?: boolean;
  /** Installs modules during loading, instead of using those that `init` installed. */
  readonly installer?: ModuleInstaller;
  /** Replaces the parts of what `init` has selected and installed, to try other releases. */
  readonly aside?: InstalledAside;
  /** The file system to read the configuration from. Defaults to the local disk. Its local modules need no `init`. */
  readonly files?: ConfigFiles;
  /** Reads the local disk for a caller that observes it. Unlike `files`, it changes nothing else. */
  readonly disk?: ConfigFiles;
  /** Contents of variable files to use in place of those on disk. */
  readonly unsaved?: { readonly get: (file: string) => Uint8Array | undefined };
  /** Receives the paths that programs import, read or pass to a process. */
  readonly onProgramRead?: (file: string) => void;
  /** The file system of functions such as `file`. Defaults to the local disk. */
  readonly fileAccess?: FileAccess;
  /** Stores the states instead of the backend that the configuration names. */
  readonly backend?: Backend;
  /** The type of the backend, if the directory is a Terraform Stack. Without it, a Stack loads but has no state. */
  readonly deploymentBackend?: string | undefined;
  /** Root variable values for static evaluation, such as of module sources. */
  readonly variables?: readonly VariableOption[];
  /** Called for a required variable without a value that a module source, the backend or the encryption needs. */
  readonly askVariable?: AskVariable;
  /** Called before planning for a required provider argument that the root module omits. */
  readonly askProviderArgument?: AskProviderArgument;
  /** The values in the saved plan that the configuration comes from. Only ephemeral variables are then read from elsewhere. */
  readonly plannedVariables?: ReadonlyMap<string, Value>;
  /** Values that `known` gives in place of those from anywhere else. */
  readonly knownVariables?: ReadonlyMap<string, Value>;
  /** Root variables that get a secret of another root. `known` refuses them. */
  readonly secretVariables?: ReadonlySet<string>;
  /** For the causes of changes: the lines from which `TF_VAR_` variables were made, by the names of the root variables. */
  readonly environmentPlaces?: ReadonlyMap<string, VariablePlace>;
  /** The locks in that saved plan. */
  readonly plannedLocks?: PlannedLocks;
  /** A program of the root module, besides its `*.tf.ts` files. */
  readonly program?: InlineProgram;
  /**
   * The command can use what a program has declared before it failed, so the failure is a warning. `init` still fails if
   * the rest of the program may say where the state is.
   */
  readonly partialProgramsFor?: "init" | "types";
  /** Receives the environment variables that a program has set or removed. */
  readonly onProgramEnvironment?: (changes: Readonly<Record<string, string | undefined>>) => void;
  /** `files` are those of a saved plan, which has the results of its TypeScript: nothing is run. */
  readonly savedPrograms?: boolean;
  /** In-process providers. They take precedence over installed and embedded ones. */
  readonly providers?: readonly EmbeddedProvider[];
  /** The run only plans, so a workspace that does not exist is not created. */
  readonly readOnlyBackend?: boolean;
  /** Development overrides, mirrors and the plugin cache. Empty by default. */
  readonly cliConfig?: CliConfig;
  /** Called with warnings that must not wait for the end of a step, such as a backend that does not answer. */
  readonly onNotice?: (warning: Diagnostic) => void;
  /** Where the secrets of other states enter the configuration. */
  readonly otherStates?: OtherStates;
  /** For a caller whose `otherStates` follow the reads of the project. */
  readonly stateReads?: StateReads;
  /** The debug log. Nothing is logged by default. */
  readonly log?: Log;
  /** Receives the logs of provider plugins. */
  readonly pluginLog?: PluginLog;
}

/** Undefined if the run is not in a stage. */
export type FindStage = (
  run: Required<Pick<ProjectOptions, "directory" | "workspace" | "env">> & Pick<ProjectOptions, "instance">,
) => Promise<DeclaredStage | undefined>;

/** What the roots file says about a stage. */
export interface DeclaredStage extends Pick<Stage, "name" | "label" | "workspacePrefixes"> {
  readonly backendConfig: readonly string[];
  /** The environments whose objects the stage must keep off. It copies the first. */
  readonly bases: readonly DeclaredBase[];
  /** The names of the bases whose backends have not answered in time. Roots that share this set wait only once. */
  readonly silentBases?: Set<string>;
}

export interface DeclaredBase {
  readonly name: string;
  readonly workspace: string;
  readonly backendConfig: readonly string[];
  readonly variables: readonly VariableOption[];
  /** For each variable that takes another root's output, whether the stage and the base read the same environment of that root. */
  readonly wiredInputs: ReadonlyMap<string, "own" | "shared">;
}

interface InstalledAside {
  readonly modules?: ModuleManifest;
  readonly locks?: LockFile;
  /** Replaces `.terraform/providers`. */
  readonly providersDirectory?: string;
}

export interface PlannedLocks {
  readonly locks: LockFile;
  /** The plan's prior state, which can need providers that the configuration does not. */
  readonly state: State;
}
