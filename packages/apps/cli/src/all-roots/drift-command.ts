import { selectRoots } from "@landform/multi-root";
import { driftFlags, driftOptions, driftSummary, forDrift } from "../arguments/drift-flags.js";
import { policyFlag, policyOption, policyPathsOf } from "../operations/load-policies.js";
import { rootsCommand } from "./roots-command.js";

const command = rootsCommand({
  synopsis: "drift -all [options] [ROOT:ADDRESS...]",
  summary: `${driftSummary}, in every root`,
  options: [...driftOptions, policyOption],
  flags: { ...driftFlags, ...policyFlag },
  runs: "plan",
  mostArguments: Number.POSITIVE_INFINITY,
  printsDocument: () => true,
  async run({ context, set, selection, flags, args, run: given }) {
    const [{ keepRootsDrift }, { concludeDrift }] = await Promise.all([
      import("@landform/edits/drift"),
      import("../views/show-drift.js"),
    ]);
    const run = { ...given, options: { ...given.options, targets: [...(given.options?.targets ?? []), ...args] } };
    const selected = await selectRoots(set, selection, run);
    const policies = policyPathsOf(flags);
    const { "allow-wider": allowWider, "not-secret": notSecret } = flags;
    const kept =
      selected && (await keepRootsDrift(set, selected, run, { env: context.env, policies, allowWider, notSecret }));
    return kept === undefined ? 1 : concludeDrift(context, kept, flags);
  },
});

export const drift = { ...command, usage: { ...command.usage, options: forDrift(command.usage.options) } };
