export type { ActionConfig, ActionTrigger, TriggeredAction } from "./action.js";
export { allResources } from "./all-resources.js";
export type { CheckRule } from "./check-rule.js";
export { discardedAttributeWarnings } from "./decode/discarded-attribute-warnings.js";
export { moduleCallSchema } from "./decode/module-call-schema.js";
export { withFeatureNotes } from "./decode/unsupported-features.js";
export { callOf, definitionsOf, inputOf, type Place } from "./definitions.js";
export type {
  EncryptionConfig,
  EncryptionMethodConfig,
  EncryptionTarget,
  KeyProviderConfig,
} from "./encryption/encryption.js";
export { mergeEncryption } from "./encryption/merge-encryption.js";
export { parseEncryption } from "./encryption/parse-encryption.js";
export { convertToConstraint } from "./evaluate/convert-to-constraint.js";
export {
  forEachProblemInTerraform,
  forEachProblemsInTofu,
} from "./evaluate/for-each-problems.js";
export { ModuleEvaluator } from "./evaluate/module-evaluator.js";
export { StaticContext } from "./evaluate/static-context.js";
export type { StaticSurroundings } from "./evaluate/static-module.js";
export { undeclaredLocal, undeclaredVariable } from "./evaluate/undeclared-value.js";
export { type AskForInputs, askForInputsIn } from "./inputs/ask-for-inputs.js";
export type { InputValue, RawInput } from "./inputs/input-value.js";
export { missingInput, parseInput, parseInputs, withoutRequired } from "./inputs/parse-inputs.js";
export { markForValidation, markInput, prepareInputValue } from "./inputs/prepare-input-value.js";
export { isAutoVariablesFile, parseVariablesFile } from "./inputs/variables-file.js";
export { type LifecycleRuleConfig, onlyStatesDuration } from "./lifecycle-rule.js";
export type { ConfigFiles } from "./load/config-files.js";
export { directoryFromRoot } from "./load/directory-from-root.js";
export {
  isComponentFile,
  isOverrideFile,
  isQueryFile,
  isStackDirectory,
  isStacksFile,
  selectFiles,
} from "./load/file-selection.js";
export { type InstalledModule, resolveInstalledModules } from "./load/installed-modules.js";
export {
  decodeLandformFile,
  type LandformFile,
  landformFileName,
  misnamedLandformFiles,
} from "./load/landform-file.js";
export {
  type LoadedConfig,
  type LoadOptions,
  loadConfig,
  type ModuleRequest,
  type ResolvedModule,
  type ResolveModule,
} from "./load/load-config.js";
export { decodeLifecycleRules } from "./load/load-lifecycle-rules.js";
export { nodeConfigFiles } from "./load/node-config-files.js";
export { parseFile } from "./load/parse-file.js";
export {
  checkLocalPrefix,
  generatedFileName,
  inlineProgramName,
  isProgramFile,
  type LoadedProgram,
  type LoadProgram,
  type ProgramRequest,
  type ProgramRuntime,
  programRecordName,
  withProgramFunctions,
} from "./load/program-files.js";
export type {
  BackendConfig,
  CheckConfig,
  ImportConfig,
  LocalConfig,
  Module,
  ModuleCall,
  ModuleNode,
  MovedConfig,
  OutputConfig,
  ProviderConfig,
  ProvisionerConfig,
  RequiredProvider,
  ResourceConfig,
  VersionRequirement,
} from "./module.js";
export { callerOf, moduleAt, providerBlock } from "./module-tree.js";
export {
  type AddressMove,
  movesOutOfRules,
  possiblyProtecting,
  unprotectedMoveError,
  writtenProtection,
} from "./protection.js";
export type { RemovedComponent } from "./stack-components.js";
export { checkTestProviders } from "./tests/check-test-providers.js";
export { formatOverrideTarget } from "./tests/format-override-target.js";
export { loadTestFiles } from "./tests/load-test-files.js";
export { overrideBlock } from "./tests/repeated-blocks.js";
export {
  anyKey,
  type KeyPattern,
  type MockProvider,
  type OverrideModule,
  type OverridePhase,
  type OverrideResource,
  type Overrides,
  type OverrideTarget,
  type TestFile,
  type TestRun,
  type TestRunModule,
} from "./tests/test-file.js";
export type { VariableConfig } from "./variable.js";
