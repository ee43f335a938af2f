import {
  backendProblems,
  environmentInputs,
  environmentRefusals,
  otherEnvironmentErrors,
  recordEnvironmentInit,
  rootOfEnvironment,
  type SelectedEnvironment,
  standaloneRoot,
  survivingDependentWarnings,
  variablesAddedByCommand,
} from "@landform/multi-root";
import { projectOpenerForWatch } from "@landform/multi-root/watch";
import { openProject, type PlanToReview } from "@landform/project";
import { takeSwitch } from "../arguments/view-flags.js";
import type { Command, CommandContext } from "../command.js";
import { projectOptions } from "../project-options.js";
import { report } from "../views/report.js";

/** The commands that evaluate the configuration, and so need the outputs of other roots. */
const evaluating = /^(?:plan|apply|destroy|refresh|import|console|drift|adopt|upgrade|moves|why|query)$/;
const withoutBackend = /^(?:init|validate|get|fmt|lint|test|version|modules(?:_lock)?|providers_.+|synth|types)$/;
/** These change neither a state nor an object, so they also work in an environment that `plan -all` refuses. */
const onlyReading =
  /^(?:output|show|state_(?:list|show|pull|history|diff)|workspace_(?:list|show)|console|graph|providers|why|query)$/;
/** These must not bring back the workspace of a destroyed stage. */
const readsStoredState = /^(?:output|show|state_(?:list|show|pull|history|diff))$/;

/** Report why `plan -all` refuses the environment of `-root`, unless the command only reads. Returns whether it does. */
export async function isEnvironmentRefused(
  environment: SelectedEnvironment,
  name: string,
  context: CommandContext,
): Promise<boolean> {
  const movesState = context.typedArguments?.some((each) => /^--?(?:migrate-state|force-copy)$/.test(each));
  const mayWrite = movesState || !(withoutBackend.test(name) || onlyReading.test(name));
  return mayWrite && report(context, await environmentRefusals(environment));
}

/** Run a command with the backend and the variables that the roots file gives the environment of `-root`. */
export async function runInEnvironment(
  environment: SelectedEnvironment,
  name: string,
  run: (context: CommandContext) => ReturnType<Command["run"]>,
  context: CommandContext,
): Promise<number> {
  const shared = await projectOptions(context);
  if (!withoutBackend.test(name) && report(context, await backendProblems(environment, shared))) return 1;
  const { value: inputs, diagnostics = [] } = evaluating.test(name)
    ? await environmentInputs(environment, {
        dialect: context.dialectChooser.asked,
        program: context.program,
        launchDirectory: context.originalDirectory,
        project: () => ({ providers: shared.providers ?? [], log: context.log }),
        mayBeMissing: name === "destroy" || environment.deployment?.destroys === true,
      })
    : {};
  if (report(context, diagnostics)) return 1;
  const isEnding = environment.deployment?.destroys === true && /^(?:plan|apply)$/.test(name);
  const destroys = isEnding || name === "destroy" || takeSwitch(context.typedArguments ?? [], "destroy").value === true;
  if (destroys) report({ ...context, printsDocument: true }, await survivingDependentWarnings(environment));
  const { isStage } = environment.root.settings;
  const inner: CommandContext = {
    ...context,
    variables: environment.variables,
    environmentVariables: { first: environment.variables, last: inputs?.variables ?? [] },
    environmentRounds: (options) =>
      projectOpenerForWatch(environment, {
        ...options,
        variables: variablesAddedByCommand(options.variables ?? [], environment),
      }),
    forProjects: {
      ...context.forProjects,
      ...inputs?.project,
      instance: environment.instance,
      deployment: environment.deployment,
      ...(isStage && readsStoredState.test(name) && { readOnlyBackend: true }),
    },
  };
  const exitCode = await run(inner);
  const skipsBackend = context.typedArguments?.some((each) => /^--?(?:backend|cloud)=false$/.test(each));
  if (name !== "init" || exitCode !== 0 || skipsBackend) return exitCode;
  const { value: project } = await openProject(await projectOptions(inner));
  return report(context, await recordEnvironmentInit(environment, project)) ? 1 : 0;
}

/** Errors if a saved plan was made for another environment than the one that the command runs in. */
export async function checkSavedPlan(saved: PlanToReview, context: CommandContext) {
  const options = await projectOptions(context);
  const { environment, unitDirectory } = context;
  // A unit runs in its working copy, which has its backend.
  const root = environment && !unitDirectory ? rootOfEnvironment(environment, options) : standaloneRoot(options);
  return otherEnvironmentErrors(saved, root);
}
