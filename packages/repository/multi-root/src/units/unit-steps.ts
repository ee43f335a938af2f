import type { Unit } from "@landform/terragrunt";
import type { RootUnit } from "../root-unit.js";
import { applyUnit } from "./apply-step.js";
import { isPlanOutdated } from "./outdated-plan.js";
import { startUnitPlan, unitBeforeOutputs } from "./plan-step.js";
import { copyUnit, initializeUnit, prepareRoot, runBetweenHooks } from "./prepare-steps.js";
import { isWhollyResolved } from "./unit-outputs.js";
import type { UnitProgress, UnitTree } from "./unit-tree.js";

type Steps = Pick<
  RootUnit,
  "prepare" | "copy" | "initialize" | "around" | "beforeOutputs" | "startPlan" | "isOutdated" | "apply"
>;

/** The steps that `-all` runs for a unit. `described` has been evaluated without the outputs of its dependencies. */
export function unitSteps(described: Unit, tree: UnitTree): Steps {
  const progress: UnitProgress = {
    tree,
    described,
    canReuseDescription: described.dependencies.length === 0 && isWhollyResolved(described),
    hasRunBeforeHooks: false,
    failedApplies: 0,
    lastPlanned: undefined,
    plannedFiles: undefined,
  };
  return {
    prepare: (root, readsOutputs = false) => prepareRoot(progress, root, readsOutputs),
    copy: (diags) => copyUnit(progress, diags),
    initialize: (options, diags) => initializeUnit(progress, options, diags),
    around: (root, work, diags) => runBetweenHooks(progress, root, work, diags),
    beforeOutputs: (root, run) => unitBeforeOutputs(progress, root, run),
    startPlan: (root, step, diags) => startUnitPlan(progress, root, step, diags),
    isOutdated: (applied, planned) => isPlanOutdated(progress, applied, planned),
    apply: (planned, applied, run, apply, diags) => applyUnit(progress, { planned, applied, run }, apply, diags),
  };
}
