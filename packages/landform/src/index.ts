export { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
export type { Encryption } from "@landform/encryption";
export {
  type AskProviderArgument,
  type DrawnVertex,
  type DrawRequest,
  type ResourceLimit,
  resourceGraph,
} from "@landform/engine";
export { sourceLookup } from "@landform/hcl";
export type { EmbeddedProvider } from "@landform/installer";
export type { ActionInvocation, FoundResource, InvocationEvent, ListResults, ListSearch } from "@landform/plan";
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
export { type Explainer, explainPlan } from "./plan/explain-plan.js";
export { generationProblem, writeGeneratedConfig, writeQueryConfig } from "./plan/generated-config.js";
export { type OpenedPlan, openPlanFile, writeProjectPlan } from "./plan/plan-files.js";
export type { ProjectPlan } from "./plan/plan-origin.js";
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
export type { ProviderResolver, ResolvedProvider } from "./providers/resolve-provider.js";
export { type SavedLocks, saveLocks } from "./providers/save-locks.js";
export { SchemaCatalog } from "./providers/schema-catalog.js";
export { translateProviders } from "./providers/translate-providers.js";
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
export type { AppliedPlan } from "./state/change-state.js";
export { type FoundLocking, findLocking, type StateOptions, StateSession } from "./state/state-session.js";
export { leftoverStateFile } from "./test-runner/save-leftovers.js";
export { testFileKey, testModuleRoots } from "./test-runner/test-modules.js";
export {
  defaultTestDirectory,
  loadTests,
  type ProjectTests,
  type TestOptions,
  testProject,
} from "./test-runner/test-project.js";
