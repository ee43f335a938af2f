// The public API, described in docs/library.md. Start with `open`.

export type { Backend } from "@landform/backends";
export type { Diagnostic, Log } from "@landform/diagnostics";
export type { PlanDocument } from "@landform/json-output";
export type { MarkdownOptions } from "@landform/plan-view/review";
export type { LockInfo, StateStore } from "@landform/state";
export { LandformError } from "./api/error.js";
export type { ProjectEvent } from "./api/events.js";
export { memoryBackend } from "./api/memory-backend.js";
export { open } from "./api/open.js";
export type {
  ApplySettings,
  CallOptions,
  EvaluateOptions,
  InitSettings,
  InProcessProvider,
  OpenOptions,
  PlanSettings,
  PolicyOptions,
  Reviewer,
} from "./api/options.js";
export type { LandformPlan, PlannedChange, PlanSummary, TextOptions } from "./api/plan.js";
export type { ApplyOutcome } from "./api/plan-and-apply.js";
export type { LandformProject, PlanSource, TargetedSettings } from "./api/project.js";
export type { TestRunOutcome, TestSettings } from "./api/run-tests.js";
export type { ProjectState, StateResource } from "./api/state.js";
export type { PlainObject, PlainValue, Variables } from "./api/values.js";
export type { ProjectWorkspaces } from "./api/workspaces.js";
export type { PolicySource } from "./operations/policies.js";
export type { Verdict } from "./operations/review-plan.js";
export { openAll } from "./stacks/lazy-stacks.js";
export type {
  ApplyAllSettings,
  LandformRoots,
  OpenAllOptions,
  PlanAllSettings,
  RootEvent,
  RootsOutcome,
  RootsReviewer,
} from "./stacks/open-all.js";
export type { LandformRootsPlan, PlannedRoot } from "./stacks/public-plan.js";
export type { ReviewOptions } from "./views/review-views.js";

// The steps behind that API, for the command line and our other packages. They return diagnostics instead of throwing.

export { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
export type { Encryption } from "@landform/encryption";
export {
  type AskProviderArgument,
  type DrawnVertex,
  type DrawRequest,
  type EngineEvent,
  type ResourceLimit,
  resourceGraph,
} from "@landform/engine";
export { sourceLookup } from "@landform/hcl";
export type { EmbeddedProvider } from "@landform/installer";
export type { ActionInvocation, FoundResource, InvocationEvent, ListResults, ListSearch } from "@landform/plan";
export type { State } from "@landform/state";
export { hasRemoteWorkspaces, stateStoreProvider } from "./backend/backend-block.js";
export { checkLocalRun } from "./backend/check-local-run.js";
export { cloudNames } from "./backend/cloud-messages.js";
export {
  type BackendChange,
  type InitBackendOptions,
  initBackend,
} from "./backend/init-backend.js";
export type { MigrationAnswer, MigrationQuestion, NameQuestion } from "./backend/migrate-states.js";
export { openBackend } from "./backend/open-backend.js";
export { selectWorkspace } from "./backend/select-workspace.js";
export { currentWorkspace, isWorkspaceName } from "./current-workspace.js";
export { dialects } from "./dialects.js";
export { encryptionOfDirectory } from "./encryption-of-directory.js";
export { hasExperiment } from "./experiments.js";
export { type CopiedModule, copyRootModule, hasConfiguration } from "./init/copy-root-module.js";
export { type InitOptions, initProject } from "./init/init-project.js";
export { installProjectModules } from "./init/install-project-modules.js";
export { type ModuleInstallOptions, openModuleInstaller } from "./init/open-module-installer.js";
export { type CollectOptions, collectInputs, type VariableOption } from "./inputs/collect-inputs.js";
export { givenValueProblems, readVariables } from "./inputs/read-variables.js";
export type { AskVariable } from "./inputs/variable-questions.js";
export { applyApproved } from "./operations/apply-approved.js";
export type { AppliedCounts } from "./operations/apply-counts.js";
export { operationCanceled } from "./operations/cancellation.js";
export {
  instancesIn,
  removeInstances,
  replaceProvider,
  type StateEdit,
  setStatus,
  taintProblems,
} from "./operations/edit-state.js";
export { importTargetProblem } from "./operations/import-target.js";
export { type Move, moveObjects } from "./operations/move-objects.js";
export { openPolicies, type Policies } from "./operations/policies.js";
export { pullState, pushState, readPushedState } from "./operations/push-state.js";
export { type ApprovedPlan, type PlanReviewer, reviewPlan } from "./operations/review-plan.js";
export { readSavedPlanInputs } from "./operations/saved-plan-inputs.js";
export { editProblems, type StateOperation, stateOptionsFor } from "./operations/state-access.js";
export { deleteWorkspace } from "./operations/workspaces.js";
export { type Explainer, explainPlan } from "./plan/explain-plan.js";
export { generationProblem, writeGeneratedConfig, writeQueryConfig } from "./plan/generated-config.js";
export { type OpenedPlan, openPlanFile, writeProjectPlan } from "./plan/plan-files.js";
export type { ProjectPlan } from "./plan/plan-origin.js";
export { synthProject, writeProjectTypes } from "./programs/lazy-programs.js";
export { openProject, type Project } from "./project.js";
export type { ProjectOptions } from "./project-options.js";
export {
  legacyProviderProblems,
  packageProblems,
  selectionProblems,
  validationProblems,
} from "./providers/check-providers.js";
export { devOverrideWarnings } from "./providers/dev-override-warning.js";
export { type EmbeddedProviderOptions, embeddedProviders } from "./providers/embedded-providers.js";
export {
  type InitializedProviders,
  type InitProvidersOptions,
  initProviders,
  type ProviderEvent,
} from "./providers/init-providers.js";
export type { LoadedProviders, SourceProvider } from "./providers/load-source-providers.js";
export { loadProviderTools } from "./providers/provider-tools.js";
export type { ProviderResolver, ResolvedProvider } from "./providers/resolve-provider.js";
export { type SavedLocks, saveLocks } from "./providers/save-locks.js";
export { SchemaCatalog } from "./providers/schema-catalog.js";
export { translateProviders } from "./providers/translate-providers.js";
export { findRemoteWorkspace, loadRemoteRuns, type RemoteRuns } from "./remote/lazy-remote.js";
export {
  applyPlan,
  drawProject,
  importIntoState,
  openConsole,
  operationContext,
  type PlanOptions,
  planProject,
  type QueryOptions,
  queryProject,
  type RunOptions,
  saveRefreshed,
  validateProject,
} from "./run-operation.js";
export type { RootOutcome, RootsResult } from "./stacks/apply-roots.js";
export { loadStacks, type Stacks } from "./stacks/lazy-stacks.js";
export type { RootSet, RootsRun } from "./stacks/root.js";
export type { RootPlan, RootsPlan } from "./stacks/roots-plan.js";
export type { RootSelection } from "./stacks/select-roots.js";
export type { AppliedPlan } from "./state/change-state.js";
export {
  type FoundLocking,
  findLocking,
  type SavedState,
  type StateOptions,
  StateSession,
} from "./state/state-session.js";
export { leftoverStateFile } from "./test-runner/save-leftovers.js";
export { testFileKey, testModuleRoots } from "./test-runner/test-modules.js";
export {
  defaultTestDirectory,
  loadTests,
  type ProjectTests,
  type TestOptions,
  testProject,
} from "./test-runner/test-project.js";
export { causeSteps } from "./views/cause-steps.js";
export { formatValue } from "./views/format-value.js";
export { outputLines } from "./views/output-lines.js";
export { planText } from "./views/plan-text.js";
export { actionInProgress, formatSeconds, progressText } from "./views/progress-text.js";
export { resultLine } from "./views/result-line.js";
export { loadReviewViews } from "./views/review-views.js";
