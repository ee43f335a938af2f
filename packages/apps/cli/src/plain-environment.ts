import { existsSync } from "node:fs";
import { isBelowRootsFile, takeFlags } from "@landform/system";
import type { CommandContext } from "./command.js";
import { hasTrait } from "./command-traits.js";

const usesState =
  /^(?:plan|apply|destroy|refresh|import|console|drift|adopt|moves|why|query|output|show|taint|untaint|force-unlock|state_.+)$/;

/** The context for a command without `-root` and `-all`, which takes the directory's declared environments into account. Undefined after an error. */
export async function plainCommandContext(
  name: string,
  args: readonly string[],
  context: CommandContext,
): Promise<CommandContext | undefined> {
  const isSelected = context.dialect.target?.root !== undefined;
  if (isSelected || !(usesState.test(name) || hasTrait(name, "borrowsPackages")) || !isBelowRootsFile("."))
    return context;
  // A saved plan says itself which state it is for.
  if (hasTrait(name, "takesPlan") && endsInFile(args)) return context;
  const { reportUndeclaredState, withInstalledEnvironment } = await import("./groups/all-roots.js");
  return usesState.test(name) ? reportUndeclaredState(context, args) : withInstalledEnvironment(context);
}

function endsInFile(args: readonly string[]): boolean {
  return existsSync(takeFlags(args, ["var-file"]).rest.at(-1) ?? "");
}
