import type { VariableOption } from "@landform/project";
import type { Unit } from "@landform/terragrunt";
import type { OutputsOfRoot } from "../root-unit.js";
import type { PlannedFiles } from "./planned-files.js";
import type { OutputSources, OutputsOfFile, UnitOutputs } from "./unit-outputs.js";
import type { UnitRunner } from "./unit-runner.js";

/** The objects that all units of one `-all` command share. */
export interface UnitTree {
  readonly runner: UnitRunner;
  readonly outputs: UnitOutputs;
  /** Returns the root name of the unit with this configuration file. */
  readonly nameOf: (file: string) => string;
  /** The `-var` and `-var-file` options of the command, which apply to all roots. */
  readonly variables: readonly VariableOption[];
}

/** One unit during an `-all` command. Its steps use this to pass information to later steps. */
export interface UnitProgress {
  readonly tree: UnitTree;
  /** The unit as evaluated at the start, without the outputs of its dependencies. */
  readonly described: Unit;
  /** True while `described` is complete and current, so that no step has to evaluate the unit again. */
  canReuseDescription: boolean;
  /** Set by the plan step, so that the apply step does not run the before hooks a second time. */
  hasRunBeforeHooks: boolean;
  /** How often this command has tried to apply the unit since its last successful apply. */
  failedApplies: number;
  /** The unit as evaluated for its latest plan, and the outputs used for that. Undefined if the plan is a saved one. */
  lastPlanned: { readonly unit: Unit; readonly sources: OutputSources } | undefined;
  /** The files of the latest plan. Set if dependencies may be applied between that plan and its apply. */
  plannedFiles: PlannedFiles | undefined;
}

/**
 * The command's variable options together with those of a unit's `extra_arguments`. As in Terragrunt, the unit's
 * options override `TF_CLI_ARGS`, and the command line overrides both.
 */
export function withUnitVariables(tree: UnitTree, ofUnit: readonly VariableOption[]): readonly VariableOption[] {
  return tree.variables.toSpliced(tree.runner.options.presetVariables ?? 0, 0, ...ofUnit);
}

/** Turn a lookup of outputs by root name into a lookup by configuration file. */
export function outputsByFile(tree: UnitTree, byName: OutputsOfRoot): OutputsOfFile {
  return (file) => byName(tree.nameOf(file));
}
