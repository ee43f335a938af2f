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
import { missingOutputErrors, openProject, type PlanToReview } from "@landform/project";
import { takeSwitch } from "../arguments/view-flags.js";
import type { Command, CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";
import { projectOptions } from "../project-options.js";
import { report } from "../views/report.js";

/** Report why `plan -all` refuses the environment of `-root`, unless the command only reads. Returns whether it does. */
export async function isEnvironmentRefused(
  environment: SelectedEnvironment,
  name: string,
  context: CommandContext,
): Promise<boolean> {
  const movesState = context.typedArguments?.some((each) => /^--?(?:migrate-state|force-copy)$/.test(each));
  const mayWrite = movesState || hasTrait(name, "locksState");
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
  const usesBackend = hasTrait(name, "readsState") || hasTrait(name, "locksState");
  if (usesBackend && report(context, await backendProblems(environment, shared))) return 1;
  const { value: inputs, diagnostics = [] } = hasTrait(name, "evaluates")
    ? await environmentInputs(environment, {
        dialect: context.dialectChooser.asked,
        program: context.program,
        launchDirectory: context.originalDirectory,
        project: () => ({ providers: shared.providers ?? [], log: context.log }),
      })
    : {};
  if (report(context, diagnostics)) return 1;
  const destroys = name === "destroy" || takeSwitch(context.typedArguments ?? [], "destroy").value === true;
  const mode = destroys ? "destroy" : "normal";
  // `apply` checks the outputs itself, because its mode may be that of a saved plan.
  const missing = missingOutputErrors(inputs?.variables ?? [], environment, mode);
  if (name !== "apply" && report(context, missing)) return 1;
  if (destroys || name === "plan" || name === "apply")
    report({ ...context, printsDocument: true }, await survivingDependentWarnings(environment, mode));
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
    },
  };
  const exitCode = await run(inner);
  const skipsBackend = context.typedArguments?.some((each) => /^--?(?:backend|cloud)=false$/.test(each));
  if (!hasTrait(name, "initsBackend") || exitCode !== 0 || skipsBackend) return exitCode;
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
