import type { ReaderOptions } from "./evaluation.js";

export const needInput: readonly string[] = ["apply", "import", "init", "plan", "refresh"];

/** The options whose value may be the next word. */
const takesValue =
  /^-(?:backend-config|backup|backup-out|changed-since|freeze|restore|since|limit|contains|show|where|exclude|filter|from-module|generate-config-out|id|json-out-dir|lock-timeout|out|out-dir|parallelism|plan|plugin-dir|policy|replace|report-file|report-format|root|root-parallelism|json-into|lint|module|deprecation|state|state-out|target-file|exclude-file|invoke|target|var|var-file)$/;

/** The options of a run on many units. Like Terragrunt's own options, they are not passed on. */
const selectsUnits =
  /^-(?:all|changed-since|each|fail-fast|filter|(?:json-)?out-dir|report-file|report-format|root|root-parallelism|with-dependencies|with-dependents)(?:=|$)/;

const hasSubcommands = /^(?:env|metadata|providers|state|workspace)$/;

/** The command line that Terragrunt would pass on: the command, the options with one hyphen, and then the other arguments. */
export function commandLine({
  command,
  args,
  startDirectory,
}: Pick<ReaderOptions, "command" | "args" | "startDirectory">): readonly string[] {
  const rest = [...args];
  const subcommand = hasSubcommands.test(command) && !rest[0]?.startsWith("-") ? rest.splice(0, 1) : [];
  const { options, operands } = splitArguments(rest);
  // In one unit, Terragrunt moves -no-color to the end. With `run --all`, it adds the options that turn off prompts.
  const given =
    startDirectory === undefined
      ? options.toSorted(([a], [b]) => Number(a === "-no-color") - Number(b === "-no-color"))
      : options.filter(([option]) => !selectsUnits.test(option));
  const addedOptions = [
    ...(command === "apply" || command === "destroy" ? ["-auto-approve"] : []),
    ...(needInput.includes(command) ? ["-input=false"] : []),
  ].filter((added) => startDirectory !== undefined && !given.some(([option]) => option === added));
  return [command, ...subcommand, ...given.flat(), ...addedOptions, ...operands];
}

/** The arguments of a command on many units that are meant for each unit. */
export function passedArguments(args: readonly string[]): readonly string[] {
  const { options, operands } = splitArguments(args);
  return [...options.filter(([option]) => !selectsUnits.test(option)).flat(), ...operands];
}

/** Move the options before the other arguments, as Terragrunt does before it starts Terraform. */
export function operandsLast(args: readonly string[]): readonly string[] {
  const { options, operands } = splitArguments(args);
  return args.includes("--") ? args : [...options.flat(), ...operands];
}

/** Whether the word at `index` is the value of the option before it. */
export function isOptionValue(args: readonly string[], index: number): boolean {
  return takesValue.test((args[index - 1] ?? "").replace(/^--/, "-"));
}

/**
 * Separate options from other arguments. Each option is normalized to one hyphen, and is paired with its value if that
 * is the next word.
 */
function splitArguments(args: readonly string[]) {
  const rest = [...args];
  const options: (readonly [string, ...string[]])[] = [];
  const operands: string[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = word.replace(/^--/, "-");
    if (word.startsWith("-")) options.push([option, ...rest.splice(0, takesValue.test(option) ? 1 : 0)]);
    else operands.push(word);
  }
  return { options, operands };
}
