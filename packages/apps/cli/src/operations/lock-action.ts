import { freezeReasonProblems, type LockAction } from "@landform/project";
import { type FlagValues, flag } from "@landform/system";
import type { OptionHelp } from "../arguments/help.js";
import type { CommandContext } from "../command.js";
import { report, reportError } from "../views/report.js";

/** The flags of `state locks`, with and without `-all`. */
export const lockActionFlags = { freeze: flag.string(), thaw: flag.bool(), json: flag.bool() };

export const lockActionOptions: readonly OptionHelp[] = [
  {
    flag: "-freeze=REASON",
    text: "Stop all applies, also those of Terraform and OpenTofu, with a lock that stays until -thaw.",
  },
  { flag: "-thaw", text: "End a freeze. Other locks stay." },
  { flag: "-json", text: "Print one JSON document." },
];

/** Undefined after errors, which were shown. */
export function lockActionOf(
  context: CommandContext,
  { flags, given }: { readonly flags: FlagValues<typeof lockActionFlags>; readonly given: ReadonlySet<string> },
): LockAction | undefined {
  const { freeze: reason, thaw } = flags;
  if (!given.has("freeze")) return { kind: thaw ? "thaw" : "read" };
  if (thaw) return void reportError(context, "Invalid argument", "Use either -freeze or -thaw.");
  // In `-freeze -json`, the second flag is the value of the first.
  if (reason.startsWith("-"))
    return void reportError(context, "Invalid argument", 'Give -freeze a reason that does not start with "-".');
  return report(context, freezeReasonProblems(reason)) ? undefined : { kind: "freeze", reason };
}
