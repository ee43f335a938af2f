import { type BlockType, blockTypesIn, language, removedFields } from "@landform/terragrunt";
import type { Member } from "../member.js";
import { locals } from "./configuration.js";

/** The top level of a unit's file or a stack file, from the table that reads them. */
export function terragruntSettings(type: "file" | "stack_file"): readonly Member[] {
  return [...membersIn(type), locals()];
}

function membersIn(type: BlockType): readonly Member[] {
  const blockTypes = blockTypesIn(type);
  const blocks = blockTypes.map(
    (name): Member => ({
      name,
      kind: "block",
      description: descriptions[name],
      labels: language[name].isLabelled ? ["name"] : [],
      repeats: language[name].isLabelled,
      nested: () => membersIn(name),
    }),
  );
  const fields = Object.entries(language[type].fields)
    .filter(([name]) => !blockTypes.some((each) => each === name) && !(type === "file" && name in removedFields))
    .map(
      ([name, { type, required, oneOf = [] }]): Member => ({
        name,
        kind: "argument",
        type,
        required,
        choices: oneOf.map((choice) => `"${choice}"`),
        ...(name === "inputs" && { content: "variables", description: "Values for the module's variables." }),
        ...((name === "source" || name === "config_path") && { expects: "source" }),
      }),
    );
  return [...blocks, ...(type === "unit" || type === "stack" ? [autoincludeIn(type)] : []), ...fields];
}

function autoincludeIn(type: "unit" | "stack"): Member {
  return {
    name: "autoinclude",
    kind: "block",
    description: `Configuration that is merged over that of the generated ${type}.`,
    labels: [],
    nested: () => membersIn(type === "unit" ? "file" : "stack_file"),
  };
}

const descriptions: Readonly<Record<BlockType, string>> = {
  file: "The configuration of a unit.",
  terraform: "The unit's module, and what runs around its commands.",
  extra_arguments: "Adds arguments or environment variables to some commands.",
  before_hook: "A program to run before some commands.",
  after_hook: "A program to run after some commands.",
  error_hook: "A program to run after a matching error.",
  remote_state: "Where the unit's state is stored.",
  generate: "Writes a file into the working directory.",
  include: "Merges another file's settings into this one's.",
  dependency: "Another unit, whose outputs are `dependency.NAME.outputs`.",
  dependencies: "Units to wait for, without reading their outputs.",
  expansion: "Repeats the block for each element of `for_each`, or `count` times.",
  feature: "A flag, read as `feature.NAME.value`.",
  exclude: "Leaves this unit out of some commands.",
  errors: "What happens after errors.",
  retry: "Runs the command again after a matching error.",
  ignore: "Goes on after a matching error.",
  engine: "Settings of an experiment of Terragrunt, which have no effect here.",
  catalog: "Settings of Terragrunt's catalog, which have no effect here.",
  stack_file: "A set of units to generate.",
  unit: "A unit to generate from a source.",
  stack: "A nested stack to generate from a source.",
};

/** Terragrunt's own functions: their parameters, and what they return. */
export const terragruntFunctions: Readonly<Record<string, readonly [parameters: string, description: string]>> = {
  base64gzip_compat: ["text", "What base64gzip gave before Terragrunt 1.2."],
  constraint_check: ["version constraint", "Whether a version meets a constraint."],
  deep_merge: ["objects...", "Merges objects at every depth, and concatenates their lists."],
  find_in_parent_folders: ["name fallback", "The path of the nearest file of this name above the unit."],
  get_aws_account_alias: ["", "The alias of the account of the current AWS credentials."],
  get_aws_account_id: ["", "The account of the current AWS credentials."],
  get_aws_caller_identity_arn: ["", "The ARN of the current AWS identity."],
  get_aws_caller_identity_user_id: ["", "The user ID of the current AWS identity."],
  get_default_retryable_errors: ["", "Patterns of errors that are usually temporary, for a `retry` block."],
  get_env: ["name fallback", "The value of an environment variable."],
  get_original_terragrunt_dir: ["", "The unit's directory, also in a file that the unit reads."],
  get_parent_terragrunt_dir: ["include", "The directory of the included file."],
  get_path_from_repo_root: ["", "The path from the top of the Git repository to the unit."],
  get_path_to_repo_root: ["", "The path from the unit to the top of the Git repository."],
  get_platform: ["", "The name of the operating system."],
  get_repo_root: ["", "The top directory of the Git repository."],
  get_terraform_cli_args: ["", "The arguments of the current command."],
  get_terraform_command: ["", "The name of the current command."],
  get_terraform_commands_that_need_input: ["", "The commands that take `-input`."],
  get_terraform_commands_that_need_locking: ["", "The commands that take `-lock-timeout`."],
  get_terraform_commands_that_need_parallelism: ["", "The commands that take `-parallelism`."],
  get_terraform_commands_that_need_vars: ["", "The commands that take `-var` and `-var-file`."],
  get_terragrunt_dir: ["", "The directory of the configuration that is being read."],
  get_terragrunt_source_cli_flag: ["", "The source that `--source` or `TG_SOURCE` gives."],
  get_working_dir: ["", "The directory in which the unit's commands run."],
  mark_as_read: ["path", "Returns the path, and records that the unit depends on the file."],
  mark_glob_as_read: ["pattern", "The files that match. It records that the unit depends on them."],
  path_relative_from_include: ["include", "The path from the unit to the included file's directory."],
  path_relative_to_include: ["include", "The path from the included file's directory to the unit."],
  read_terragrunt_config: ["path fallback", "The settings and local values of another file."],
  read_tfvars_file: ["path", "The values of a variable file, as JSON."],
  run_cmd: ["command arguments...", "Runs a program and returns its output."],
  sops_decrypt_file: ["path", "The text of a file that SOPS has encrypted."],
};
