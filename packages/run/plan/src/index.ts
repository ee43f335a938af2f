export {
  type ActionInvocation,
  compareInvocations,
  type InvocationEvent,
  type InvocationTrigger,
} from "./action-invocation.js";
export { formatCondition } from "./change-condition.js";
export { type Components, componentFinder, componentMembers, objectSelector } from "./components.js";
export { describeRollout, rolloutNote } from "./describe-rollout.js";
export { doubtingProviders, formatObject, restoreObjects, withDoubtedObjects } from "./doubted-objects.js";
export {
  type DriftedObject,
  driftedObjects,
  isRefiled,
  type OutsideChange,
  restoresStored,
  undoneDrift,
} from "./drift/outside-changes.js";
export { isSameValue } from "./drift/same-value.js";
export type {
  AttributeCause,
  Cause,
  DataPlace,
  Explanation,
  Origin,
  OutputExplanation,
  ReadObstacles,
  Written,
} from "./explanation.js";
export type { BuiltFiles } from "./file/built-files.js";
export type { ConfigSnapshot, ModuleSnapshot } from "./file/config-snapshot.js";
export { decodePlan, type SchemaLookup } from "./file/decode-plan.js";
export { formatTimestamp } from "./file/encode-plan.js";
export { cloudPlanProblem, planProblem } from "./file/not-a-plan.js";
export {
  archiveProblem,
  formatPlanFile,
  isPlanArchive,
  isPlanFileError,
  type PlanFile,
  type PlanFileError,
  readPlanFile,
  versionOfPlanFile,
} from "./file/plan-file.js";
export { outlinePlanFile, type PlanFileOutline } from "./file/plan-outline.js";
export type { Checkout } from "./file/planned-checkout.js";
export type { PlannedPlace } from "./file/planned-place.js";
export type { RootRecord } from "./file/root-record.js";
export {
  type FailedUpdate,
  type HealthRecord,
  type HealthRecords,
  isNamedByTarget,
  readHealthRecords,
} from "./health-records.js";
export { differingLeaves, isUnknownAt, type Leaf, type Leaves, leavesOf } from "./leaves.js";
export {
  describeRules,
  formatIgnoredPath,
  formatRuleSettings,
  type IgnoredPath,
  type IgnoredStep,
  type LifecycleRule,
  ruleMatches,
  statedDuration,
} from "./lifecycle-rule.js";
export { hasLikelyMoves } from "./likely-moves.js";
export type {
  Action,
  ActionReason,
  Change,
  DeferredChange,
  DeferredReason,
  DoubtedObject,
  OutputChange,
  Plan,
  PlanBackend,
  PlanMode,
  RelevantAttribute,
  ResourceInstanceChange,
} from "./plan.js";
export { isForgettingReplace, isReplace } from "./plan.js";
export {
  formatPreviousAddress,
  formatUnread,
  hasEffect,
  isApplyable,
  isComplete,
  isMove,
  needsApply,
  unconfirmedChanges,
} from "./plan-status.js";
export type { FoundResource, ListResults, ListSearch } from "./query-results.js";
export {
  type HealthKind,
  healthKinds,
  type Rollout,
  type WaveEvent,
} from "./rollout.js";
export {
  concealSecrets,
  givenSecret,
  secretPaths,
  withReplacedSecrets,
} from "./secrets/conceal-plan.js";
export { copyFinder } from "./secrets/copy-finder.js";
export { dependencyTest, isStateReader } from "./secrets/dependency-test.js";
export { isPlainWord, secretFinder } from "./secrets/find-secrets.js";
export { hiddenPaths, hideConcealed, hidingNote, secretLabelsInPlan, withChanges } from "./secrets/hide-concealed.js";
export { maskDiagnostic } from "./secrets/mask-diagnostic.js";
export { maskPlanJson } from "./secrets/mask-plan-json.js";
export { hasOldValues, hideOldValues } from "./secrets/old-values.js";
export {
  concealCopies,
  concealEarlierCopies,
  concealStored,
  copiedKeys,
  objectSecrets,
  secretArgumentMarks,
} from "./secrets/provider-copies.js";
export { createSecretMasker, type SecretMasker } from "./secrets/secret-masker.js";
export { partsOf } from "./secrets/spellings.js";
export { textOf, textsIn } from "./secrets/value-texts.js";
export { unreadNote } from "./unread-note.js";
export type { VariablePlace, VariableSource } from "./variable-source.js";
