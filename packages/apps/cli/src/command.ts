import type { Diagnostic, Log } from "@landform/diagnostics";
import type { CliConfig } from "@landform/installer";
import type { SelectedEnvironment } from "@landform/multi-root";
import type { ChooseDialectOptions, DialectChoice, Project, ProjectOptions, VariableOption } from "@landform/project";
import type { OpenRound, WatchedProject } from "@landform/project/watch";
import type { UnitCommand } from "./arguments/command-for-units.js";
import type { Usage } from "./arguments/help.js";
import type { EnvironmentVariables } from "./arguments/variable-options.js";
import type { ViewContext } from "./views/view-context.js";

/** What a command runs with. The working directory of the process is already that of `-chdir`. */
export interface CommandContext extends ViewContext {
  /** Texts that a run hides although nothing marks them. */
  readonly secrets?: readonly string[];
  readonly dialectChooser: DialectChooser;
  /** Loads the checks that a command in a single root needs only if the repository has several. */
  readonly loadMultiRootChecks: () => Promise<MultiRootChecks>;
  /** The user's CLI configuration. */
  readonly cliConfig?: CliConfig;
  /** The `TF_LOG` debug log. */
  readonly log: Log;
  /** The root variables, which loading the configuration may need. */
  readonly variables?: readonly VariableOption[];
  /** What `projectOptions` passes on to each project. The prompts are set only where the user may be asked. */
  readonly forProjects: Pick<
    ProjectOptions,
    | "providers"
    | "pluginLog"
    | "askVariable"
    | "askProviderArgument"
    | "readOnlyBackend"
    | "otherStates"
    | "stateReads"
    | "secretVariables"
    | "environmentPlaces"
    | "lockDirectory"
    | "instance"
    | "deployment"
    | "disk"
    | "fileAccess"
    | "onProgramRead"
  >;
  /** Set by `-lint`: finds the warnings for the root module. */
  readonly lint?: (project: Project) => Promise<readonly Diagnostic[]>;
  /** With `-all`, the directory of the root, in place of the working directory. */
  readonly rootDirectory?: string;
  /** The working directory before `-chdir`, which is `path.cwd`. */
  readonly originalDirectory: string;
  /** The environment that `-root` names. The working directory and `env` are already its own. */
  readonly environment?: SelectedEnvironment;
  /** The command has reported that its state belongs to none of the declared environments. */
  readonly hasUndeclaredState?: boolean;
  /** With `-root`, the values of the roots file, which come before and after those of `-var` and `-var-file`. */
  readonly environmentVariables?: EnvironmentVariables;
  /** With `-root`, gets a watched project ready for each plan. */
  readonly environmentRounds?: (project: WatchedProject) => OpenRound;
  /** Set for `plan -watch` in a Terragrunt unit, which is made ready before each plan. */
  readonly unitRounds?: (variables: readonly VariableOption[]) => OpenRound;
  /** Set if the command runs in a Terragrunt unit: the directory of its configuration. */
  readonly unitDirectory?: string;
  /** The words after the command's first word, as they were typed: with `-no-color`, and without `TF_CLI_ARGS`. */
  readonly typedArguments?: readonly string[];
  /** The command that units see, if a command line of Terragrunt has been translated into another command. */
  readonly unitCommand?: UnitCommand;
}

type MultiRootChecks = Pick<
  typeof import("@landform/multi-root"),
  "findStage" | "moveChecks" | "ownerOfState" | "variableFileErrors"
>;

export interface DialectChooser {
  /** The value of `-dialect`. */
  readonly asked: string | undefined;
  readonly warning?: DialectChoice["warning"];
  /** Choose the dialect again, from the files as they are now, or for another module. */
  readonly choose: (other?: Pick<ChooseDialectOptions, "directory" | "searches">) => Promise<DialectChoice>;
}

export interface Command {
  readonly usage: Usage;
  /** Resolves to the exit code. */
  run(context: CommandContext, argv: readonly string[]): Promise<number>;
  /** Shell completions for a positional argument. */
  complete?(context: CommandContext): Promise<readonly string[]>;
}
