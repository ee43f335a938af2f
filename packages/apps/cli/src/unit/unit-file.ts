import { unitFileIn } from "@landform/project";
import { takeSwitch } from "../arguments/view-flags.js";
import type { CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";

/** The Terragrunt configuration that a command in the working directory has to follow, if any. */
export function unitFileFor(
  name: string,
  args: readonly string[],
  { env, program }: CommandContext,
): string | undefined {
  // Terragrunt itself starts us under these names.
  const isWrapped = /^(?:terraform|tofu)/.test(program);
  const runsInUnit = hasTrait(name, "root") && !hasTrait(name, "opensUnit");
  return isWrapped || !runsInUnit || takeSwitch(args, "all").value === true ? undefined : unitFileIn(".", env);
}
