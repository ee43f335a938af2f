import { openPolicies, type Policies } from "@landform/project";
import { type FlagValues, flag } from "@landform/system";
import type { OptionHelp } from "../arguments/help.js";
import { report } from "../views/report.js";
import type { ViewContext } from "../views/view-context.js";

export const policyFlag = { policy: flag.list(), policies: flag.list() };

/** `-policies` is Terraform's name for `-policy`. */
export function policyPathsOf({ policy, policies }: FlagValues<typeof policyFlag>): readonly string[] {
  return [...policy, ...policies];
}

export const policyOption: OptionHelp = {
  flag: "-policy=FILE_OR_DIR",
  text: "Check the plan with these HCL or TypeScript policies, and fail if one denies it. Can be repeated.",
};

export const policiesOption: OptionHelp = { flag: "-policies=DIR", text: "Terraform's name for -policy." };

/** The policies that `-policy` names. Undefined after an error has been shown. */
export async function loadPolicies(context: ViewContext, paths: readonly string[]): Promise<Policies | undefined> {
  const { value, diagnostics } = await openPolicies(paths, context.env);
  return report(context, diagnostics, { sources: value.withSources() }) ? undefined : value;
}
