import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Timings } from "@landform/engine";
import {
  type AppliedRun,
  endStage,
  findRemoteWorkspace,
  generationProblem,
  guardMoves,
  ignoredTofuFiles,
  missingOutputErrors,
  nextRoundLine,
  type PausedRun,
  type PlanRequest,
  type PlanReviewer,
  type Project,
  type RenameResponse,
  runInRounds,
  standingLines,
} from "@landform/project";
import type { PlanArguments } from "../arguments/plan-arguments.js";
import { withProviderPrompts, withVariablePrompts } from "../ask-variable.js";
import type { CommandContext } from "../command.js";
import type { Interrupts } from "../interrupts.js";
import { projectOptions } from "../project-options.js";
import { isEmptyConfiguration, openForOperation, readInputs, stateAccess } from "../session.js";
import { foreignVariableFiles, showStateOwner } from "../state-owner.js";
import { warnOfDevOverrides } from "../views/dev-overrides.js";
import type { ApplyView } from "../views/live/apply-view.js";
import { report } from "../views/report.js";
import { showRoundLine } from "../views/round-line.js";
import { showTimings } from "../views/show-timings.js";
import { loadPolicies } from "./load-policies.js";
import { type PlanView, runHooks } from "./run-hooks.js";

/** A command that calls `runPlan`: `plan`, `apply`, `destroy`, `refresh` or `why`. */
export interface RunJob extends Pick<PlanRequest, "goal" | "planPath" | "generateConfigPath"> {
  readonly context: CommandContext;
  readonly args: PlanArguments;
  readonly interrupts: Interrupts;
  readonly view: PlanView;
  /** Shows the applies of a local run. */
  readonly live?: ApplyView | undefined;
  /** The files and directories of `-policy`. */
  readonly policyPaths: readonly string[];
  /** For a new plan. Defaults to `refuse`. */
  readonly onRename?: RenameResponse;
  /** Asks for approval before an apply. */
  readonly prompt?: PlanReviewer | undefined;
  /** Shows the end of a successful run, and returns the exit code. */
  readonly conclude: (run: PausedRun | AppliedRun, project: Project) => number | Promise<number>;
}

export interface NewPlanJob extends RunJob {
  /** The error for a directory without configuration files. Undefined if the command works there. */
  readonly noConfiguration: Diagnostic | undefined;
  /** Whether a workspace with remote execution runs the command on its server. Otherwise such a workspace is an error. */
  readonly mayRunRemotely: boolean;
}

/** Load the configuration, the policies and the variables, and run the job with a new plan. Returns the exit code. */
export async function runWithNewPlan(job: NewPlanJob): Promise<number> {
  const { args, goal, generateConfigPath } = job;
  const { mode = "normal" } = args.options;
  const signal = job.interrupts.graceful;
  const context = withProviderPrompts(withVariablePrompts(job.context, args.flags.input, signal), signal);
  if (report(context, missingOutputErrors(args.variables, context.forProjects, mode))) return 1;
  if (goal === "plan") warnOfDevOverrides(context);
  const { value: project, diagnostics } = await openForOperation({ ...context, variables: args.variables });
  // Show the configuration's warnings together with the error, since there will be no plan for them to follow.
  const fail = (...errors: readonly Diagnostic[]): number => {
    report(context, [...diagnostics, ...errors], { sources: project.lookup });
    return 1;
  };
  if (hasErrors(diagnostics)) return fail();
  if (goal === "apply") warnOfDevOverrides(context);
  const isEmpty = isEmptyConfiguration(project);
  if (isEmpty && job.noConfiguration !== undefined && mode !== "destroy")
    return fail(ignoredTofuFiles(project) ?? job.noConfiguration);
  const cannotGenerate = generateConfigPath && generationProblem({ mode }, generateConfigPath);
  if (cannotGenerate) return fail(cannotGenerate);
  const foreignFiles = args.flags.state ? [] : await foreignVariableFiles(context, project, args.variables);
  if (hasErrors(foreignFiles)) return fail(...foreignFiles);
  const findings = (await context.lint?.(project)) ?? [];
  if (job.mayRunRemotely) {
    const { value: workspace, diagnostics: problems } = await findRemoteWorkspace(project);
    if (hasErrors(problems)) return fail(...problems);
    report(context, workspace?.runsRemotely ? [...problems, ...findings] : problems, { sources: project.lookup });
    if (workspace?.runsRemotely) {
      const code = await (await import("../remote/remote-run.js")).runOnServer(job, project, workspace);
      const ended = { ...requestOf(job), project, options: args.options };
      return code === 0 && report(context, await endStage(ended)) ? 1 : code;
    }
  }
  const policies = await loadPolicies(context, job.policyPaths);
  if (policies === undefined) return fail();
  const inputs = await readInputs(context, project, { options: args.variables, missing: "require" });
  if (inputs === undefined) return fail();
  // Without a configuration a normal plan would destroy everything, so only refresh.
  const options = isEmpty && mode === "normal" ? { ...args.options, mode: "refresh-only" as const } : args.options;
  const warnings = [...diagnostics, ...findings, ...inputs.warnings];
  return runJob(job, { project, policies, options, variables: inputs.values }, warnings);
}

/** Call `runPlan` for each round, and show the run. `warnings` are shown with those of the plan. Returns the exit code. */
export async function runJob(
  job: RunJob,
  loaded: Pick<PlanRequest, "project" | "policies" | "options" | "variables" | "earlierPlan">,
  warnings: readonly Diagnostic[],
): Promise<number> {
  const { context, args, interrupts, onRename = "refuse" } = job;
  const request: PlanRequest = {
    ...loaded,
    ...requestOf(job),
    checkMoves: movesCheck(context, loaded.project, interrupts.graceful, loaded.earlierPlan ? "ignore" : onRename),
  };
  const beforeUnaskedApply = args.flags.state ? undefined : (project: Project) => showStateOwner(context, project);
  const { hooks, flush } = runHooks({ ...job, beforeUnaskedApply }, request, warnings);
  let code = 1;
  const measured: Timings[] = [];
  const { kind } = await runInRounds(
    { ...request, secrets: context.secrets },
    {
      ...hooks,
      onNextRound: (round) => showRoundLine(context, nextRoundLine(round)),
      showTimings: (timings) => measured.push(timings),
      async showResult(result) {
        flush();
        if (result.kind === "paused" || result.kind === "applied") code = await job.conclude(result, request.project);
        else for (const line of standingLines(result.standing)) showRoundLine(context, line);
      },
    },
  );
  flush();
  for (const timings of measured) await showTimings(context, timings);
  return kind === "failed" ? 1 : code;
}

/** The part of a request that does not depend on what is loaded. */
function requestOf({ context, args, interrupts, goal, planPath, generateConfigPath }: RunJob) {
  return {
    goal,
    planPath,
    isOnlyShown: goal === "plan" && planPath === undefined,
    generateConfigPath,
    isStage: context.environment?.root.settings.isStage,
    originalDirectory: context.originalDirectory,
    state: stateAccess(context, args.flags),
    signal: interrupts.graceful,
    abandon: interrupts.forced,
  };
}

export function movesCheck(
  context: CommandContext,
  project: Project,
  signal: AbortSignal,
  onRename: RenameResponse,
): PlanRequest["checkMoves"] {
  return guardMoves(context.unitDirectory ?? project.directory, onRename, async () => {
    const { providers = [], log = context.log } = await projectOptions(context);
    const options = {
      dialect: context.dialectChooser.asked,
      program: context.program,
      project: () => ({ providers, log }),
    };
    return (await context.loadMultiRootChecks()).moveChecks(project, options, signal);
  });
}
