import { readdir } from "node:fs/promises";
import { isStackDirectory } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { CommandContext } from "./command.js";
import { hasTrait } from "./command-traits.js";

/** An error if the working directory is a Terraform Stack, and the command cannot run there as it was typed. */
export async function stacksFolderError(
  command: string,
  args: readonly string[],
  context: CommandContext,
): Promise<Diagnostic | undefined> {
  const usesRoot = hasTrait(command, "root") && !hasTrait(command, "anyStack");
  if (!usesRoot || !isStackDirectory(await readdir(".").catch(() => []))) return undefined;
  return (await import("./groups/all-roots.js")).refusalInStack(command, args, context);
}
