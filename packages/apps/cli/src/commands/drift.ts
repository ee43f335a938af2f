import { keepDrift, optionProblems, withoutTargeting } from "@landform/edits/drift";
import { addressProblems, planRequestFlags } from "@landform/project";
import { PlanWatch } from "@landform/project/watch";
import { type OrderedFlag, parseFlags } from "@landform/system";
import { driftFlags, driftOptions, driftSummary, forDrift } from "../arguments/drift-flags.js";
import { planArguments } from "../arguments/plan-arguments.js";
import { runFlags, runHelp } from "../arguments/run-flags.js";
import type { Command } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { policyFlag, policyOption, policyPathsOf } from "../operations/load-policies.js";
import { watchOptions } from "../operations/watch-plan.js";
import { report } from "../views/report.js";
import { concludeDrift } from "../views/show-drift.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";

const flags = { ...planRequestFlags, ...runFlags, ...policyFlag, ...driftFlags };

export const drift: Command = {
  usage: {
    synopsis: "drift [options] [ADDRESS...]",
    summary: driftSummary,
    description: [
      "Lists the drift that the next apply would undo, and shows the code edits that keep it. Each edit is verified with a plan. One that would change another object or environment is written only with -allow-wider. Takes no lock, and changes no state or object.",
      "Addresses, -target and -exclude select the objects whose changes to keep. Every object is still read and planned.",
    ],
    options: [...driftOptions, ...forDrift([policyOption, ...runHelp("plan")])],
  },
  async run(context, argv) {
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(context, drift.usage, parsed.error);
    const args = await planArguments(parsed, ordered, context);
    const targets = [...(args.options.targets ?? []), ...parsed.args];
    const { "allow-wider": allowWider, "not-secret": notSecret } = parsed.flags;
    const misuse = [
      ...args.misuse,
      ...optionProblems(args.options),
      ...addressProblems({ targets: [...parsed.args, ...allowWider, ...notSecret] }, context.dialect),
    ];
    if (misuse.length > 0) return usageDiagnostic(context, drift.usage, ...misuse);
    if (report(context, args.diagnostics, { sources: args.sources })) return 1;
    const interrupts = watchInterrupts({ ...context, terminal: { ...context.terminal, out: () => {} } });
    try {
      const options = await watchOptions(
        { context, args, policyPaths: policyPathsOf(parsed.flags) },
        interrupts.graceful,
      );
      const watch = new PlanWatch({
        ...options,
        options: withoutTargeting(options.options ?? {}),
        finishesLater: true,
      });
      const kept = await keepDrift([{ watch, selection: { ...args.options, targets, allowWider, notSecret } }], {
        env: context.env,
        signal: interrupts.graceful,
        report: (_, diagnostics, sources) => void report(context, diagnostics, { sources }),
      });
      return kept === undefined ? 1 : await concludeDrift(context, kept, parsed.flags);
    } finally {
      interrupts.dispose();
    }
  },
};
