// As in Terraform, options end at the first operand. A later one is read as an operand, with an error that may not say so.

import { escapeLine } from "@landform/diagnostics";
import type { Usage } from "./arguments/help.js";
import { takeSwitch } from "./arguments/view-flags.js";
import type { Command } from "./command.js";

/** These have no error of Terraform's to keep, and would take the option for an address, a name or a file. */
const refusingCommands: ReadonlySet<string> = new Set([
  "adopt",
  "compare",
  "drift",
  "lint",
  "state_diff",
  "state_history",
  "state_recover",
  "upgrade",
  "uses",
  "why",
]);

/** These would report the option as an invalid address. OpenTofu's `-json` may stand anywhere in them. */
const takingAddresses: ReadonlySet<string> = new Set(["state_list", "state_rm"]);

const takingOptionsAnywhere: ReadonlySet<string> = new Set(["backend_migrate", "providers_schema"]);

/** Run the command `name`, and say to put options first if it fails with one after an operand. */
export function withLateOptionAdvice(command: Command, name: string): Command["run"] {
  if (refusingCommands.has(name)) return refusingLateOptions(command);
  return async (context, argv) => {
    if (takingAddresses.has(name) && takeSwitch(argv, "json").rest.length === argv.length)
      return refusingLateOptions(command)(context, argv);
    const code = await command.run(context, argv);
    const advice = code === 0 || takingOptionsAnywhere.has(name) ? undefined : lateOptionAdvice(argv, command.usage);
    if (advice !== undefined) context.terminal.err(`\n${advice}\n`);
    return code;
  };
}

/** Run the command, unless an option follows an operand. */
export function refusingLateOptions(command: Command): Command["run"] {
  return async (context, argv) => {
    const advice = lateOptionAdvice(argv, command.usage);
    if (advice === undefined) return command.run(context, argv);
    return (await import("./views/usage-error.js")).usageError(context, command.usage, advice);
  };
}

function lateOptionAdvice(argv: readonly string[], { options }: Usage): string | undefined {
  const switches = options.flatMap(({ flag }) => /^-([\w-]+)(?:=true|=false)?$/.exec(flag)?.[1] ?? []);
  const mayTakeValue = (word = ""): boolean => /^-[^=]+$/.test(word) && !switches.includes(word.replace(/^--?/, ""));
  const first = argv.findIndex((word, at) => !word.startsWith("-") && !mayTakeValue(argv[at - 1]));
  if (first < 0 || argv.slice(0, first).includes("--")) return undefined;
  const late = argv.slice(first + 1).find((word) => /^--?[a-z]/.test(word));
  if (late === undefined) return undefined;
  // The option's value may be a secret.
  const option = escapeLine(late.replace(/=.*/s, ""));
  return `Put options first: ${option} follows an argument, so it was not read as an option.`;
}
