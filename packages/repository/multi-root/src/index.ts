// Operations on many root modules, described in docs/guides/many-states.md. Start with run/plan-roots.ts and run/apply-roots.ts.

export {
  formerStateLocation,
  isSameLocation,
  missingArguments,
  type StateLocation,
  stateLocation,
} from "@landform/backends";
export type { ModuleFetcher } from "@landform/repository/picture";
export { parseRootsFile, rootError } from "@landform/repository/roots";
export { openUninitialized } from "@landform/repository/states";
export { type EnvironmentInputs, environmentInputs } from "./environment/environment-inputs.js";
export { environmentRefusals } from "./environment/environment-refusals.js";
export {
  backendProblems,
  ownerOfState,
  recordEnvironmentInit,
  rootOfEnvironment,
  variableFileErrors,
} from "./environment/environment-state.js";
export {
  declaredEnvironmentsIn,
  openEnvironment,
  type SelectedEnvironment,
  variablesAddedByCommand,
  withEnvironmentWorkspace,
} from "./environment/open-environment.js";
export {
  findOverrides,
  formatOverrides,
  type Override,
  type Overrides,
} from "./environment/overridden-environments.js";
export { survivingDependentWarnings } from "./environment/surviving-dependents.js";
export { findStage, stageOfWorkspace } from "./find/find-stage.js";
export type { Outputs } from "./loaded-root.js";
export { migrateState } from "./moves/migrate-state.js";
export { moveChecks } from "./moves/move-checks.js";
export {
  findMovesInsideRoots,
  type MovesInModule,
  type MovesInsideRoot,
  movesByModule,
} from "./moves/moves-inside-roots.js";
export { type ProposedMoves, proposeMoves } from "./moves/propose-moves.js";
export { openProjectForState } from "./moves/read-state.js";
export { rootsMovesText, writeRootsMoves } from "./moves/write-moves.js";
export { declaredLocations, filesReadBy, unitPreparerForWatch } from "./on-demand.js";
export { openRoots } from "./open-roots.js";
export {
  defaultRootParallelism,
  plainRun,
  type Root,
  type RootSet,
  type RootStatus,
  type RootsRun,
  rootNamesInWorkingDirectory,
  standaloneRoot,
} from "./root.js";
export type { RenderedUnit, UnitCommands, UsedErrorRule } from "./root-unit.js";
export type { RootsOptions } from "./roots-options.js";
export { hasChanges, hasWork, isUnfinished, isUnplanned, type RootPlan, type RootsPlan } from "./roots-plan.js";
export type { RootOutcome } from "./run/apply-root.js";
export { applyRoots, type RootsResult, type RootsReview } from "./run/apply-roots.js";
export type { RootsProgress } from "./run/apply-round.js";
export {
  fetchModules,
  initNeededRoots,
  initRoots,
  lockModules,
  runInUnits,
  validateRoots,
  visitRoots,
} from "./run/each-root.js";
export { includeRemovedRoots } from "./run/include-removed.js";
export { initUsableRoots } from "./run/init-usable-roots.js";
export { keptDependencies } from "./run/kept-dependencies.js";
export { lockRootModules } from "./run/lock-modules.js";
export { actOnLocksOfRoots, type WorkspaceLock } from "./run/lock-roots.js";
export { missingStateError, openForReading } from "./run/open-for-reading.js";
export { openPerRootPlanFiles } from "./run/open-own-plans.js";
export { type OwnPlanFiles, planFileOf } from "./run/own-plan-files.js";
export { type PlanRootsOptions, planRoots } from "./run/plan-roots.js";
export type {
  OtherWorkspaces,
  PlannedWorkspace,
  WorkspaceDependency,
} from "./run/plan-workspace.js";
export { otherEnvironmentErrors } from "./run/planned-environment.js";
export { adviceOnMissingBlocks } from "./run/removal-remains.js";
export { explainRoots, type RootExplanation, reviewedRoots, rootsDocument } from "./run/review-roots.js";
export { OwnPlanSaver } from "./run/save-own-plans.js";
export { encodeRootsPlan, isRootsPlanFile, openRootsPlan, rootsInPlanFile } from "./run/saved-roots-plan.js";
export { maskDependencySecrets, outputsOfRoots } from "./run/shown-outputs.js";
export { unselectedStates } from "./run/unselected-states.js";
export type { Component, Components } from "./select/find-components.js";
export { draftRoots, findComponents, validateComponents } from "./select/on-demand.js";
export {
  affectedRoots,
  matchNames,
  type RootSelection,
  type SelectedRoots,
  selectNames,
  selectRoots,
} from "./select/select-roots.js";
export { leftOutWorkspacesNote } from "./select/undeclared-workspaces.js";
export { leftStageWarnings } from "./stages/left-stages.js";
export { listStages, openRootsWithStages } from "./stages/list-stages.js";
export type { UnitNeeds } from "./units/one-unit.js";
export { cleanStacks, dependentsToWarnAbout, generateStacks, openUnit, openUnitCommands } from "./units/open-unit.js";
export { fetchedPackage, fetchPackage as fetchUnitSource } from "./units/unit-packages.js";
