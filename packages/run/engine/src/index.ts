export { siblingsOfMembers } from "./additions/rollouts/plan-rollouts.js";
export { compareObjects } from "./additions/shared-objects/compare-objects.js";
export { proofOfData } from "./additions/shared-objects/proof.js";
export { sharedObjectProblems } from "./additions/shared-objects/report-collisions.js";
export type { ApplyGuard, GuardedStep } from "./apply-guard.js";
export type { DrawnVertex } from "./drawing/drawn-vertex.js";
export { resourceGraph } from "./drawing/resource-graph.js";
export { rangeAtPath } from "./evaluate/range-at-path.js";
export { createExplainer, type Explainer } from "./explanation/explain-plan.js";
export { foldObjectErrors } from "./explanation/fold-object-errors.js";
export { noProgressErrors } from "./explanation/no-progress.js";
export { rivalsBehind } from "./explanation/rival-blocks.js";
export { suggestsMoves } from "./explanation/suggests-moves.js";
export { findTiedChanges, type TiedChanges } from "./explanation/tied-changes.js";
export { type TypeChange, typeChangesIn } from "./explanation/type-changes.js";
export { unconfiguredDeletions, unconfiguredDeletionWarning } from "./explanation/unconfigured-deletions.js";
export {
  componentAddress,
  expandComponentsOfPlan,
  expandReplacements,
  resolveComponent,
} from "./graph/expand-components.js";
export { EarlyPlaces } from "./head-start/early-places.js";
export { EarlyRefresh } from "./head-start/early-refresh.js";
export { type FoundMoves, findMoves } from "./moves/find-moves.js";
export { type ModuleMove, moveInModule, movesAlike } from "./moves/module-move.js";
export type {
  ApplyRequest,
  ApplyResult,
  ApplyStanding,
  EngineEvent,
  InputValues,
  Inspect,
  Inspection,
  ObjectId,
  OperationContext,
  PlanRequest,
  ProviderSource,
  ReadLimitChange,
  ResourceEvent,
  Stage,
  StageBase,
  TimedRead,
} from "./operation.js";
export { apply } from "./operations/apply.js";
export { withConfiguredProviders } from "./operations/configure-providers.js";
export { evaluationScope } from "./operations/console.js";
export { type DrawRequest, drawGraph } from "./operations/draw-graph.js";
export { importObject } from "./operations/import.js";
export { plan } from "./operations/plan.js";
export { type QueryRequest, query } from "./operations/query.js";
export { validate } from "./operations/validate.js";
export { validateModule } from "./operations/validate-module.js";
export { limitFor, type ResourceLimit } from "./providers/limits/resource-limit.js";
export { SharedPlaces } from "./providers/limits/shared-places.js";
export { usedProviders } from "./providers/load-schemas.js";
export { providerFacts } from "./providers/provider-facts.js";
export { type AskProviderArgument, ProviderInputs } from "./providers/provider-inputs.js";
export type { ConfiguredProvider } from "./providers/provider-instances.js";
export type { ProvisionerSource } from "./providers/provisioner-instances.js";
export {
  builtinProvisionerSchema,
  builtinProvisionerTypes,
  connectionSchema,
} from "./providers/provisioner-schemas.js";
export { schemasByMode } from "./providers/schemas.js";
export { typePairs } from "./providers/type-pairs.js";
export { addressAfterMoves, moveObjects as followMovedBlocks } from "./refactoring/move-objects.js";
export { destinationOf } from "./refactoring/move-statement.js";
export { provisioningRemovalOf, removalOf, removedBlocks } from "./refactoring/removed-blocks.js";
export { formatIdentity } from "./resource/format-identity.js";
export { identityFromArguments } from "./resource/identity-from-arguments.js";
export { canExistTwice, type RepeatRisk, repeatRiskOf } from "./resource/repeat-risk.js";
export { findReimports, moveOf } from "./rules/reimported-objects.js";
export { test } from "./test-runs/test.js";
export type {
  CleanupResult,
  TestEvent,
  TestedState,
  TestFileResult,
  TestRunResult,
  TestStatus,
  TestSuiteResult,
} from "./test-runs/test-results.js";
export type { ApplyTimings } from "./walk/timings/apply-timings.js";
export type { PlanTimings } from "./walk/timings/plan-timings.js";
export type { Timeline } from "./walk/timings/timeline.js";
export type { Timings } from "./walk/timings/timings.js";
