import { parsePattern } from "@landform/addrs";
import { splitWords } from "@landform/system";
import type { OpenOptions } from "landform";

/** What `TF_CLI_ARGS`, its variants and `TFE_PARALLELISM` ask of a plan or an apply. */
export interface CliArguments {
  readonly variables?: OpenOptions["variableFiles"];
  readonly parallelism?: number;
  readonly refresh?: boolean;
  readonly targets?: readonly string[];
  readonly excludes?: readonly string[];
  readonly replace?: readonly string[];
  readonly init?: Exclude<OpenOptions["init"], false>;
}

type Command = "init" | "plan" | "apply";

interface Flag {
  readonly commands: readonly Command[];
  /** Without "=", its value is "true" instead of the next word. */
  readonly isSwitch?: boolean;
  readonly valid: (value: string) => boolean;
  /** Follows "must be" in an error. */
  readonly expected: string;
  readonly add: (before: CliArguments, value: string) => CliArguments;
}

const isTrue = (value: string): boolean => /^(1|t|true)$/i.test(value);
const isFalse = (value: string): boolean => /^(0|f|false)$/i.test(value);
const boolean = {
  isSwitch: true,
  valid: (value: string) => isTrue(value) || isFalse(value),
  expected: "true or false",
};
const file = { valid: (value: string) => value !== "", expected: "a path" };
/** For flags that ask for what every run does. */
const always = { commands: ["init", "plan", "apply"], isSwitch: true, add: (before: CliArguments) => before } as const;

function addresses(member: "targets" | "excludes" | "replace"): Flag {
  return {
    commands: ["plan"],
    valid: (value) => parsePattern(value) !== undefined,
    expected: "an address",
    add: (before, value) => ({ ...before, [member]: [...(before[member] ?? []), value] }),
  };
}

export function isParallelism(value: string): boolean {
  return /^[1-9]\d*$/.test(value) && Number(value) <= 256;
}

const flags: ReadonlyMap<string, Flag> = new Map(
  Object.entries<Flag>({
    var: {
      commands: ["plan"],
      valid: (value) => /^[^=\s]+=/.test(value),
      expected: "NAME=VALUE",
      add(before, value) {
        const [name = "", ...rest] = value.split("=");
        return { ...before, variables: [...(before.variables ?? []), { name, text: rest.join("=") }] };
      },
    },
    "var-file": {
      ...file,
      commands: ["plan"],
      add: (before, value) => ({ ...before, variables: [...(before.variables ?? []), value] }),
    },
    target: addresses("targets"),
    exclude: addresses("excludes"),
    replace: addresses("replace"),
    refresh: { ...boolean, commands: ["plan"], add: (before, value) => ({ ...before, refresh: isTrue(value) }) },
    parallelism: {
      commands: ["plan", "apply"],
      valid: isParallelism,
      expected: "a number from 1 to 256",
      add: (before, value) => ({ ...before, parallelism: Number(value) }),
    },
    upgrade: {
      ...boolean,
      commands: ["init"],
      add: (before, value) => ({ ...before, init: { ...before.init, upgrade: isTrue(value) } }),
    },
    lockfile: {
      commands: ["init"],
      valid: (value) => value === "readonly",
      expected: "readonly",
      add: (before) => ({ ...before, init: { ...before.init, readOnlyLockFile: true } }),
    },
    "plugin-dir": {
      ...file,
      commands: ["init"],
      add: ({ init, ...before }, value) => ({
        ...before,
        init: { ...init, pluginDirectories: [...(init?.pluginDirectories ?? []), value] },
      }),
    },
    "no-color": { ...always, valid: isTrue, expected: "true" },
    input: { ...always, valid: isFalse, expected: "false" },
    lock: { ...always, valid: isTrue, expected: "true" },
    // A run starts when it has the lock.
    "lock-timeout": { ...always, isSwitch: false, valid: (value) => /^\d/.test(value), expected: "a duration" },
  }),
);

const commandsOfVariables: ReadonlyMap<string, readonly Command[]> = new Map([
  ["TF_CLI_ARGS_init", ["init"]],
  ["TF_CLI_ARGS_plan", ["plan"]],
  ["TF_CLI_ARGS_apply", ["apply"]],
  // As on the command line, these come last and win.
  ["TF_CLI_ARGS", ["init", "plan", "apply"]],
]);

/** Variables that have a problem add nothing. */
export function readCliArguments(env: Readonly<Record<string, string>>, step: "plan" | "apply"): CliArguments {
  const parallelism = env.TFE_PARALLELISM ?? "";
  let result: CliArguments = isParallelism(parallelism) ? { parallelism: Number(parallelism) } : {};
  for (const [name, commands] of commandsOfVariables) {
    const given = parseFlags(name, env[name] ?? "", commands);
    if (typeof given === "string") continue;
    for (const { flag, value } of given)
      if (flag.commands.some((each) => commands.includes(each) && (each === step || each === "init")))
        result = flag.add(result, value);
  }
  // The apply must install the providers that the plan has chosen.
  return step === "apply" && result.init ? { ...result, init: { ...result.init, upgrade: false } } : result;
}

/** For a variable whose name starts with `TF_CLI_ARGS`. The message has none of its values, which may be secret. */
export function cliArgumentsProblem(name: string, text: string): string | undefined {
  const commands = commandsOfVariables.get(name);
  if (commands === undefined)
    return `${name} would have no effect, because a run only initializes, plans and applies. Use ${[...commandsOfVariables.keys()].join(", ")}.`;
  const given = parseFlags(name, text, commands);
  return typeof given === "string" ? given : undefined;
}

/** A string is the problem. */
function parseFlags(
  variable: string,
  text: string,
  commands: readonly Command[],
): readonly { readonly flag: Flag; readonly value: string }[] | string {
  // A shell would end the command at an operator, and so lose the last word.
  const words = splitWords(`${text} --`)?.slice();
  if (words?.pop() !== "--") return `${variable} has an open quote, or one of ( ) & ; | < > outside quotes.`;
  const fits = (flag: Flag): boolean => flag.commands.some((each) => commands.includes(each));
  const given = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, name, attached] = /^--?([a-z][a-z-]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) return `${variable} has a word that is not a flag. Quote each value that has spaces.`;
    const flag = flags.get(name);
    if (flag === undefined) {
      const supported = [...flags].flatMap(([each, row]) => (fits(row) ? `-${each}` : []));
      return `Runs do not support -${name} in ${variable}. It can have ${supported.join(", ")}.`;
    }
    if (!fits(flag)) return `-${name} would have no effect in ${variable}. Set it in TF_CLI_ARGS_${flag.commands[0]}.`;
    const value = attached ?? (flag.isSwitch ? "true" : (words.shift() ?? ""));
    if (!flag.valid(value)) return `The value of -${name} in ${variable} must be ${flag.expected}.`;
    given.push({ flag, value });
  }
  return given;
}
