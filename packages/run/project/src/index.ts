// The steps of a run on one root module. Start with run/run-plan.ts and project.ts.

export { addressProblems } from "./address-problems.js";
export { analyzeDirectory } from "./analyze-directory.js";
export { hasRemoteWorkspaces, stateStoreProvider } from "./backend/backend-block.js";
export { checkLocalRun } from "./backend/check-local-run.js";
export { cloudNames } from "./backend/cloud-messages.js";
export {
  checkSelectedWorkspace,
  forgetRefusedWorkspaces,
  wasWorkspaceRefused,
  withoutCreatingWorkspace,
  workspacesIfMissing,
} from "./backend/missing-workspace.js";
export { type BackendSettings, backendSetup, openBackend, settingsInUse } from "./backend/open-backend.js";
export { selectWorkspace } from "./backend/select-workspace.js";
export { createServiceFinder } from "./backend/service-finder.js";
export { operationCanceled, unlessAborted } from "./cancellation.js";
export { currentWorkspace, isWorkspaceName, readWorkspace } from "./current-workspace.js";
export type { Deployment } from "./deployment.js";
export {
  type ChooseDialectOptions,
  chooseDialect,
  type DialectChoice,
  defaultDialectReason,
} from "./dialect-choice/choose-dialect.js";
export { oldestAllowedRelease, releaseMeeting } from "./dialect-choice/constraints.js";
export { findFeatures } from "./dialect-choice/find-features.js";
export { pinFiles, unknownDialect } from "./dialect-choice/find-pins.js";
export type { StateReach } from "./dialect-choice/find-writer.js";
export { commonChoice } from "./dialect-choice/other-roots.js";
export { siblingWriter } from "./dialect-choice/sibling-writer.js";
export { drawProject } from "./draw-project.js";
export { encryptionOfDirectory } from "./encryption-of-directory.js";
export { hasExperiment } from "./experiments.js";
export { type ExtraFlags, type FlagCommand, readExtraFlags } from "./flags/extra-flags.js";
export { parallelismFlag } from "./flags/limit-flags.js";
export {
  applyRequestFlags,
  isFlagOf,
  planRequestFlags,
  type RequestFlagValues,
  type RunCommand,
  requestOptions,
} from "./flags/request-flags.js";
export { functionAccess } from "./function-access.js";
export { guardListener } from "./guard-listener.js";
export type { InProcessProvider } from "./in-process-provider.js";
export { findBackendHost } from "./init/backend-host.js";
export { copyRootModule, hasConfiguration } from "./init/copy-root-module.js";
export { type InitOptions, initProject } from "./init/init-project.js";
export {
  type InitializedProviders,
  type InitProvidersOptions,
  initProviders,
  installationMethods,
  type ProviderEvent,
} from "./init/init-providers.js";
export { installModules, lockingModules } from "./init/install-modules.js";
export { installProjectModules } from "./init/install-project-modules.js";
export { lacksProviders, needsInit } from "./init/needs-init.js";
export { type ModuleInstallOptions, openModuleInstaller } from "./init/open-module-installer.js";
export { collectInputs } from "./inputs/collect-inputs.js";
export { defersInputErrors } from "./inputs/early-inputs.js";
export { givenValueProblems, readVariables } from "./inputs/read-variables.js";
export { landformSwitch } from "./landform-switch.js";
export { freezeReasonProblems, type LockChange } from "./locks/freeze.js";
export { actOnLock, actOnLockOf, type LockAction } from "./locks/lock-action.js";
export { type OpenedLock, openLock } from "./locks/open-lock.js";
export { readLock, type StateLock, type TakenLock } from "./locks/read-lock.js";
export { declaredBackend, settingsWith } from "./migration/declared-backend.js";
export { type BackendChange, initBackend } from "./migration/init-backend.js";
export type { MigrationAnswer, MigrationQuestion, NameQuestion } from "./migration/migrate-states.js";
export { appendBlocks, movedBlocksText } from "./moves/moved-file.js";
export { movesHint } from "./moves/moves-hint.js";
export { findProjectMoves, type MovesOptions, planWithBlocks } from "./moves/project-moves.js";
export { openProject, withLocalModules } from "./open-project.js";
export { type Filter, filterIn, notInStateError, parseFilter } from "./operations/address-filter.js";
export {
  instancesIn,
  parseRemoval,
  removeInstances,
  replaceProvider,
  type StateEdit,
  setStatus,
  taintProblems,
} from "./operations/edit-state.js";
export { importTargetProblem } from "./operations/import-target.js";
export { lackedObjects } from "./operations/lacked-objects.js";
export { discardCopies, listCopies } from "./operations/manage-copies.js";
export { type Move, moveObjects } from "./operations/move-objects.js";
export { pullState, pushState, readPushedState } from "./operations/push-state.js";
export { similarInstance } from "./operations/similar-instance.js";
export { editProblems, type StateAccess, type StateOperation, stateOptionsFor } from "./operations/state-access.js";
export { deleteEmptyState, deleteWorkspace } from "./operations/workspaces.js";
export type { OtherStates, StateReads } from "./other-states.js";
export { hasCurrentRecord, type MarkedPlan, mayReceiveSecrets, withRecordedMarks } from "./other-states.js";
export {
  encodeVariables,
  isPlainObject,
  outputsOf,
  type PlainObject,
  type PlainValue,
  plainValue,
  type Variables,
  variablesFile,
  variablesOption,
  withSecrets,
} from "./plain-values.js";
export { discardedPlanDetail, discardSavedPlan, isDiscardedPlan } from "./plan/discard-plan.js";
export { type Explainer, explainPlan } from "./plan/explain-plan.js";
export {
  assumeReceivedSecrets,
  findReceivedSecrets,
  findUnreadSecrets,
  remoteStatesIn,
} from "./plan/find-received-secrets.js";
export { generationProblem, writeQueryConfig } from "./plan/generated-config.js";
export { hasHiddenKeys, hideKeys, hideKeysIn, hideKeysInChanges, hideKeysInDiagnostic } from "./plan/hidden-keys.js";
export { createOwnBuildTest } from "./plan/module-paths.js";
export { otherPlanFileDetail } from "./plan/other-plan-files.js";
export { placeOfRoot } from "./plan/place-of-root.js";
export { isZip, readPlanBytes } from "./plan/plan-bytes.js";
export { planExplainer } from "./plan/plan-explainer.js";
export {
  encodeProjectPlan,
  openPlanFile,
  readPlanRecord,
  schemaLookup,
  writePlanBytes,
} from "./plan/plan-files.js";
export {
  type ProjectPlan,
  projectMismatches,
  type StateVersion,
  stateMismatches,
  storedVersion,
} from "./plan/plan-metadata.js";
export { planSchemas } from "./plan/plan-schemas.js";
export { isSafeToRepeat } from "./plan/repeated-creates.js";
export { checkPlanInputs, ignoredEnvironment, readSavedPlanInputs } from "./plan/saved-plan-inputs.js";
export { shownPlan } from "./plan/shown-plan.js";
export { programLoader, synthProject, writeProjectTypes, writeSharedTypes } from "./programs/lazy-programs.js";
export { ownBackend, type Project, withBackend } from "./project.js";
export type { DeclaredBase, DeclaredStage, FindStage, ProjectOptions } from "./project-options.js";
export {
  legacyProviderProblems,
  packageProblems,
  selectionProblems,
  validationProblems,
} from "./providers/check-providers.js";
export { withDeferringProviders } from "./providers/deferring-providers.js";
export { devOverrideWarnings } from "./providers/dev-override-warning.js";
export { embeddedVersion, inProcessProviders, lacksEmbeddedLocks } from "./providers/embedded-locks.js";
export { embeddedProviders } from "./providers/embedded-providers.js";
export { type LoadedProviders, loadProviders, type SourceProvider } from "./providers/load-source-providers.js";
export { withProviderOverrides } from "./providers/override-providers.js";
export { saveLocks } from "./providers/save-locks.js";
export { SchemaCatalog } from "./providers/schema-catalog.js";
export { listedProviders } from "./providers/source-providers.js";
export { translateProviders } from "./providers/translate-providers.js";
export { findRemoteWorkspace, loadRemoteRuns, type RemoteRuns } from "./remote/lazy-remote.js";
export {
  type ApplyingOptions,
  declaredOptions,
  type LimitOptions,
  type OptionDeclaration,
  optionDeclarations,
  type PlanningOptions,
  type RequestOptions,
} from "./request-options.js";
export type { AppliedCounts } from "./run/apply-counts.js";
export { guardAutoApproval } from "./run/guard-auto-approval.js";
export { guardMoves, type MoveChecks, type RenameResponse } from "./run/guard-moves.js";
export { HeadStart, type WaitingRoot } from "./run/head-start.js";
export type {
  AppliedRun,
  PausedRun,
  PlanRequest,
  RunHooks,
  RunResult,
  RunSettings,
} from "./run/plan-request.js";
export { noPolicies, openPolicies, type Policies, type PolicySource } from "./run/policies.js";
export {
  type PlanReviewer,
  type PlanToReview,
  reviewPlan,
  type Verdict,
} from "./run/review-plan.js";
export { runImport } from "./run/run-import.js";
export { endStage, type RoundHooks, runInRounds } from "./run/run-in-rounds.js";
export { runPlan } from "./run/run-plan.js";
export { runQuery } from "./run/run-query.js";
export { addressesLeftToReplace, remainderOf, runRounds } from "./run/run-rounds.js";
export {
  applyPlan,
  openConsole,
  operationContext,
  planProject,
  type QueryOptions,
  queryProject,
  type RunOptions,
  validateProject,
} from "./run-operation.js";
export {
  concealedOutputs,
  concealedState,
  concealIfRecordIsLost,
  lostRecord,
  outputsAfter,
  schemasForCopies,
  secretLabelsInState,
  shownState,
} from "./shown-state/shown-state.js";
export { concealUnchecked, uncheckedOutput } from "./shown-state/unchecked-outputs.js";
export type { StateCopy } from "./state/copies/copy-history.js";
export {
  acceptInKept,
  discardInKept,
  type KeptState,
  pendingInKept,
  recoverKept,
  unconfirmedInKept,
  withUnresolvedOf,
} from "./state/copies/kept-state.js";
export { ignoredTofuFiles } from "./state/ignored-tofu-files.js";
export { discardAddresses } from "./state/journal/discard-addresses.js";
export { describeCreates } from "./state/journal/interrupted-run.js";
/** @public */
export type { PendingObject } from "./state/journal/pending-objects.js";
export { describeObjects } from "./state/journal/pending-objects.js";
export { declinesRecovery } from "./state/journal/recovery-settings.js";
export { repeatRiskAt } from "./state/journal/repeat-risk.js";
export {
  adoptPending,
  discardPending,
  findPending,
  findUnknownCreates,
  type PendingRecovery,
} from "./state/journal/resolve-pending.js";
export { settlingSteps } from "./state/journal/unknown-creates.js";
export { findLocking } from "./state/lock/find-locking.js";
export { heartbeatSeconds } from "./state/lock/lock-heartbeat.js";
export { markedFileOf, saveWithMarks } from "./state/save-with-marks.js";
export type { StateOptions } from "./state/state-options.js";
export { StateSession } from "./state/state-session.js";
export { writerExcerptOf, writerOf } from "./state/state-writer.js";
export { countObjects } from "./state/writer.js";
export { staticEvaluationContext } from "./static-evaluation.js";
export { leftoverStateFile } from "./test-runner/save-leftovers.js";
export { defaultTestDirectory, testFileKey, testModuleRoots } from "./test-runner/test-modules.js";
export {
  loadTests,
  type ProjectTests,
  testProject,
} from "./test-runner/test-project.js";
export { openLoader, timeLimitMs } from "./typescript-loader.js";
export { unitFileIn } from "./unit-file.js";
export {
  type AskVariable,
  isRootsFileLabel,
  missingOutputErrors,
  rootsFileLabel,
  type VariableOption,
} from "./variable-option.js";
export { appliedSummary } from "./views/applied-summary.js";
export { causeSteps } from "./views/cause-steps.js";
export { deferredBlocks, deferredLine, nextRoundLine } from "./views/deferred-note.js";
export {
  holdsSecret,
  secretInConfiguration,
  secretInDefaults,
  secretInOutputs,
  secretInPlan,
  secretInPlanDocument,
  secretInState,
  secretInStateDocument,
} from "./views/find-secret.js";
export { formatValue } from "./views/format-value.js";
export { createJsonLog, type JsonLog } from "./views/json-log.js";
export { concealSecretOutputs, outputLines, secretLabelsInOutputs } from "./views/output-lines.js";
export { planText } from "./views/plan-text.js";
export { actionInProgress, failureText, formatSeconds, progressText } from "./views/progress-text.js";
export { redactedDocument } from "./views/redacted-document.js";
export { resultLine } from "./views/result-line.js";
export { loadReviewViews, type ReviewOptions, type ViewOptions } from "./views/review-views.js";
export { standingLines } from "./views/standing-lines.js";
export { concealUndeclaredCopies } from "./views/undeclared-copies.js";
