import { parsePattern } from "@landform/addrs";
import { invariant } from "@landform/diagnostics";
import { splitWords } from "@landform/system";
import { declaredOptions, type ExtraFlags, type FlagCommand, readExtraFlags } from "landform/internal";

/** What `TF_CLI_ARGS`, its variants and `TFE_PARALLELISM` ask of a plan or an apply. */
export type CliArguments = ExtraFlags["request"] & Partial<Pick<ExtraFlags, "variables" | "init">>;

/** A run has its own mode, which its page shows and its permissions depend on. */
const modeFlags = ["destroy", "refresh-only", "invoke"];

export function isParallelism(value: string): boolean {
  return /^[1-9]\d*$/.test(value) && Number(value) <= 256;
}

/**
 * A variable that has a problem adds nothing. Flags about locks and backends have no effect, because a run holds the lock
 * of its workspace's state. An apply takes its variables and addresses from the plan.
 */
export function readCliArguments(env: Readonly<Record<string, string>>, step: "plan" | "apply"): CliArguments {
  const ofInit = flagsOf("init", env);
  const { request, variables } = flagsOf(step, env);
  const { backendConfig: _config, changedBackend: _changed, ...init } = ofInit.init;
  const preset = env.TFE_PARALLELISM ?? "";
  const parallelism = isParallelism(preset) ? Number(preset) : undefined;
  const options = { parallelism, ...declaredOptions(request, [step, "both"]) };
  if (step === "plan") return { ...options, variables, init };
  // The apply must install the providers that the plan has chosen.
  return { ...options, init: { ...init, upgrade: false } };
}

function flagsOf(command: FlagCommand, env: Readonly<Record<string, string>>): ExtraFlags {
  // As on the command line, `TF_CLI_ARGS` comes last and wins.
  const words = [`TF_CLI_ARGS_${command}`, "TF_CLI_ARGS"].flatMap((name) => {
    const text = env[name] ?? "";
    return cliArgumentsProblem(name, text) === undefined ? (wordsOf(text) ?? []) : [];
  });
  const read = readExtraFlags(words);
  invariant(!("kind" in read), "the flags of each variable are valid");
  return read;
}

/** For a variable whose name starts with `TF_CLI_ARGS`. The message has none of its values, which may be secret. */
export function cliArgumentsProblem(variable: string, text: string): string | undefined {
  const command = variable.slice("TF_CLI_ARGS_".length);
  // A run has no other commands, so it never reads their variables.
  if (!["", "init", "plan", "apply"].includes(command)) return undefined;
  const words = wordsOf(text);
  if (words === undefined) return `${variable} has an open quote, or one of ( ) & ; | < > outside quotes.`;
  const read = words.includes("--") ? ({ kind: "notFlag" } as const) : readExtraFlags(words);
  const unsupported = (name: string): string => `Runs do not support -${name} in ${variable}. Remove it.`;
  const invalid = (name: string, rule = "is not valid"): string => `The value of -${name} in ${variable} ${rule}.`;
  if ("kind" in read) {
    if (read.kind === "notFlag") return `${variable} has a word that is not a flag. Quote each value that has spaces.`;
    return read.kind === "unsupported" ? unsupported(read.name) : invalid(read.name);
  }
  for (const [name, commands] of read.given) {
    if (modeFlags.includes(name)) return unsupported(name);
    if (command !== "" && !commands.some((each) => each === command))
      return `${command} has no flag -${name}. Move it from ${variable} to TF_CLI_ARGS_${commands[0]}.`;
  }
  const { parallelism = 1, targets: target, excludes: exclude, replace } = read.request;
  for (const [name, addresses = []] of Object.entries({ target, exclude, replace }))
    if (addresses.some((each) => parsePattern(each) === undefined)) return invalid(name, "must be an address");
  return isParallelism(String(parallelism)) ? undefined : invalid("parallelism", "must be a number from 1 to 256");
}

function wordsOf(text: string): readonly string[] | undefined {
  // A shell would end the command at an operator, and so lose the last word.
  const words = splitWords(`${text} --`);
  return words?.at(-1) === "--" ? words.slice(0, -1) : undefined;
}
