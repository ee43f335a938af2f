import path from "node:path";
import type { ProcessEnvironment } from "@landform/system";
import { operandsLast, type ReaderOptions, UnreadableFilters, withRenamedVariables } from "@landform/terragrunt";
import { allFilters, type Options, storedFilters, typedFilters } from "./filters.js";
import { splitOptions, takeOption, variableOf } from "./options.js";

export interface Translation {
  readonly argv: readonly string[];
  readonly env: ProcessEnvironment;
  readonly error?: string;
  /** The command that units see, if that is not the one in `argv`. */
  readonly unitCommand?: Pick<ReaderOptions, "command" | "args">;
  /** Why the command has nothing to do, and ends successfully. */
  readonly nothingToRun?: string;
}

/** Terragrunt's commands, and ours that do the same. */
const commands: readonly (readonly [theirs: string, ours: string])[] = [
  ["run-all graph-dependencies", "graph -all"],
  ["run-all validate-inputs", "hcl validate -inputs"],
  ["run-all", "-all"],
  ["stack run", "-all"],
  ["run", ""],
  ["hcl fmt", "fmt -hcl"],
  ["hcl format", "fmt -hcl"],
  ["hclfmt", "fmt -hcl"],
  ["hcl validate", "hcl validate"],
  ["hclvalidate", "hcl validate"],
  ["validate-inputs", "hcl validate -inputs -filter=."],
  ["dag graph", "graph -all"],
  ["graph-dependencies", "graph -all"],
  ["render-json", "render -json -write"],
  ["find", "find"],
  ["fd", "find"],
  ["list", "list"],
  ["ls", "list"],
  ["stack generate", "stack generate"],
];

/** The commands that Terragrunt passes on without `run`. Others, such as `test` and `server`, have options of the same names. */
const shortcuts =
  /^(?:apply|backend|console|destroy|fmt|force-unlock|graph|import|init|output|plan|providers|refresh|render|show|stack|state|taint|untaint|validate|workspace)$/;

/** The commands that look at every unit without `-all`, and take `-filter`. */
const searching = /^(?:find|list|fmt -hcl|stack generate)$/;

/** Switches that our commands have under the same name, and that Terragrunt also reads from variables such as `TG_CHECK`. */
const switchesByCommand: Readonly<Record<string, readonly string[]>> = {
  "fmt -hcl": ["check", "diff"],
  "hcl validate": ["inputs", "json", "show-config-path", "strict"],
  find: ["dag", "dependencies", "exclude", "include", "json", "no-hidden", "reading"],
  render: ["json", "write"],
  "stack output": ["json", "raw"],
};

/** Options with a value that commands with `-all` have under the same name, with the commands on which they have an effect. */
const valuesForAll: Readonly<Record<string, RegExp>> = {
  "out-dir": /^(?:plan|apply|destroy|show)$/,
  "json-out-dir": /^plan$/,
  "report-file": /^/,
  "report-format": /^/,
};

const families = /^(?:state|providers|workspace|backend|stack|hcl)$/;

/** Pipelines list the changed units with this option, and the list may be empty. */
const nothingIncluded =
  "No unit is selected: before Terragrunt 1.0, strict-include runs only the units that include-dir names, and it names none.";

/**
 * Our command line for one of Terragrunt's. An option without a counterpart becomes its variable, which the reader of units
 * honours, refuses or ignores. Any other command line is returned as it is.
 */
export async function translateTerragrunt(argv: readonly string[], original: ProcessEnvironment): Promise<Translation> {
  const given = withRenamedVariables(original);
  const line = splitOptions(argv);
  const start = line.words.findIndex((word) => !word.startsWith("-"));
  const typed = line.words.slice(start);
  const found = commands.find(([theirs]) => `${typed.join(" ")} `.startsWith(`${theirs} `));
  const isShortcut = shortcuts.test(typed[0] ?? "") && line.options.size > 0;
  if (start < 0 || (found === undefined && !isShortcut)) return { argv, env: given };

  const env = { ...given };
  const take = (name: string): readonly string[] => takeOption(line, env, name);
  const has = (name: string): boolean => take(name).length > 0;
  const leading = line.words.slice(0, start);
  const [chdir = take("working-dir").at(-1)] = leading.flatMap((word) => /^--?chdir=(.*)/.exec(word)?.[1] ?? []);
  const options = { take, has, env, directory: path.resolve(chdir ?? "."), hasFormerNames: line.hasFormerNames };
  const translated = [...(found?.[1].split(" ") ?? []), ...typed.slice(found?.[0].split(" ").length ?? 0)];
  const { command, args } = splitCommand(translated.filter((word) => word !== ""));
  const [name = ""] = command;
  const ours = args.includes("-hcl") ? "fmt -hcl" : command.join(" ");

  const filters = await typedFilters(options);
  const isAll = has("all") || args.includes("-all") || filters.length > 0;
  let head: readonly string[] | undefined;
  try {
    if (ours === "hcl validate") head = [...command, ...filterFlags(allFilters(filters, options) ?? [])];
    else if (searching.test(ours)) head = [...command, ...filterFlags([...filters, ...storedFilters(options)])];
    else if (isAll) head = commandForAll(command, filters, { ...options, isNative: typed.includes("-all") });
    else head = command;
  } catch (error) {
    if (!(error instanceof UnreadableFilters)) throw error;
    return { argv, env, error: error.message };
  }
  if (head === undefined) return { argv, env, nothingToRun: nothingIncluded };
  // These have no effect on one unit.
  for (const option of ["queue-include-dir", "queue-exclude-dir", "parallelism", "no-auto-approve"]) take(option);
  if (!line.options.has("destroy-dependencies-check") && !env.TG_DESTROY_DEPENDENCIES_CHECK) take("non-interactive");
  const added = [
    ...leading.filter((word) => /^--?no-color$/.test(word)),
    ...(switchesByCommand[ours] ?? []).filter(has).map((each) => `-${each}`),
    ...take("format").map((format) => (/^(?:find|list)$/.test(name) ? `-format=${format}` : `-${format}`)),
    ...take("exclude-dir").map((each) => `-exclude-dir=${each}`),
  ];
  const targets = name === "fmt" ? [...take("file"), ...(args.includes("--stdin") ? ["-"] : [])] : [];
  const passed = args.filter((word) => word !== "-all" && word !== "--stdin");
  // A stack's sources are fetched whenever it is generated.
  if (name === "stack") take("source-update");
  for (const [option, values] of line.options) env[variableOf(option)] = values.join(",");
  return {
    env,
    ...(isAll && name === "refresh" && { unitCommand: { command: name, args: passed } }),
    argv: [
      ...(chdir === undefined ? [] : [`-chdir=${chdir}`]),
      ...leading.filter((word) => !/^--?(?:chdir=|no-color$)/.test(word)),
      ...head,
      ...added,
      ...(/^(?:apply|show)$/.test(name) ? operandsLast(passed) : passed),
      ...targets,
    ],
  };
}

/** The words that name the command, and the others. Flags may stand between `run` and the command. */
function splitCommand(words: readonly string[]): { command: readonly string[]; args: readonly string[] } {
  const at = words.findIndex((word) => !word.startsWith("-"));
  if (at < 0) return { command: [], args: words };
  const length = families.test(words[at] ?? "") && words[at + 1]?.startsWith("-") === false ? 2 : 1;
  return { command: words.slice(at, at + length), args: words.toSpliced(at, length) };
}

/** The command with the options for many units. Undefined if those select nothing. `isNative`: the line has our `-all`. */
function commandForAll(
  command: readonly string[],
  typed: readonly string[],
  options: Options & { readonly isNative: boolean },
): readonly string[] | undefined {
  const { take, has, env, isNative } = options;
  const [name = ""] = command;
  const filters = allFilters(typed, options);
  if (filters === undefined) return undefined;
  const asksApproval = has("no-auto-approve") || /^(?:0|f|false)$/i.test(env.TERRAGRUNT_AUTO_APPROVE ?? "");
  const mayApprove = has("non-interactive") && !asksApproval;
  const values = Object.entries(valuesForAll).flatMap(([option, commands]) =>
    take(option).flatMap((value) => (commands.test(name) ? `-${option}=${value}` : [])),
  );
  const flags = [
    ...filterFlags(filters),
    ...take("parallelism").map((each) => `-root-parallelism=${each}`),
    ...values,
    ...(has("fail-fast") ? ["-fail-fast"] : []),
    ...(!isNative && /^(?:plan|apply|show)$/.test(name) ? ["-each"] : []),
    ...(mayApprove && /^(?:apply|destroy)$/.test(name) ? ["-auto-approve"] : []),
  ];
  if (name === "fmt" && filters.length + values.length === 0) return ["fmt", "-recursive"];
  if (name === "refresh") return ["apply", "-all", "-refresh-only", "-auto-approve", ...flags];
  if (command.join(" ") === "stack output") return [...command, ...flags];
  return name === "stack" ? [...command, ...filterFlags(filters)] : [...command, "-all", ...flags];
}

function filterFlags(filters: readonly string[]): readonly string[] {
  return filters.map((each) => `-filter=${each}`);
}
