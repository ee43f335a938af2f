import type { RemoteWorkspace, RunControl, RunQuestion } from "@landform/backends/remote-runs";
import type { Diagnostic } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { loadRemoteRuns, type PlanRequest, type Project, type RequestOptions } from "@landform/project";
import type { PlanArguments } from "../arguments/plan-arguments.js";
import type { CommandContext } from "../command.js";
import type { Interrupts } from "../interrupts.js";
import { approvalQuestion } from "../operations/approval.js";
import { afterPlanNote } from "../views/after-plan.js";
import { mayPrompt, showsText } from "../views/output-mode.js";
import { ask, type Question } from "../views/prompt.js";
import { report } from "../views/report.js";
import { remoteFlagProblems } from "./remote-flags.js";
import { RunView } from "./run-view.js";

export interface RemoteJob extends Pick<PlanRequest, "goal" | "planPath" | "generateConfigPath"> {
  readonly context: CommandContext;
  readonly args: PlanArguments;
  readonly interrupts: Interrupts;
}

/** Run a command on the server of the workspace. Returns the exit code. */
export async function runOnServer(job: RemoteJob, project: Project, workspace: RemoteWorkspace): Promise<number> {
  const { context, args, goal, planPath, generateConfigPath } = job;
  if (report(context, remoteFlagProblems(args.used))) return 1;
  const options: RequestOptions =
    goal === "refresh" ? { ...args.options, mode: "refresh-only", refresh: true } : args.options;
  const { mode = "normal" } = options;
  const runs = await loadRemoteRuns();
  const view = new RunView(context, runs);
  const sources = new Map(project.sources);
  const show = (diagnostics: readonly Diagnostic[]) => report(context, diagnostics, { sources: sourceLookup(sources) });
  const applies = goal !== "plan";
  const { value: run, diagnostics } = await runs.runRemotely(project, workspace, {
    ...options,
    ...runControl({ ...job, args: { ...args, options } }, workspace, view),
    variables: args.variables,
    applies,
    planPath,
    generateConfigPath,
    sources,
    onPlan: (plan) => view.showPlan(plan, mode),
    onUpload(warnings, parent) {
      show(warnings);
      view.say(runHeading(applies ? "apply" : "plan", workspace), context.terminal.style.yellow);
      if (parent !== undefined)
        view.say(
          `The workspace has a working directory, so all of ${parent} is uploaded, except what its .terraformignore excludes.\n`,
        );
    },
  });
  view.resetColors();
  if (show(diagnostics) || run === undefined) return 1;
  if (!applies && run.hasChanges && showsText(context))
    context.terminal.out(afterPlanNote(context, planPath, run.hasGenerated ? generateConfigPath : undefined));
  if (applies && run.nextRound !== undefined) return 2;
  return args.used.includes("detailed-exitcode") && run.hasChanges ? 2 : 0;
}

export function runHeading(phase: "plan" | "apply", { hostname, organization, name }: RemoteWorkspace): string {
  return `Running ${phase} remotely, in ${organization}/${name} on ${hostname}.\n`;
}

export function runControl(
  { context, args: { flags, used, options }, interrupts }: RemoteJob,
  { name }: RemoteWorkspace,
  view: RunView,
): RunControl {
  const { mode = "normal", invoke } = options;
  const questions: Readonly<Record<RunQuestion, Question>> = {
    apply: approvalQuestion(context, { workspace: name }, { mode, ...(invoke !== undefined && { invoke }) }),
    override: {
      query: "Do you want to override the failed policy check?",
      description: "Only 'override' will be accepted to override. Any other answer discards the run.",
    },
    cancel: {
      query: "Do you want to cancel the remote operation?",
      description: "Only 'yes' will be accepted to cancel. Otherwise it continues on the server.",
    },
  };
  const askUser: RunControl["ask"] = async (question, signal) => {
    view.resetColors();
    const answer = await ask(questions[question], context, signal);
    return answer === undefined ? undefined : answer === (question === "override" ? "override" : "yes");
  };
  return {
    signal: interrupts.graceful,
    abandon: interrupts.forced,
    autoApprove: used.includes("auto-approve"),
    lockTimeoutMs: flags["lock-timeout"],
    onEvent: view.onEvent,
    ask: flags.input && mayPrompt(context) ? askUser : undefined,
  };
}
