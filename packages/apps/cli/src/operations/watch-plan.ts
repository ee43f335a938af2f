import process from "node:process";
import { type Diagnostic, hasErrors, withoutRepeats } from "@landform/diagnostics";
import { type PlanLines, planLines, renderPlanComparison, totalsOf, withoutIdleDrift } from "@landform/plan-view/watch";
import {
  loadReviewViews,
  optionDeclarations,
  type PlanRequest,
  type Project,
  type RequestOptions,
} from "@landform/project";
import { PlanWatch, type WatchCause, type WatchedPlan, type WatchOptions } from "@landform/project/watch";
import type { PlanArguments } from "../arguments/plan-arguments.js";
import type { CommandContext } from "../command.js";
import { followingSecrets } from "../follow-secrets.js";
import { projectOptions } from "../project-options.js";
import { foreignVariableFiles } from "../state-owner.js";
import { warnOfDevOverrides } from "../views/dev-overrides.js";
import { showExplanations } from "../views/present-plan.js";
import { report } from "../views/report.js";
import { ageText, changedFilesText, showWatchHeading } from "../views/watch-status.js";
import { withOperationStatus } from "../views/with-status.js";
import { movesCheck } from "./run-command.js";
import { refusesWatch, untilInterrupted } from "./watch-command.js";

export interface WatchJob {
  readonly context: CommandContext;
  readonly args: PlanArguments;
  readonly policyPaths: readonly string[];
  readonly explains: boolean;
}

/** `plan -watch`. Returns the exit code. */
export async function watchPlan(job: WatchJob): Promise<number> {
  const { context, args } = job;
  if (refusesWatch(context, args.used)) return 1;
  warnOfDevOverrides(context);
  return untilInterrupted(async (signal) => {
    const watch = new PlanWatch(await watchOptions(job, signal));
    signal.addEventListener("abort", () => void watch.close());
    try {
      await showPlans(job, watch);
    } finally {
      await watch.close();
    }
  });
}

export async function watchOptions(job: Omit<WatchJob, "explains">, signal: AbortSignal): Promise<WatchOptions> {
  const { context, args, policyPaths } = job;
  const project = await projectOptions({ ...context, variables: args.variables });
  return {
    project: context.unitRounds?.(args.variables) ?? context.environmentRounds?.(project) ?? project,
    options: context.unitRounds ? explicitOptions(args) : args.options,
    policies: policyPaths,
    statePath: args.flags.state,
    check: async (loaded) => (args.flags.state ? [] : foreignVariableFiles(context, loaded, args.variables)),
    prepare: (loaded) => completeRequest(context, loaded, signal),
    watch: (operation, work) => withOperationStatus(context, operation, work),
  };
}

/** Only the options whose flags the user gave, so that defaults do not override a unit's `extra_arguments`. */
function explicitOptions({ options, used }: PlanArguments): RequestOptions {
  const typed = optionDeclarations.filter(({ flags }) => flags.some(({ name }) => used.includes(name)));
  const { targets = [], excludes = [] } = options;
  return { ...Object.fromEntries(typed.map(({ name }) => [name, options[name]])), targets, excludes };
}

async function completeRequest(
  context: CommandContext,
  loaded: Project,
  signal: AbortSignal,
): Promise<Pick<PlanRequest, "project" | "originalDirectory" | "checkMoves">> {
  const project = await followingSecrets(loaded);
  const checkMoves = movesCheck(context, project, signal, "ignore");
  const originalDirectory = context.unitRounds ? project.directory : context.originalDirectory;
  return { project, originalDirectory, checkMoves };
}

async function showPlans(job: WatchJob, watch: PlanWatch): Promise<void> {
  const { context } = job;
  let previous: PlanLines | undefined;
  showWatchHeading(context, "Reading remote objects.");
  for (;;) {
    const planned = await watch.plan();
    if (planned === undefined) return;
    previous = await showPlan(job, planned, previous);
    const cause = await waitForNextCause(watch);
    if (cause === undefined) return;
    showWatchHeading(context, causeText(cause));
  }
}

/**
 * Show one watched plan. Returns the lines to compare the next plan with: its own, or after an error the previous ones.
 */
async function showPlan(
  { context, explains }: WatchJob,
  { project, plan, diagnostics, findings, sources, readAt }: WatchedPlan,
  previous: PlanLines | undefined,
): Promise<PlanLines | undefined> {
  const { terminal } = context;
  const { style } = terminal;
  const show = (found: readonly Diagnostic[]): boolean => report(context, withoutRepeats(found), { sources });
  if (project === undefined || plan === undefined) {
    show([...diagnostics, ...findings]);
    terminal.out(`\n${style.bold("No plan.")} Watching for changes. Press Enter to try again, Ctrl-C to stop.\n`);
    return previous;
  }
  // Warnings come first, because they are the same each time and the end of the output stays in view.
  show([...diagnostics, ...((await context.lint?.(project)) ?? [])]);
  const { reviewedPlan, renderSummary } = await loadReviewViews();
  const reviewed = withoutIdleDrift(await reviewedPlan({ project, plan }, { view: "summary", findings }));
  terminal.out(renderSummary([reviewed], terminal));
  if (explains) await showExplanations(context, { project, plan });
  const lines = reviewed.details && planLines(reviewed.details);
  if (previous !== undefined && lines !== undefined) terminal.out(renderPlanComparison(previous, lines, style));
  const verdict = hasErrors(findings) ? style.red(" Denied by a policy.") : "";
  terminal.out(
    `\n${style.bold(totalsOf([reviewed]))}${verdict} Remote objects were read ${ageText(readAt)}.\n` +
      "Watching for changes. Press Enter to read them again, Ctrl-C to stop.\n",
  );
  return lines;
}

/**
 * Wait for a reason to plan again, including the Enter key. Input is read only between plans, when no provider can
 * prompt.
 */
async function waitForNextCause(watch: PlanWatch): Promise<WatchCause | undefined> {
  const onInput = (): void => watch.readAgain();
  const ignore = (): void => {};
  process.stdin.on("data", onInput).on("error", ignore).resume();
  try {
    return await watch.nextCause();
  } finally {
    process.stdin.pause().off("data", onInput).off("error", ignore);
  }
}

function causeText(cause: WatchCause): string {
  if (cause.kind === "files") return changedFilesText(cause.paths);
  return cause.kind === "state" ? "The state changed." : "Reading remote objects again.";
}
