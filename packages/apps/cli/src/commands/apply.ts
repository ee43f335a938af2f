import { type Diagnostic, DiagnosticList, hasErrors, quoted } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { expandComponentsOfPlan, expandReplacements } from "@landform/engine";
import { sourceLookup } from "@landform/hcl";
import { changeSummaryLine, outputsLine } from "@landform/json-output";
import type { Plan } from "@landform/plan";
import {
  type AppliedRun,
  appliedSummary,
  applyRequestFlags,
  currentWorkspace,
  deferredLine,
  openPlanFile,
  outputLines,
  outputsAfter,
  readSavedPlanInputs,
  requestOptions,
  resultLine,
  secretLabelsInOutputs,
} from "@landform/project";
import { type FlagValues, flag, type OrderedFlag, parseFlags } from "@landform/system";
import type { Usage } from "../arguments/help.js";
import { ignoredWithSavedPlan } from "../arguments/ignored-with-saved-plan.js";
import { jsonLogOption, summaryOption } from "../arguments/operation-flags.js";
import { planArguments } from "../arguments/plan-arguments.js";
import { runFlags, runHelp } from "../arguments/run-flags.js";
import { withVariablePrompts } from "../ask-variable.js";
import type { Command, CommandContext } from "../command.js";
import { followingSavedSecrets } from "../follow-secrets.js";
import { watchInterrupts } from "../interrupts.js";
import { approvalPrompt } from "../operations/approval.js";
import { loadPolicies, policiesOption, policyFlag, policyOption, policyPathsOf } from "../operations/load-policies.js";
import { type RunJob, runJob, runWithNewPlan } from "../operations/run-command.js";
import { projectOptions } from "../project-options.js";
import { warnOfDevOverrides } from "../views/dev-overrides.js";
import type { ApplyView } from "../views/live/apply-view.js";
import { showsText } from "../views/output-mode.js";
import { report, reportError } from "../views/report.js";
import { showRoundLine } from "../views/round-line.js";
import { showHidingNote } from "../views/show-state.js";
import { targetAdvice } from "../views/target-advice.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";
import { openApplyView } from "../views/with-status.js";
import { withDifferences } from "../with-differences.js";
import { withJsonLog } from "../with-json-log.js";

export const flags = {
  ...applyRequestFlags,
  ...runFlags,
  ...policyFlag,
  "auto-approve": flag.bool(),
  summary: flag.bool(),
};
type Flags = FlagValues<typeof flags>;

const applyOptions = [
  { flag: "-auto-approve", text: "Skip the approval prompt." },
  summaryOption,
  policyOption,
  policiesOption,
  jsonLogOption,
  ...runHelp("apply"),
];

const applyUsage: Usage = {
  synopsis: "apply [options] [PLAN]",
  summary: "Create or update infrastructure",
  description: [
    "Creates a plan, asks for approval, and applies it. Given a saved plan, applies exactly that plan without asking.",
  ],
  options: applyOptions,
};

const destroyUsage: Usage = {
  synopsis: "destroy [options]",
  summary: "Destroy previously-created infrastructure",
  description: ['Destroys all objects that this configuration manages: the same as "apply -destroy".'],
  options: applyOptions,
};

const refreshUsage: Usage = {
  synopsis: "refresh [options]",
  summary: "Update the state to match remote systems",
  description: [
    'Updates the state to match the remote objects, without asking for approval. To review the changes first, use "apply -refresh-only".',
    "If it drops objects, the previous state is kept, and the command that restores it is printed.",
  ],
  options: [jsonLogOption, ...runHelp("plan")],
};

export const apply: Command = withDifferences({
  usage: applyUsage,
  run: (context, argv) => run(context, argv, "apply"),
});
export const destroy: Command = withDifferences({
  usage: destroyUsage,
  run: (context, argv) => run(context, argv, "destroy"),
});
export const refresh: Command = withDifferences({
  usage: refreshUsage,
  run: (context, argv) => run(context, ["-auto-approve", ...argv], "refresh"),
});

type CommandName = "apply" | "destroy" | "refresh";
const usages: Readonly<Record<CommandName, Usage>> = {
  apply: applyUsage,
  destroy: destroyUsage,
  refresh: refreshUsage,
};

async function run(given: CommandContext, argv: readonly string[], command: CommandName): Promise<number> {
  const context = await withJsonLog(given, argv);
  const usage = usages[command];
  const destroying = command === "destroy";
  const ordered: OrderedFlag[] = [];
  const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
  if (parsed.error !== undefined) return usageError(context, usage, parsed.error);
  const problem = argumentProblem(context, parsed.flags, parsed.args, command);
  if (problem !== undefined) return usageDiagnostic(context, usage, problem);
  const asked = destroying ? { ...parsed.flags, destroy: true } : parsed.flags;
  const args = await planArguments(
    { ...parsed, flags: asked },
    ordered,
    context,
    command === "apply" ? command : "plan",
  );
  if (args.misuse.length > 0) return usageDiagnostic(context, usage, ...args.misuse);
  if (args.options.invoke !== undefined && command !== "apply")
    return usageDiagnostic(context, usage, cannotInvoke[command]);
  if (report(context, args.diagnostics, { sources: args.sources })) return 1;
  const [planFile] = parsed.args;
  if (destroying && planFile !== undefined) {
    const detail =
      targetAdvice(command, parsed.args, context.dialect) ??
      `A saved plan already says what to do, even if that is to destroy. Apply it with:\n  ${commandOf(context.dialect)} apply ${quoted(planFile)}`;
    return reportError(context, "Destroy can't be called with a plan file", detail);
  }
  const interrupts = watchInterrupts(context);
  try {
    const isRefresh = command === "refresh";
    const live = isRefresh ? undefined : await openApplyView(context);
    const job: RunJob = {
      context,
      args,
      interrupts,
      goal: isRefresh ? "refresh" : "apply",
      view: { format: isRefresh ? "none" : parsed.flags.summary ? "summary" : "full" },
      onRename: isRefresh ? "warn" : "refuse",
      live,
      policyPaths: policyPathsOf(parsed.flags),
      async conclude(result) {
        if (result.kind === "applied" && !interrupts.forced.aborted) {
          await showResult(context, command, result, live);
          showRoundLine(context, deferredLine(result.plan, "apply"));
        }
        // An interrupt that comes after the last change, as during the closing read, leaves nothing undone.
        const isComplete =
          result.kind === "applied" && !isRefresh && result.plan.mode === "normal" && result.plan.deferred.length === 0;
        if (interrupts.forced.aborted || (interrupts.graceful.aborted && !isComplete)) return 1;
        // Only a saved plan ends while it needs another round.
        return result.plan.metadata.isRound && !isRefresh ? 2 : 0;
      },
    };
    if (planFile !== undefined) return await applySaved(job, planFile);
    return await runWithNewPlan({
      ...job,
      prompt: parsed.flags["auto-approve"] ? undefined : approvalPrompt(context, interrupts.graceful),
      noConfiguration: isRefresh ? undefined : noConfigurationFor(context),
      mayRunRemotely: true,
    });
  } finally {
    interrupts.dispose();
  }
}

/** `-invoke` implies `-refresh-only`, which is the option that Terraform names. */
const cannotInvoke: Readonly<Record<"destroy" | "refresh", Diagnostic>> = {
  destroy: {
    severity: "error",
    summary: "Invalid mode option",
    detail: '"destroy" cannot be combined with -refresh-only. To only refresh, run "apply -refresh-only".',
  },
  refresh: {
    severity: "error",
    summary: "Invalid arguments",
    detail: "Actions cannot be specified during refresh operations.",
  },
};

function argumentProblem(
  { dialect }: CommandContext,
  values: Flags,
  args: readonly string[],
  command: CommandName,
): Diagnostic | undefined {
  const error = (summary: string, detail: string): Diagnostic => ({ severity: "error", summary, detail });
  if (command === "destroy" && (values.destroy || values["refresh-only"])) {
    const option = values.destroy ? "-destroy" : "-refresh-only";
    return error("Invalid mode option", `"${commandOf(dialect)} destroy" sets the plan mode itself. Remove ${option}.`);
  }
  if (command === "refresh" && requestOptions(values).minimalRefresh) {
    const detail =
      'The "refresh" command reads every object. Remove -minimal-refresh, or use -target to read only some.';
    return error("Incompatible refresh options", detail);
  }
  if (args.length > (command === "refresh" ? 0 : 1))
    return error(
      "Too many command line arguments",
      targetAdvice(command, args, dialect) ?? "Expected at most one positional argument.",
    );
  if (values.json && !values["auto-approve"] && args.length === 0) {
    const detail = "With -json there is no approval prompt. Add -auto-approve, or apply a saved plan.";
    return error("Plan file or auto-approve required", detail);
  }
  return undefined;
}

async function applySaved(job: RunJob, file: string): Promise<number> {
  const { context, args, interrupts } = job;
  const asking = withVariablePrompts(context, args.flags.input, interrupts.graceful);
  const options = await projectOptions({ ...asking, variables: args.variables });
  const { value, diagnostics } = await openPlanFile(file, { ...options, toApply: true });
  if (value === undefined || hasErrors(diagnostics)) {
    const code = await (await import("../remote/saved-run.js")).applyIfRemotePlan(job, file);
    if (code !== undefined) return code;
    const note = targetAdvice("apply", [file], context.dialect);
    const problems = note === undefined ? diagnostics : diagnostics.map((each) => ({ ...each, note }));
    report(context, problems, value === undefined ? {} : { sources: value.project.lookup });
    return 1;
  }
  warnOfDevOverrides(context);
  if (report(context, await workspaceProblems(context, value.plan))) return 1;
  // An ordinary plan in an ordinary directory goes to the backend that it names, as with the reference tools.
  if ((context.environment ?? context.unitDirectory ?? value.plan.metadata.rootRecord) !== undefined) {
    const { checkSavedPlan } = await import("../groups/all-roots.js");
    if (report(context, await checkSavedPlan(value, context))) return 1;
  }
  const unknown = new DiagnosticList();
  const addresses = expandComponentsOfPlan(args.options, value.project.root, value.plan, unknown);
  const planned = { config: value.project.root, state: value.plan.priorState };
  const replace = expandReplacements(args.options.replace ?? [], planned, unknown);
  if (report(context, unknown.items)) return 1;
  if (report(context, ignoredWithSavedPlan({ ...args.options, ...addresses, replace }, value.plan))) return 1;
  // The plan already has the values of the roots file, apart from ephemeral ones.
  const { first = [], last = [] } = context.environmentVariables ?? {};
  const typed = args.variables.filter((each) => !first.includes(each) && !last.includes(each));
  const inputs = await readSavedPlanInputs(value.project, value.plan, args.variables, typed);
  if (report(context, inputs.diagnostics, { sources: sourceLookup(inputs.sources) })) return 1;
  const policies = await loadPolicies(context, job.policyPaths);
  if (policies === undefined) return 1;
  const [project, earlierPlan] = [await followingSavedSecrets(value.project, value.plan), inputs.plan];
  return runJob(job, { project, earlierPlan, policies, options: args.options, variables: inputs.value }, diagnostics);
}

/** An error unless the plan was made in the selected workspace. */
async function workspaceProblems(
  { env, dialect, program }: CommandContext,
  { backend: { workspace } }: Plan,
): Promise<readonly Diagnostic[]> {
  const current = await currentWorkspace(env);
  if (current === workspace) return [];
  const command = program === "landform" ? program : dialect.name;
  const detail = `This plan was made for the workspace "${workspace}", but "${current}" is selected. To apply it, first run:\n  ${command} workspace select ${workspace}`;
  return [{ severity: "error", summary: "Plan file is for another workspace", detail }];
}

async function showResult(
  context: CommandContext,
  command: CommandName,
  { project, plan, counts, state }: AppliedRun,
  live: ApplyView | undefined,
): Promise<void> {
  const { outputs } = state;
  const { jsonLog, terminal } = context;
  const heading = (text: string): string => `\n${terminal.style.bold(terminal.style.green(text))}\n`;
  const destroying = command === "destroy";
  if (command !== "refresh") {
    jsonLog?.line(changeSummaryLine(appliedSummary(counts, destroying, context.dialect)));
    if (showsText(context)) terminal.out(heading(resultLine(counts, destroying, !plan.metadata.isRound)));
    if (live !== undefined && !plan.metadata.isRound) terminal.out(live.timesText());
  }
  if (destroying) return;
  jsonLog?.line(outputsLine(outputs));
  if (!showsText(context) || outputs.size === 0) return;
  const shown = await outputsAfter(plan, state, project, { isRefresh: command === "refresh" });
  terminal.out(`${heading("Outputs:")}\n${outputLines(shown, context)}`);
  showHidingNote(context, secretLabelsInOutputs(shown), terminal.out);
}

function noConfigurationFor({ dialect }: CommandContext): Diagnostic {
  return {
    severity: "error",
    summary: "No configuration files",
    detail: `This directory has no .tf files. Change to the directory of your configuration, or use -chdir. To destroy everything in the state, run "${commandOf(dialect)} destroy".`,
  };
}
