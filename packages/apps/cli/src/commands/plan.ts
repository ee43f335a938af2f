import type { Diagnostic } from "@landform/diagnostics";
import { needsApply } from "@landform/plan";
import { deferredLine, planRequestFlags } from "@landform/project";
import { flag, type OrderedFlag, parseFlags } from "@landform/system";
import { jsonLogOption, summaryOption } from "../arguments/operation-flags.js";
import { planArguments } from "../arguments/plan-arguments.js";
import { runFlags, runHelp } from "../arguments/run-flags.js";
import type { Command } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import { policiesOption, policyFlag, policyOption, policyPathsOf } from "../operations/load-policies.js";
import { runWithNewPlan } from "../operations/run-command.js";
import { afterPlanNote } from "../views/after-plan.js";
import { showsText } from "../views/output-mode.js";
import { report } from "../views/report.js";
import { showRoundLine } from "../views/round-line.js";
import { targetAdvice } from "../views/target-advice.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";
import { withDifferences } from "../with-differences.js";
import { withJsonLog } from "../with-json-log.js";

export const flags = {
  ...planRequestFlags,
  ...runFlags,
  ...policyFlag,
  out: flag.optionalString(),
  "detailed-exitcode": flag.bool(),
  "generate-config-out": flag.optionalString(),
  explain: flag.bool(),
  summary: flag.bool(),
  watch: flag.bool(),
};

export const plan: Command = withDifferences({
  usage: {
    synopsis: "plan [options]",
    summary: "Show changes required by the current configuration",
    description: [
      "Compares the configuration with the state and the remote objects, and shows the changes that apply would make.",
      "Use -out to save the plan, so that apply makes exactly these changes.",
    ],
    options: [
      { flag: "-out=FILE", text: "Save the plan to a file, for apply." },
      {
        flag: "-generate-config-out=FILE",
        text: "Generate configuration for import blocks that have no resource block, and write it to this new file.",
      },
      {
        flag: "-detailed-exitcode",
        text: "Exit with 0 if there are no changes, 2 if there are changes, and 1 on error.",
      },
      { flag: "-explain", text: "After the plan, explain the cause of each change." },
      summaryOption,
      {
        flag: "-watch",
        text: "Plan again whenever a file changes, reusing what has been read. Takes no lock, and the plan cannot be saved.",
      },
      policyOption,
      policiesOption,
      jsonLogOption,
      ...runHelp("plan"),
    ],
  },
  async run(given, argv) {
    const context = await withJsonLog(given, argv);
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(context, plan.usage, parsed.error);
    if (parsed.args.length > 0) {
      return usageDiagnostic(context, plan.usage, {
        severity: "error",
        summary: "Too many command line arguments",
        detail:
          targetAdvice("plan", parsed.args, context.dialect) ??
          "This command takes only options. Use -var-file=FILE for variables, -out=FILE to save the plan, or -chdir=DIR before the command for another directory.",
      });
    }
    const args = await planArguments(parsed, ordered, context);
    if (args.misuse.length > 0) return usageDiagnostic(context, plan.usage, ...args.misuse);
    if (report(context, args.diagnostics, { sources: args.sources })) return 1;
    const { out, summary, explain, watch } = parsed.flags;
    const policyPaths = policyPathsOf(parsed.flags);
    if (watch) {
      const { watchPlan } = await import("../operations/watch-plan.js");
      return watchPlan({ context, args, policyPaths, explains: explain });
    }
    const interrupts = watchInterrupts(context);
    try {
      return await runWithNewPlan({
        context,
        args,
        interrupts,
        goal: "plan",
        planPath: out,
        generateConfigPath: parsed.flags["generate-config-out"],
        view: { format: summary ? "summary" : "full", explains: explain },
        policyPaths,
        noConfiguration,
        mayRunRemotely: true,
        conclude(run) {
          if (run.kind !== "paused") return 0;
          const hasWork = needsApply(run.plan) || run.plan.metadata.isRound === true;
          if (hasWork && showsText(context)) context.terminal.out(afterPlanNote(context, out, run.generatedTo));
          showRoundLine(context, deferredLine(run.plan, "plan"));
          return hasWork && parsed.flags["detailed-exitcode"] ? 2 : 0;
        },
      });
    } finally {
      interrupts.dispose();
    }
  },
});

const noConfiguration: Diagnostic = {
  severity: "error",
  summary: "No configuration files",
  detail:
    "This directory has no .tf files. Change to the directory of your configuration, or use -chdir. To destroy everything in the state, plan with -destroy.",
};
