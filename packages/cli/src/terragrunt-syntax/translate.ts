import path from "node:path";
import { escapeLine } from "@landform/diagnostics";
import type { Environment } from "@landform/system";
import { pinsReleaseBefore } from "@landform/terragrunt";
import { defaultBranch, exactRoot, filterArguments, UnsupportedFilter } from "./filters.js";
import { splitOptions, takeOption, variableOf } from "./options.js";

export interface Translation {
  readonly argv: readonly string[];
  readonly env: Environment;
  readonly error?: string;
  /** Why the command has nothing to do, and ends successfully. */
  readonly nothingToRun?: string;
}

/** Terragrunt's commands, and ours that do the same. */
const commands: readonly (readonly [theirs: string, ours: string])[] = [
  ["run-all", "-all"],
  ["stack run", "-all"],
  ["run", ""],
  ["hcl fmt", "fmt -hcl"],
  ["hcl format", "fmt -hcl"],
  ["hclfmt", "fmt -hcl"],
  ["dag graph", "graph -all"],
  ["graph-dependencies", "graph -all"],
  ["render-json", "render -json -write"],
];

/** The commands that Terragrunt passes on without `run`. Others, such as `test` and `server`, have options of the same names. */
const shortcuts =
  /^(?:apply|backend|console|destroy|fmt|force-unlock|graph|import|init|output|plan|providers|refresh|render|show|stack|state|taint|untaint|validate|workspace)$/;

/** Terragrunt's commands that we lack, and the nearest of ours. */
const lacking: readonly (readonly [theirs: RegExp, ours: string])[] = [
  [/^(?:find|list)\b/, '"graph -all -json" lists the units and their dependencies'],
  [
    /^(?:hcl validate|hclvalidate)\b/,
    '"render -all" evaluates every unit, and "validate -all" checks their modules too',
  ],
];

/** Switches that our commands have under the same name, and that Terragrunt also reads from variables such as `TG_CHECK`. */
const switchesByCommand: Readonly<Record<string, readonly string[]>> = {
  "fmt -hcl": ["check", "diff"],
  render: ["json", "write"],
  "stack output": ["json", "raw"],
};

const families = /^(?:state|providers|workspace|backend|stack)$/;

/** Pipelines list the changed units with this option, and the list may be empty. */
const nothingIncluded =
  "No unit is selected: before Terragrunt 1.0, strict-include runs only the units that include-dir names, and it names none.";

/**
 * Our command line for one of Terragrunt's. An option without a counterpart becomes its variable, which the reader of units
 * honours, refuses or ignores. Any other command line is returned as it is.
 */
export async function translateTerragrunt(argv: readonly string[], given: Environment): Promise<Translation> {
  const line = splitOptions(argv);
  const start = line.words.findIndex((word) => !word.startsWith("-"));
  const typed = line.words.slice(start);
  const found = commands.find(([theirs]) => `${typed.join(" ")} `.startsWith(`${theirs} `));
  const [lacked, advice] = lacking.find(([theirs]) => theirs.test(typed.join(" "))) ?? [];
  if (lacked) return { argv, env: given, error: `landform lacks this command of Terragrunt. ${advice}.` };
  const isShortcut = shortcuts.test(typed[0] ?? "") && line.options.size > 0;
  if (start < 0 || (found === undefined && !isShortcut)) return { argv, env: given };

  const env = { ...given };
  const take = (name: string): readonly string[] => takeOption(line, env, name);
  const has = (name: string): boolean => take(name).length > 0;
  const leading = line.words.slice(0, start);
  const [chdir = take("working-dir").at(-1)] = leading.flatMap((word) => /^--?chdir=(.*)/.exec(word)?.[1] ?? []);
  const directory = path.resolve(chdir ?? ".");
  const translated = [...(found?.[1].split(" ") ?? []), ...typed.slice(found?.[0].split(" ").length ?? 0)];
  const { command, args } = splitCommand(translated.filter((word) => word !== ""));
  const [name = ""] = command;

  const included = take("queue-include-dir");
  const selection = [
    ...included.map((each) => `-root=${exactRoot(each, directory)}`),
    ...take("queue-exclude-dir").map((each) => `-root=!${exactRoot(each, directory)}`),
  ];
  const filters = [...take("filter"), ...(has("filter-affected") ? [`[${await defaultBranch(directory)}]`] : [])];
  const isAll = has("all") || args.includes("-all") || filters.length > 0;
  try {
    selection.push(...(await filterArguments(filters, directory)));
  } catch (error) {
    if (!(error instanceof UnsupportedFilter)) throw error;
    const advice =
      "landform selects by name, path and a Git range up to HEAD. Use -root, -changed-since, -with-dependencies and -with-dependents.";
    return { argv, env, error: `Unsupported filter: ${escapeLine(error.message)}\n${advice}` };
  }
  const isStrict = has("queue-strict-include") && (line.hasFormerNames || pinsReleaseBefore(directory, [1, 0]));
  if (isAll && isStrict && included.length + filters.length === 0) return { argv, env, nothingToRun: nothingIncluded };
  const asksApproval = has("no-auto-approve") || /^(?:0|f|false)$/i.test(env.TERRAGRUNT_AUTO_APPROVE ?? "");
  const mayApprove = has("non-interactive") && !asksApproval;
  const forAll = [
    ...selection,
    ...take("parallelism").map((each) => `-root-parallelism=${each}`),
    ...(mayApprove && /^(?:apply|destroy)$/.test(name) ? ["-auto-approve"] : []),
  ];
  const added = [
    ...leading.filter((word) => /^--?no-color$/.test(word)),
    ...(switchesByCommand[found?.[1] || command.join(" ")] ?? []).filter(has).map((each) => `-${each}`),
    ...take("format").map((format) => `-${format}`),
    ...take("exclude-dir").map((each) => `-exclude-dir=${each}`),
  ];
  const targets = name === "fmt" ? [...take("file"), ...(args.includes("--stdin") ? ["-"] : [])] : [];
  // A stack's sources are fetched whenever it is generated.
  if (name === "stack") take("source-update");
  for (const [option, values] of line.options) env[variableOf(option)] = values.join(",");
  return {
    env,
    argv: [
      ...(chdir === undefined ? [] : [`-chdir=${chdir}`]),
      ...leading.filter((word) => !/^--?(?:chdir=|no-color$)/.test(word)),
      ...(isAll ? commandForAll(command, forAll) : command),
      ...added,
      ...args.filter((word) => word !== "-all" && word !== "--stdin"),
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

function commandForAll(command: readonly string[], options: readonly string[]): readonly string[] {
  if (command[0] === "fmt") return ["fmt", "-recursive"];
  if (command[0] === "refresh") return ["apply", "-all", "-refresh-only", "-auto-approve", ...options];
  if (command.join(" ") === "stack output") return [...command, ...options];
  return command[0] === "stack" ? command : [...command, "-all", ...options];
}
