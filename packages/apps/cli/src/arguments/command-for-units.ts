import { takeSwitch } from "./view-flags.js";

/** A command as the exclusions, hooks, extra arguments and functions of Terragrunt units see it. */
export interface UnitCommand {
  readonly command: string;
  readonly args: readonly string[];
}

/** As in Terragrunt, `apply -destroy` is `destroy`. `allArguments` are the typed ones and those of `TF_CLI_ARGS`. */
export function commandForUnits(typed: UnitCommand, allArguments: readonly string[] = typed.args): UnitCommand {
  const isDestroy = typed.command === "apply" && takeSwitch(allArguments, "destroy").value === true;
  return isDestroy ? { command: "destroy", args: takeSwitch(typed.args, "destroy").rest } : typed;
}
