import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { parseConstraints, parseVersion, satisfies } from "@landform/addrs";
import {
  asString,
  boolValue,
  type CtyFunction,
  dynamic,
  dynamicUnknown,
  type FunctionError,
  functionError,
  listValue,
  string,
  stringValue,
  type Value,
  valueToJson,
} from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";
import { ancestorsOf } from "@landform/system";
import { accountAlias, callerIdentity } from "./aws-identity.js";
import { commandLine, needInput } from "./command-line.js";
import type { ConfigFile } from "./config-file.js";
import type { Answer } from "./evaluation.js";
import { markGlobAsRead } from "./mark-glob.js";
import { deepMergeFunction } from "./merge-configs.js";
import { notingUnknownPaths } from "./path-functions.js";
import { decryptFile, runCommand } from "./program-functions.js";
import { defaultRetryableErrors } from "./retryable-errors.js";
import type { UnitScope } from "./unit-scope.js";

/** Where a function is called. `file` is the file of `scope`, or one that it includes. */
interface Caller {
  readonly scope: UnitScope;
  readonly file: ConfigFile;
}

/**
 * What a function returns. Undefined means that the result is not available in this pass, and makes the value unknown.
 */
type Result = Answer | readonly string[] | Value | undefined;

/** The least and the greatest number of arguments, which are strings, and the implementation. */
type Definition = readonly [number, number, (caller: Caller, ...args: string[]) => Result];

const words = (list: string): Definition => [0, 0, () => list.split(" ")];
const identity = (part: "Account" | "Arn" | "UserId"): Definition => [
  0,
  0,
  ({ scope }) => callerIdentity(scope.evaluation, part),
];

const definitions: Readonly<Record<string, Definition>> = {
  find_in_parent_folders: [0, 2, findInParents],
  path_relative_to_include: [
    0,
    1,
    (caller, name) => withInclude(caller, name, (top, own) => relative(caller, top, own)),
  ],
  path_relative_from_include: [
    0,
    1,
    (caller, name) => withInclude(caller, name, (top, own) => relative(caller, own, top)),
  ],
  get_parent_terragrunt_dir: [0, 1, (caller, name) => withInclude(caller, name, (top) => top)],
  get_terragrunt_dir: [0, 0, ({ scope }) => scope.directory],
  get_original_terragrunt_dir: [0, 0, ({ scope }) => path.dirname(scope.evaluation.unitFile)],
  get_working_dir: [0, 0, ({ scope }) => scope.workingDirectory()],
  get_repo_root: [0, 0, (caller) => withRepository(caller, (top) => top)],
  get_path_from_repo_root: [0, 0, (caller) => withRepository(caller, (top, own) => relative(caller, top, own))],
  get_path_to_repo_root: [0, 0, (caller) => withRepository(caller, (top, own) => relative(caller, own, top))],
  get_env: [1, 2, environmentVariable],
  get_platform: [0, 0, () => (process.platform === "win32" ? "windows" : process.platform)],
  get_terraform_command: [0, 0, ({ scope }) => scope.evaluation.command],
  get_terraform_cli_args: [0, 0, ({ scope }) => commandLine(scope.evaluation)],
  get_terraform_commands_that_need_vars: words("apply console destroy import plan push refresh"),
  get_terraform_commands_that_need_input: [0, 0, () => needInput],
  get_terraform_commands_that_need_locking: words("apply destroy import plan refresh taint untaint"),
  get_terraform_commands_that_need_parallelism: words("apply plan destroy"),
  get_terragrunt_source_cli_flag: [0, 0, ({ scope }) => scope.evaluation.env.TG_SOURCE ?? ""],
  get_aws_account_id: identity("Account"),
  get_aws_caller_identity_arn: identity("Arn"),
  get_aws_caller_identity_user_id: identity("UserId"),
  get_aws_account_alias: [0, 0, ({ scope }) => accountAlias(scope.evaluation)],
  get_default_retryable_errors: [0, 0, () => defaultRetryableErrors],
  run_cmd: [1, Infinity, ({ scope }, ...args) => runCommand(scope.evaluation, scope.directory, args)],
  sops_decrypt_file: [1, 1, ({ scope }, file) => decryptFile(scope.evaluation, path.resolve(scope.directory, file))],
  read_tfvars_file: [1, 1, readVariables],
  mark_as_read: [1, 1, markAsRead],
  mark_glob_as_read: [1, 2, ({ scope }, ...args) => markGlobAsRead(scope, args)],
  constraint_check: [2, 2, (_, version, constraint) => checkConstraint(version, constraint)],
};

export function ownFunctionNames(): readonly string[] {
  return ["read_terragrunt_config", "deep_merge", "base64gzip_compat", ...Object.keys(definitions)];
}

/** The functions of expressions in `file`: Terragrunt's own, and those of the language. */
export function unitFunctions(scope: UnitScope, file: ConfigFile): FunctionTable {
  const builtIns = scope.evaluation.builtIns(file.path);
  const find = (name: string): CtyFunction | undefined => {
    if (name === "read_terragrunt_config") return readConfigFunction(scope);
    if (name === "deep_merge") return deepMergeFunction;
    const definition = Object.hasOwn(definitions, name) ? definitions[name] : undefined;
    // Record the lookup rather than the call, which is skipped while an argument is unknown.
    if (name === "run_cmd" && scope.evaluation.calls) scope.evaluation.calls.runsPrograms = true;
    return definition ? defineFunction(definition, { scope, file }) : builtIns.get(name);
  };
  return {
    ...builtIns,
    get: (name) => notingUnknownPaths(name, { get: find }, scope.evaluation),
    names: () => [...ownFunctionNames(), ...builtIns.names()],
  };
}

function defineFunction([least, most, compute]: Definition, caller: Caller): CtyFunction {
  const parameter = { name: "argument", type: string };
  return {
    description: "",
    parameters: Array.from({ length: least }, () => parameter),
    ...(most > least && { variadic: parameter }),
    returnType: (args) => (args.length > most ? functionError(`it takes at most ${most} arguments`) : dynamic),
    call: (args) => resultValue(compute(caller, ...args.map(asString))),
  };
}

function resultValue(result: Result): Value | FunctionError {
  if (result === undefined) return dynamicUnknown;
  if (typeof result === "string") return stringValue(result);
  if ("problem" in result) return functionError(result.problem);
  return "kind" in result
    ? result
    : listValue(
        string,
        result.map((each) => stringValue(each)),
      );
}

function readConfigFunction(scope: UnitScope): CtyFunction {
  return {
    description: "",
    parameters: [{ name: "path", type: string }],
    variadic: { name: "default", type: dynamic, allowNull: true, allowDynamic: true },
    returnType: (args) => (args.length > 2 ? functionError("it takes at most 2 arguments") : dynamic),
    call([given, fallback]) {
      const file = scope.configFileAt(given ? asString(given) : "");
      scope.evaluation.noteRead(file);
      if (!exists(file, scope)) return fallback ?? functionError(`there is no file ${file}`);
      return scope.read(file) ?? functionError(`${file} reads itself`);
    },
  };
}

function exists(file: string, { evaluation }: UnitScope): boolean {
  return existsSync(evaluation.locate(file));
}

function findInParents({ scope }: Caller, name = "", fallback?: string): Result {
  for (let below = scope.directory; path.dirname(below) !== below; below = path.dirname(below)) {
    const parent = path.dirname(below);
    const candidate = name === "" || name === "terragrunt.hcl" ? scope.configFileAt(parent) : path.join(parent, name);
    scope.evaluation.noteRead(candidate);
    if (exists(candidate, scope)) return candidate;
  }
  if (scope.evaluation.placement?.isElsewhere) return undefined;
  return fallback ?? { problem: `no directory above ${scope.directory} has "${name || "terragrunt.hcl"}"` };
}

/** Call `use` with the directories of an included file and of the unit. */
function withInclude({ scope, file }: Caller, name: string | undefined, use: (top: string, own: string) => string) {
  const { includes, directory } = scope;
  if (file !== scope.file || includes.length === 0) return use(path.dirname(file.path), directory);
  const include = includes.length === 1 ? includes[0] : includes.find(({ label }) => label === name);
  if (include !== undefined) return use(path.dirname(include.file.path), directory);
  return { problem: `name one of the include blocks: ${includes.map(({ label }) => `"${label}"`).join(", ")}` };
}

function withRepository({ scope }: Caller, use: (top: string, own: string) => string): Result {
  // When a template is read in place of its copy, the directory may not exist yet.
  const present = ancestorsOf(scope.directory).find((each) => existsSync(each)) ?? scope.directory;
  const own = path.join(realpathSync(present), path.relative(present, scope.directory));
  for (let top = own; ; top = path.dirname(top)) {
    if (existsSync(path.join(top, ".git"))) return use(top, own);
    if (path.dirname(top) === top) return { problem: `${own} is not in a Git repository` };
  }
}

function relative({ scope }: Caller, from: string, to: string): string {
  return scope.evaluation.joinSteps(path.relative(from, to).split(path.sep)) || ".";
}

function environmentVariable({ scope }: Caller, name: string, fallback?: string): Result {
  if (name === "") return { problem: "the name is empty" };
  const { env, hidesEnvironment, calls } = scope.evaluation;
  calls?.variables.add(name);
  scope.evaluation.noteVariable(name);
  if (hidesEnvironment) return undefined;
  // Terragrunt wants the exact name on Windows too, where `process.env` ignores letter case.
  const value = Object.keys(env).includes(name) ? env[name] : undefined;
  return value ?? fallback ?? { problem: `the environment variable ${name} is not set` };
}

function readVariables({ scope }: Caller, given: string): Result {
  const file = path.resolve(scope.directory, given);
  const values = scope.evaluation.loadValues(file);
  if (values === undefined) return { problem: `there is no file ${file}` };
  const json = values.kind === "known" ? valueToJson(values, values.type) : undefined;
  return typeof json === "object" ? { problem: json.message } : json;
}

function markAsRead({ scope }: Caller, file: string): Result {
  scope.evaluation.noteRead(path.resolve(scope.directory, file));
  return file;
}

function checkConstraint(versionText: string, constraintText: string): Result {
  const version = parseVersion(versionText);
  const constraints = parseConstraints(constraintText);
  if (version === undefined) return { problem: `"${versionText}" is not a version` };
  return constraints
    ? boolValue(satisfies(version, constraints))
    : { problem: `"${constraintText}" is not a constraint` };
}
