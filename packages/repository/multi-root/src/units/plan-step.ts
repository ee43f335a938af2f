import path from "node:path";
import { isWhollyKnown } from "@landform/cty";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import type { VariableOption } from "@landform/project";
import { withDeferringProviders } from "@landform/project";
import { sharedVariableNames } from "@landform/repository/picture";
import { rootError } from "@landform/repository/roots";
import { unitOptions, variablesForPlan } from "@landform/repository/units";
import { loadRoot } from "../link/load-root.js";
import type { LoadedRoot } from "../loaded-root.js";
import type { RootsRun } from "../root.js";
import type { RootUnit, UnitPlan, UnitPlanStep } from "../root-unit.js";
import { ignoreFailureInRun, withRetries } from "./error-rules.js";
import { PlannedFiles } from "./planned-files.js";
import { type OpenedCopy, openWorkingCopy, withUnitMembers } from "./prepare-steps.js";
import { withCurrentWorkspace } from "./prepared-unit.js";
import { failureText, type HookContext, hasHooks, runAfterHooks, runBeforeHooks } from "./unit-hooks.js";
import { linksForSecretInputs, secretsInSettings } from "./unit-secrets.js";
import { outputsByFile, type UnitProgress, type UnitTree, withUnitVariables } from "./unit-tree.js";

/**
 * Evaluate a unit with the planned outputs of its dependencies, and run its before hooks. Resolves to `"waiting"` if
 * the unit cannot be planned until its dependencies are applied, and to undefined after errors.
 */
export async function startUnitPlan(
  progress: UnitProgress,
  linked: LoadedRoot,
  { run, isDestroy, planned, followsChanges, followsPlanHooks }: UnitPlanStep,
  diags: DiagnosticList,
): Promise<UnitPlan | "waiting" | undefined> {
  const { tree, described } = progress;
  const { command } = tree.runner.options;
  if (command === "plan" && followsPlanHooks) tree.runner.reader.forgetReads(described.file);
  const sources = { current: outputsByFile(tree, planned), allowsMocks: isDestroy };
  const unit = progress.canReuseDescription ? described : await tree.outputs.resolve(described.file, sources, diags);
  if (unit === undefined) return undefined;
  progress.lastPlanned = { unit, sources };
  const { settings, inputs } = unit;
  if (settings === undefined || inputs === undefined) return "waiting";
  if (isDestroy && settings.preventsDestroy) {
    diags.add(preventDestroyError(unit.file));
    return undefined;
  }
  const hasBeforeHooks = hasHooks(settings, "before", command);
  // Terragrunt runs these hooks after the dependencies have been applied, and a hook may rely on that.
  if (isApplyingCommand(command) && hasBeforeHooks && followsChanges) return "waiting";

  const isCopyCurrent = progress.canReuseDescription && linked.unit?.unprepared === undefined;
  const opened = isCopyCurrent ? undefined : await openWorkingCopy(tree, linked, unit, diags);
  const context = opened?.prepared ?? (await tree.runner.hookContext(unit, settings, command, diags));
  // Terragrunt checks which `optional_var_files` exist before it runs the hooks.
  const { variables, planFile } = unitOptions(unit, settings, command, new DiagnosticList());
  if (isApplyingCommand(command) && planFile !== undefined) diags.add(savedPlanArgumentError(planFile));
  if (context === undefined || diags.hasErrors) return undefined;
  diags.addAll(await runBeforeHooks(context, command));
  if (diags.hasErrors) return undefined;
  progress.hasRunBeforeHooks = true;

  const root = await reloadIfChanged(tree, linked, { opened, hasBeforeHooks, variables }, diags);
  const { options } = root;
  const followsApplies = isApplyingCommand(command) && !isDestroy && unit.dependencies.length > 0;
  const files = followsApplies ? new PlannedFiles(context, variableFilesOf(context, variables, command)) : undefined;
  progress.plannedFiles = files;
  const project = files?.recordingReads(root.project) ?? root.project;
  const ready = {
    ...root,
    project: [...inputs.values()].every(isWhollyKnown) ? project : withDeferringProviders(project),
    inputs: await variablesForPlan(inputs, project, options.variables ?? [], await sharedVariableNames(tree)),
  };
  const members = { links: linksForSecretInputs(unit), planFile };
  return createUnitPlan(withUnitMembers(ready, members), run, context, command, files);
}

/** Implements `RootUnit.beforeOutputs`. */
export async function unitBeforeOutputs(
  { tree, described: unit }: UnitProgress,
  { project, options }: LoadedRoot,
  run: RootsRun,
): ReturnType<RootUnit["beforeOutputs"]> {
  const { settings, inputs } = unit;
  if (settings === undefined || inputs === undefined) return undefined;
  return {
    inputs: await variablesForPlan(inputs, project, options.variables ?? [], await sharedVariableNames(tree)),
    run: withExtraArguments(run, { unit, settings }, tree.runner.options.command),
  };
}

/** The files among a unit's `variables`, and its optional variable files, which may not exist yet. */
function variableFilesOf(
  { unit, settings }: HookContext,
  variables: readonly VariableOption[],
  command: string,
): readonly string[] {
  const optional = settings.extraArguments
    .filter(({ commands }) => commands.includes(command))
    .flatMap(({ optionalFiles }) => optionalFiles.map((file) => path.resolve(unit.directory, file)));
  return [...variables.flatMap((each) => (each.kind === "file" ? each.path : [])), ...optional];
}

/** Add the options of a unit's `extra_arguments` to a run, and the secrets that they contain. */
export function withExtraArguments(
  run: RootsRun,
  { unit, settings }: Pick<HookContext, "unit" | "settings">,
  command: string,
): RootsRun {
  const extra = unitOptions(unit, settings, command, new DiagnosticList());
  const { lock = true, lockTimeoutMs = 0 } = extra.run;
  const options = { ...run.options, ...extra.request };
  const secrets = [...(run.secrets ?? []), ...secretsInSettings(unit)];
  return { ...run, secrets, lock: run.lock && lock, lockTimeoutMs: run.lockTimeoutMs || lockTimeoutMs, options };
}

/** What has happened to a working copy since its root was loaded. */
interface CopyChanges {
  /** Set if the working copy has been updated. */
  readonly opened: OpenedCopy | undefined;
  readonly hasBeforeHooks: boolean;
  /** All variable options of the unit's `extra_arguments`, including files that the hooks have created. */
  readonly variables: readonly VariableOption[];
}

/** Load the root again if its working copy has been updated, or if hooks may have changed its files or its workspace. */
async function reloadIfChanged(
  tree: UnitTree,
  linked: LoadedRoot,
  { opened, hasBeforeHooks, variables }: CopyChanges,
  diags: DiagnosticList,
): Promise<LoadedRoot> {
  let changed = opened?.rootWithProject;
  if (hasBeforeHooks) {
    const earlier = opened?.root ?? linked;
    const options = await withCurrentWorkspace({ ...earlier.options, variables: withUnitVariables(tree, variables) });
    changed = { ...earlier, options };
  }
  if (changed === undefined) return linked;
  const root = await loadRoot(changed, await sharedVariableNames(tree));
  diags.addAll(root.diagnostics.filter(({ severity }) => severity === "error"));
  return root;
}

function createUnitPlan(
  root: LoadedRoot,
  run: RootsRun,
  context: HookContext,
  command: string,
  files: PlannedFiles | undefined,
): UnitPlan {
  return {
    root,
    run: withExtraArguments(run, context, command),
    retrying: (plan) => withRetries(context, plan, ({ findings }) => failureText(findings), run.signal),
    ignore: (findings) => ignoreFailureInRun(context, failureText(findings), run),
    async finish(findings, isIgnored) {
      const failure = isIgnored ? undefined : failureText(findings);
      // If an apply follows this plan, the apply step runs the after hooks.
      const isApplyNext = isApplyingCommand(command) && failure === undefined && !isIgnored;
      if (isApplyNext) files?.takeSnapshot();
      return isApplyNext ? [] : runAfterHooks(context, command, failure);
    },
  };
}

function isApplyingCommand(command: string): boolean {
  return ["apply", "destroy", "refresh"].includes(command);
}

function preventDestroyError(file: string): Diagnostic {
  const detail = `${file} sets prevent_destroy. Select the other units with -root, or remove it.`;
  return rootError("Unit cannot be destroyed", detail);
}

function savedPlanArgumentError(file: string): Diagnostic {
  const detail = `extra_arguments give this unit the saved plan ${file}, but this command makes a new plan. Remove the argument, or run apply in the unit.`;
  return rootError("Unsupported extra argument", detail);
}
