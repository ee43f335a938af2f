import type { Diagnostic } from "@landform/diagnostics";
import { mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import { unitError } from "./section.js";

/** Patterns for the unsupported options of Terragrunt, without the prefix `TG_`, each with advice. */
const refused: readonly (readonly [RegExp, string])[] = [
  [/^(?:ALL|GRAPH(?:_ROOT)?)$/, "use -all and -with-dependents"],
  [/^(?:CONFIG|WORKING_DIR)$/, "use -chdir"],
  [/^FILTER(?:_AFFECTED)?$/, "use -all with -filter"],
  [/^(?:REPORT_SCHEMA_FILE|CAS_OFFLINE)$/, ""],
  [/^NO_DEPENDENCY_OUTPUTS$/, "set skip_outputs in the dependency blocks"],
  [/^(?:AUTH_PROVIDER_CMD|INPUTS_DEBUG)$/, ""],
  [/^(?:QUEUE_IGNORE_DAG_ORDER|IGNORE_DEPENDENCY_ORDER|STRICT_(?:MODE|CONTROL)|EXPERIMENTAL_ENGINE)$/, ""],
];

/**
 * Options that are refused only with `-all`. In Terragrunt's own syntax, such as `run --all`, most of them have already
 * been translated into landform's options.
 */
const refusedForMany: typeof refused = [
  [/^(?:FILTERS_FILE|(?:QUEUE_)?EXCLUDES_FILE|(?:MODULES|UNITS)_THAT_INCLUDE)$/, "use -filter"],
  [/^(?:QUEUE_)?(?:(?:IN|EX)CLUDE_DIR|INCLUDE_(?:EXTERNAL\w*|UNITS_READING))$/, "use -filter"],
  [/^(?:JSON_)?OUT_DIR$/, "use -out-dir or -json-out-dir"],
  [/^REPORT_(?:FILE|FORMAT)$/, "use -report-file"],
  [/^FAIL_FAST$/, "use -fail-fast"],
  // `--experiment-mode` makes Terragrunt find units behind symbolic links, so it would change which units run.
  [/^EXPERIMENT_MODE$/, ""],
];

/** The options that landform honours, as patterns without the prefix `TG_`. */
const honoured = `BACKEND_(?:REQUIRE_)?BOOTSTRAP (?:NO_)?DESTROY_DEPENDENCIES_CHECK DISABLE_BUCKET_UPDATE
  DISCOVERY_BOUNDARY DOWNLOAD_DIR EXPERIMENT FEATURE FILTER_ALLOW_DESTROY NON_INTERACTIVE PARALLELISM
  IAM_ASSUME_ROLE(?:_DURATION|_SESSION_NAME|_WEB_IDENTITY_TOKEN)? NO_AUTO_(?:APPROVE|INIT|RETRY) NO_FILTERS_FILE NO_HOOKS
  NO_STACK_(?:GENERATE|VALIDATE) QUEUE_IGNORE_ERRORS SOURCE(?:_MAP|_UPDATE)? TF_DEFAULT_REGISTRY_HOST TF_PATH
  TF_REGISTRY_TOKEN`;

/** The variables that change nothing in a run, likewise. */
const harmless = [
  // Logs and measurements.
  String.raw`LOG(?:_\w+)? NO_COLOR NO_TIPS? SUMMARY_\w+ TF_FORWARD_STDOUT TELEMETRY_\w+ PROFILE_\w+ JSON_LOG TF_LOGS_TO_JSON
  DISABLE_LOG_FORMATTING`,
  // Caches, and other ways to the same result.
  String.raw`PROVIDER_CACHE(?:_\w+)? NO_AUTO_PROVIDER_CACHE_DIR NO_CAS CAS_(?:CLONE_DEPTH|PROBE_TTL|REFRESH)
  USE_PARTIAL_PARSE_CONFIG_CACHE VERSION_MANAGER_FILE_NAME (?:NO_)?DEPENDENCY_FETCH_OUTPUT_FROM_STATE`,
  // What landform does in any case, and the details of features that it refuses.
  String.raw`QUEUE_(?:EXCLUDE_EXTERNAL|STRICT_INCLUDE) DISABLE_(?:COMMAND_VALIDATION|DEPENDENT_MODULES) NO_ENGINE ENGINE_\w+
  NO_DISCOVERY_AUTH_PROVIDER_CMD CHECK_DEPENDENCIES`,
  // The options of commands that run no unit, such as `find`, `hcl fmt` and `scaffold`.
  `CHECK DAG DEPENDENCIES DIFF EXCLUDE EXTERNAL FILE FORCE FORMAT (?:NO_|LIST_NO_)?HIDDEN IGNORE_FILE INCLUDE INPUTS
  IN_DOWNLOAD_DIR JSON LONG NO_INCLUDE_ROOT NO_SHELL OUTPUT_FOLDER QUEUE_CONSTRUCT_AS RAW READING ROOT_FILE_NAME
  SHOW_CONFIG_PATH STDIN STRICT TREE VAR(?:_FILE)? WITH_METADATA WRITE`,
  // What hooks are given, and the settings of the version managers that install Terragrunt.
  String.raw`CTX_\w+ (?:DEFAULT_)?VERSION AUTO_INSTALL INSTALL_MODE LIST_(?:MODE|URL) REMOTE`,
];

/** The experiments that may be named. All are stable in Terragrunt 1.2, or only add a function. */
const acceptedExperiments =
  `auto-provider-cache-dir azure-backend block-iteration bounded-discovery cas catalog-format catalog-redesign cli-redesign
  dag-queue-display deep-merge dependency-fetch-output-from-state filter-flag mark-many-as-read mutable-generate oci
  opt-out-auth optional-dependency-outputs optional-hooks profiling report runner-pool stack-dependencies stacks
  version-attribute base64gzip-compat`.split(/\s+/);

/** The former names of options that we honour under their present ones. */
const renamed: Readonly<Record<string, string>> = {
  TERRAGRUNT_TFPATH: "TG_TF_PATH",
  TERRAGRUNT_DOWNLOAD: "TG_DOWNLOAD_DIR",
  TERRAGRUNT_SOURCE: "TG_SOURCE",
  TERRAGRUNT_SOURCE_MAP: "TG_SOURCE_MAP",
  TERRAGRUNT_SOURCE_UPDATE: "TG_SOURCE_UPDATE",
  TERRAGRUNT_FEATURE: "TG_FEATURE",
  TERRAGRUNT_IAM_ROLE: "TG_IAM_ASSUME_ROLE",
  TERRAGRUNT_IAM_ASSUME_ROLE_DURATION: "TG_IAM_ASSUME_ROLE_DURATION",
  TERRAGRUNT_IAM_ASSUME_ROLE_SESSION_NAME: "TG_IAM_ASSUME_ROLE_SESSION_NAME",
  TERRAGRUNT_IAM_WEB_IDENTITY_TOKEN: "TG_IAM_ASSUME_ROLE_WEB_IDENTITY_TOKEN",
  TERRAGRUNT_IAM_ASSUME_ROLE_WEB_IDENTITY_TOKEN: "TG_IAM_ASSUME_ROLE_WEB_IDENTITY_TOKEN",
  TERRAGRUNT_NO_AUTO_INIT: "TG_NO_AUTO_INIT",
  TERRAGRUNT_NO_AUTO_RETRY: "TG_NO_AUTO_RETRY",
};

/** Former variables whose successors take other values. */
const replaced: Readonly<Record<string, string>> = {
  TERRAGRUNT_AUTO_INIT: "TG_NO_AUTO_INIT",
  TERRAGRUNT_AUTO_RETRY: "TG_NO_AUTO_RETRY",
  TERRAGRUNT_DEBUG: "TF_LOG",
};

/** `env` with the value of each former variable under its present name too, unless that is set. */
export function withRenamedVariables(env: ProcessEnvironment): ProcessEnvironment {
  const added = Object.entries(renamed).flatMap(([former, name]) =>
    env[former] && !env[name] ? [[name, env[former]] as const] : [],
  );
  return added.length === 0 ? env : mergeEnvironments(env, Object.fromEntries(added));
}

/** Whether the variable of an option has a value that is not false. */
export function isOptionSet(value: string | undefined): boolean {
  return value !== undefined && !/^(?:|0|f|false)$/i.test(value);
}

/** Boolean options that are read while units run, each with the name that its variable had before Terragrunt 1.0. */
const formerSwitches = {
  TG_BACKEND_REQUIRE_BOOTSTRAP: "TERRAGRUNT_FAIL_ON_STATE_BUCKET_CREATION",
  TG_DISABLE_BUCKET_UPDATE: "TERRAGRUNT_DISABLE_BUCKET_UPDATE",
  TG_NO_DESTROY_DEPENDENCIES_CHECK: "TERRAGRUNT_NO_DESTROY_DEPENDENCIES_CHECK",
  TG_NON_INTERACTIVE: "TERRAGRUNT_NON_INTERACTIVE",
  TG_QUEUE_IGNORE_ERRORS: "TERRAGRUNT_IGNORE_DEPENDENCY_ERRORS",
} as const;

/** Whether `env` turns a switch on, under its present name or else its former one. */
export function isOptionOn(env: ProcessEnvironment, name: keyof typeof formerSwitches): boolean {
  return isOptionSet(env[name] ?? env[formerSwitches[name]]);
}

/** An error for each option in `env` that would change a run of Terragrunt, and that we do not honour. */
export function refusedOptions(env: ProcessEnvironment, isForMany: boolean): readonly Diagnostic[] {
  const rules = isForMany ? [...refused, ...refusedForMany] : refused;
  return Object.entries(env).flatMap(([name, value]) => {
    const option = /^(?:TG|TERRAGRUNT)_(\w+)$/.exec(name)?.[1];
    if (option === undefined || !value) return [];
    if (option === "EXPERIMENT") return refusedExperiments(name, value);
    if (option === "CONFIG" && /^(?:\.\/)?terragrunt\.hcl$/.test(value)) return [];
    const rule = isOptionSet(value) ? rules.find(([pattern]) => pattern.test(option)) : undefined;
    const present = renamed[name];
    const successor = present && !env[present] ? present : replaced[name];
    const advice = successor ? `use ${successor}` : rule?.[1];
    if (advice === undefined) return [];
    const flag = name.startsWith("TG_") ? ` or --${option.toLowerCase().replaceAll("_", "-")}` : "";
    const detail = `landform does not support ${name}${flag}. Remove it, ${advice ? `and ${advice}` : "or run Terragrunt"}.`;
    return [unitError("Unsupported Terragrunt option", detail)];
  });
}

/** The `TG_` variables that are set in `env` and that no table here lists: a later release's options, or a team's own. */
export function unlistedVariables(env: ProcessEnvironment): readonly string[] {
  const names = Object.keys(env).filter((name) => /^TG_\w+$/.test(name) && env[name]);
  if (names.length === 0) return [];
  const accepted = new RegExp(`^(?:${[honoured, ...harmless].join(" ").replaceAll(/\s+/g, "|")})$`);
  const listed = [accepted, ...[...refused, ...refusedForMany].map(([pattern]) => pattern)];
  return names.filter((name) => !listed.some((pattern) => pattern.test(name.slice("TG_".length)))).sort();
}

function refusedExperiments(variable: string, value: string): readonly Diagnostic[] {
  const names = isOptionSet(value) ? value.split(",").map((each) => each.trim()) : [];
  return names
    .filter((name) => !acceptedExperiments.includes(name))
    .map((name) => {
      const detail = `landform does not support the experiment "${name}". Remove it from ${variable} or --experiment, or run Terragrunt.`;
      return unitError("Unsupported Terragrunt option", detail);
    });
}
