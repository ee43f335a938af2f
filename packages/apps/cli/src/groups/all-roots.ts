/** The commands with `-all`, and those for pull requests, which need nearly the same code. */

import type { Command } from "../command.js";

export {
  declaredEnvironmentsIn,
  findStage,
  moveChecks,
  openEnvironment,
  ownerOfState,
  stageOfWorkspace,
  variableFileErrors,
  withEnvironmentWorkspace,
} from "@landform/multi-root";
export { environmentNames } from "@landform/repository";
export { find, hclValidate, list } from "../all-roots/component-commands.js";
export { checkSavedPlan, isEnvironmentRefused, runInEnvironment } from "../all-roots/in-environment.js";
export { modulesLock } from "../all-roots/lock-modules.js";
export { backendMigrate } from "../all-roots/migrate-command.js";
export { reportUndeclaredState, withInstalledEnvironment } from "../all-roots/plain-command.js";
export { ambiguousStateFile, takeRootOfOperands } from "../all-roots/root-operands.js";
export { commandForAllRoots } from "../all-roots/run-on-all-roots.js";
export { showOverridesOfEnvironment } from "../all-roots/show-overrides.js";
export { stackClean, stackGenerate, stackOutput } from "../all-roots/stack-commands.js";
export { hasStackBackend, refusalInStack } from "../all-roots/stack-refusals.js";
export { backendBootstrap, render } from "../all-roots/unit-commands.js";
export { ciApply, ciDrift, ciPlan, ciReplan } from "../commands/ci.js";
export { upgrade } from "../commands/upgrade.js";

// A group of their own would be another copy of the engine in the package.
export const loadAdopt = async (): Promise<Command> => (await import("../commands/adopt.js")).adopt;
export const loadCompare = async (): Promise<Command> => (await import("../commands/compare.js")).compare;
export const loadDrift = async (): Promise<Command> => (await import("../commands/drift.js")).drift;
export const loadUses = async (): Promise<Command> => (await import("../commands/uses.js")).uses;
