import { readdir } from "node:fs/promises";
import { isStackDirectory } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { CommandContext } from "./command.js";

/** The commands that read the configuration or the state of the working directory. */
const usesRoot =
  /^(?:init|get|validate|plan|apply|destroy|refresh|test|import|console|drift|adopt|upgrade|compare|moves|why|query|graph|output|show|taint|untaint|force-unlock|providers|(?:state|providers|workspace)_.+)$/;

/** An error if the working directory is a Terraform Stack, and the command cannot run there as it was typed. */
export async function stacksFolderError(
  command: string,
  args: readonly string[],
  context: CommandContext,
): Promise<Diagnostic | undefined> {
  if (!usesRoot.test(command) || !isStackDirectory(await readdir(".").catch(() => []))) return undefined;
  return (await import("./groups/all-roots.js")).refusalInStack(command, args, context);
}
