import { hasFeature } from "@landform/dialect";
import { takeSwitch } from "./arguments/view-flags.js";
import type { Command, CommandContext } from "./command.js";

/** Open the log of `-json` or `-json-into`. Call this before parsing flags, so that flag errors are logged as JSON too. */
export async function withJsonLog(context: CommandContext, argv: readonly string[]): Promise<CommandContext> {
  const write = takeSwitch(argv, "json").value === true ? context.terminal.out : context.jsonInto;
  if (write === undefined) return context;
  const { openJsonLog } = await import("./views/json-log.js");
  return { ...context, jsonLog: openJsonLog(write, context.dialect, context.env) };
}

/** Add OpenTofu's `-json` to a command that prints only through `showMessage`, `refuse` and `report`. */
export function withJsonOption(command: Command): Command {
  return {
    ...command,
    async run(context, argv) {
      if (!hasFeature(context.dialect, "jsonForAllCommands")) return command.run(context, argv);
      return command.run(await withJsonLog(context, argv), takeSwitch(argv, "json").rest);
    },
  };
}
