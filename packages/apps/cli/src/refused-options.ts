import type { Diagnostic } from "@landform/diagnostics";
import { hasFeature, isOwnName } from "@landform/dialect";
import { takeFlags } from "@landform/system";
import type { CommandContext } from "./command.js";

/** Under another tool's name, `-policies` needs a release that has it, so that a script also runs with that tool. */
export function refusedOption(
  args: readonly string[],
  { program, dialect }: CommandContext,
): Pick<Diagnostic, "summary" | "detail"> | undefined {
  if (isOwnName(program) || hasFeature(dialect, "policiesOption")) return undefined;
  if (takeFlags(args, ["policies"]).taken.length === 0) return undefined;
  const detail =
    "Only Terraform 1.17 and later have -policies. Select such a release, or run this command as landform.";
  return { summary: "Unsupported option -policies", detail };
}
