import type { ProcessEnvironment } from "@landform/system";
import { isOptionSet } from "@landform/terragrunt";

/** Terragrunt's options with a value. */
const withValue =
  `auth-provider-cmd cas-clone-depth cas-probe-ttl config discovery-boundary download-dir engine-cache-path
  engine-log-level experiment feature filter filters-file graph-root
  iam-assume-role iam-assume-role-duration iam-assume-role-session-name iam-assume-role-web-identity-token json-out-dir
  log-custom-format log-format log-level no-tip out-dir profile-cpu profile-dir profile-goroutine profile-mem
  provider-cache-dir provider-cache-hostname provider-cache-port
  provider-cache-registry-names provider-cache-token queue-exclude-dir queue-excludes-file queue-include-dir
  queue-include-units-reading report-file report-format report-schema-file source source-map strict-control tf-path
  units-that-include version-manager-file-name working-dir`.split(/\s+/);

const switches = `all backend-bootstrap backend-require-bootstrap cas-offline cas-refresh check-dependencies
  dependency-fetch-output-from-state disable-command-validation engine-skip-check
  destroy-dependencies-check disable-bucket-update experiment-mode fail-fast filter-affected filter-allow-destroy graph
  inputs-debug log-disable log-show-abs-paths no-auto-approve no-auto-init no-auto-provider-cache-dir no-auto-retry no-cas
  no-destroy-dependencies-check no-discovery-auth-provider-cmd no-filters-file no-stack-generate no-stack-validate no-tips
  no-dependency-fetch-output-from-state no-dependency-outputs no-engine no-hooks non-interactive provider-cache queue-exclude-external
  queue-ignore-dag-order queue-ignore-errors queue-include-external queue-strict-include source-update strict-mode
  summary-disable summary-per-unit tf-forward-stdout use-partial-parse-config-cache`.split(/\s+/);

/** These belong to Terragrunt only in some commands. Elsewhere they are ours, or nobody's. */
const valuesByCommand: Readonly<Record<string, readonly string[]>> = {
  run: ["parallelism"],
  "run-all": ["parallelism"],
  stack: ["parallelism", "format"],
  hcl: ["parallelism", "exclude-dir", "file"],
  hclfmt: ["exclude-dir", "file"],
  render: ["format"],
  find: ["format"],
  list: ["format"],
};

/** The names that followed `--terragrunt-`, where they differ from today's. */
const formerNames: Readonly<Record<string, string>> = {
  "include-dir": "queue-include-dir",
  "exclude-dir": "queue-exclude-dir",
  "excludes-file": "queue-excludes-file",
  "modules-that-include": "units-that-include",
  "strict-validate": "strict",
  "hclvalidate-json": "json",
  "hclvalidate-show-config-path": "show-config-path",
  "strict-include": "queue-strict-include",
  "ignore-dependency-errors": "queue-ignore-errors",
  "ignore-dependency-order": "queue-ignore-dag-order",
  "ignore-external-dependencies": "queue-exclude-external",
  "include-external-dependencies": "queue-include-external",
  "fail-on-state-bucket-creation": "backend-require-bootstrap",
  "fetch-dependency-output-from-state": "dependency-fetch-output-from-state",
  "forward-tf-stdout": "tf-forward-stdout",
  "hclfmt-file": "file",
  "hclfmt-exclude-dir": "exclude-dir",
  "iam-role": "iam-assume-role",
  "json-out": "out",
  tfpath: "tf-path",
};

export interface TerragruntLine {
  /** The values of each of Terragrunt's options. A switch has "true". */
  readonly options: Map<string, string[]>;
  /** The command and all other arguments. */
  readonly words: readonly string[];
  /** An option has a name that starts with `--terragrunt-`, so the line is for a release before 1.0. */
  readonly hasFormerNames: boolean;
}

/** Take Terragrunt's own options out of a command line. They have two hyphens, and end at `--`. */
export function splitOptions(argv: readonly string[]): TerragruntLine {
  const options = new Map<string, string[]>();
  const words: string[] = [];
  const rest = [...argv];
  const hasFormerNames = argv.some((word) => word.startsWith("--terragrunt-"));
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const command = words.find((each) => !each.startsWith("-")) ?? "";
    const own = Object.hasOwn(valuesByCommand, command) ? valuesByCommand[command] : undefined;
    if (word === "--") return { options, words: [...words, ...(own ? [] : [word]), ...rest], hasFormerNames };
    const [, former, given = "", value] = /^--(terragrunt-)?([a-z-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const name = word === "-a" && own ? "all" : (former && formerNames[given]) || given;
    const takesValue = withValue.includes(name) || own?.includes(name) || (former && name === "parallelism");
    if (!takesValue && !switches.includes(name)) words.push(former ? `-${name}${value ? `=${value}` : ""}` : word);
    else if (value === "false" && !takesValue) options.set(name, []);
    else options.set(name, [...(options.get(name) ?? []), takesValue ? (value ?? rest.shift() ?? "") : "true"]);
  }
  return { options, words, hasFormerNames };
}

/** Each option has a variable too. */
export function variableOf(option: string): string {
  return `TG_${option.toUpperCase().replaceAll("-", "_")}`;
}

/** The variable that an option had before 1.0. */
function formerVariableOf(option: string): string {
  const [former = option] = Object.entries(formerNames).find(([, present]) => present === option) ?? [];
  return variableOf(former).replace("TG_", "TERRAGRUNT_");
}

/** Remove an option from the line and from `env`, and return its values. The line takes precedence. */
export function takeOption(
  { options }: TerragruntLine,
  env: Record<string, ProcessEnvironment[string]>,
  name: string,
): readonly string[] {
  const variable = env[variableOf(name)] ?? env[formerVariableOf(name)] ?? "";
  const isList = /^(?:queue|units)-/.test(name);
  const preset = isOptionSet(variable) ? (isList ? variable.split(",") : [variable]) : [];
  const values = options.get(name) ?? preset;
  options.delete(name);
  delete env[variableOf(name)];
  delete env[formerVariableOf(name)];
  return values;
}
