import { DiagnosticList } from "@landform/diagnostics";
import { parseRemoval, removeInstances } from "@landform/project";
import { flag, parseFlags } from "@landform/system";
import { remoteVersionOption, stateFlags, stateOptions } from "../arguments/operation-flags.js";
import type { Command } from "../command.js";
import { editState, type StateChange } from "../operations/change-state.js";
import { type Message, sentence } from "../views/message.js";
import { report } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonOption } from "../with-json-log.js";

const { "state-out": _, ...ownStateFlags } = stateFlags;
const flags = {
  ...ownStateFlags,
  "dry-run": flag.bool(),
  "ignore-remote-version": flag.bool(),
};

export const stateRm: Command = withJsonOption({
  usage: {
    synopsis: "state rm [options] [ROOT:]ADDRESS...",
    summary: "Remove instances from the state",
    description: [
      "Removes instances, resources or modules from the state without destroying the remote objects. In an address, * stands for any text, as with -exclude.",
      "The previous state is kept, and the command that restores it is printed.",
    ],
    options: [
      { flag: "-dry-run", text: "Show what would be removed, without changing the state." },
      remoteVersionOption,
      ...stateOptions.filter((option) => !option.flag.startsWith("-state-out")),
    ],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, stateRm.usage, parsed.error);
    if (parsed.args.length === 0) return wrongArguments(context, stateRm.usage, "At least one address is required.");
    const diags = new DiagnosticList();
    const targets = parsed.args.map((text) => parseRemoval(text, diags)).filter((target) => target !== undefined);
    if (report(context, diags.items)) return 1;
    return editState(context, parsed.flags, "state-rm", (state) => {
      const { removed, ...edit } = removeInstances(state, targets, context.dialect);
      return parsed.flags["dry-run"] ? dryRun(removed) : { ...edit, messages: removedMessages(removed) };
    });
  },
});

function dryRun(addresses: readonly string[]): StateChange {
  const each = addresses.map((address) => sentence(`Would remove ${address}`));
  return { messages: each.length === 0 ? [nothing] : each, diagnostics: [] };
}

function removedMessages(addresses: readonly string[]): readonly Message[] {
  const line = `Successfully removed ${addresses.length} resource instance(s)`;
  return [...addresses.map((address) => sentence(`Removed ${address}`)), { text: `${line}.\n`, line }];
}

const nothing: Message = { text: "Would have removed nothing.\n", line: "Would have removed nothing" };
