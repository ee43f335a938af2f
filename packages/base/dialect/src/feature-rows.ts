import { backendDifferences } from "./differences/backend.js";
import { commandDifferences } from "./differences/command.js";
import { configurationDifferences } from "./differences/configuration.js";
import { engineDifferences } from "./differences/engine.js";
import { sensitivityFeatures } from "./differences/sensitivity.js";
import { serviceDifferences } from "./differences/service.js";
import { always, before, type FeatureReleases } from "./feature-releases.js";
import { languageFeatures } from "./language-features.js";

/**
 * What not every dialect has: the lasting differences between the products, then what came with a release, in
 * alphabetical order. Sources: the changelogs of both products; where they say nothing, the oldest release in which we
 * observed it.
 */
export const featureReleases = {
  ...serviceDifferences,
  ...backendDifferences,
  ...commandDifferences,
  ...configurationDifferences,
  ...engineDifferences,
  ...languageFeatures,
  ...sensitivityFeatures,
  /** `caller` in the configuration of an action, and `-invoke` with `-target`. */
  actionCaller: { terraform: "1.16" },
  actions: { terraform: "1.14" },
  assertionDiffs: { terraform: "1.12" },
  backendValidation: { terraform: "1.15" },
  backendVariables: { tofu: "1.8" },
  /** States record the results of `check` blocks. Most earlier releases refuse a state that has them. */
  checkBlockResults: { terraform: "1.5", tofu: always },
  /** A `cloud` block in a called module gets a warning, as a `backend` block does. */
  cloudBlockIgnoredWarning: { terraform: "1.15.9" },
  computedBlocks: { terraform: "1.16" },
  consistentFileFunctions: { terraform: "1.13" },
  /** `required_providers` may use `const` variables and local values. */
  constProviderRequirements: { terraform: "1.17" },
  /** Only `const` variables may decide a module's source or version. */
  constModuleSources: { terraform: "1.15" },
  constVariables: { terraform: "1.15", tofu: "1.12" },
  /** `store` in `terraform_data`. */
  dataStoreBlock: { terraform: "1.16" },
  deprecatedAttributes: { terraform: "1.15", tofu: "1.12" },
  deprecation: { terraform: "1.15", tofu: "1.10" },
  /** `destroy` in the `lifecycle` block of a resource is accepted. `lifecycleDestroy` has the releases that document it. */
  destroyArgument: { terraform: "1.16", tofu: "1.11" },
  /** `lifecycle { destroy = false }` is recorded in the state, so it outlives the resource block. */
  destroyFlagInState: { tofu: "1.12" },
  destroyTriggers: { terraform: "1.16" },
  /** The root variables have values while the configuration is loaded, so the commands that load it take `-var`. */
  earlyVariables: { terraform: "1.15", tofu: "1.8" },
  enabledArgument: { tofu: "1.11" },
  encryption: { tofu: "1.7" },
  /** The JSON form of a plan says whether planning failed. */
  erroredInPlanJson: { terraform: "1.6", tofu: always },
  fixedWidthElapsedTime: { terraform: "1.12" },
  /** A destroy that only forgets some objects fails, unless `-suppress-forget-errors` is given. */
  forgetErrors: { tofu: "1.12" },
  generateResourceConfig: { terraform: "1.14" },
  /** The release reads `removed` blocks with `destroy = false`, and `for_each` in `import` blocks. `moves` needs both. */
  forgettingBlocks: { terraform: "1.7", tofu: "1.10" },
  /** A provider that fails to tell its identity schemas is an error, instead of a provider without identities. */
  identitySchemaErrors: { terraform: "1.12" },
  identityVersionInState: { terraform: "1.12" },
  /** The release reads `import` blocks. landform reads them in every dialect, but `adopt` writes none without this. */
  importBlocks: { terraform: "1.5", tofu: always },
  ignoreNestedDeprecations: { terraform: "1.15" },
  /** Adding or removing `count` moves the instance of a module, as it does that of a resource. */
  impliedModuleMoves: { tofu: "1.11" },
  importsInModules: { terraform: "1.16" },
  /** A plan to destroy carries out the `import` blocks first, and then destroys those objects too. */
  importsWhenDestroying: { terraform: before("1.9") },
  /** An `import` block without a resource is reported at the block, and in other words if `moved` renamed the resource. */
  importTargetErrorsAtBlock: { terraform: before("1.7") },
  /** `init` installs no provider that has a development override. */
  initSkipsDevOverrides: { terraform: "1.15" },
  /** `init` prepares a directory that has test files but no configuration files. */
  initWithOnlyTests: { terraform: "1.12" },
  /** Triggered actions are a part of each instance's change, and are ordered with it. */
  instanceTriggers: { terraform: "1.16" },
  /** `state show -json` and `workspace list -json` print one document. OpenTofu has its own formats. */
  jsonDocuments: { terraform: "1.16" },
  /** An ephemeral variable with a default may be set for only one of a saved plan and its apply. */
  independentEphemeralInputs: { tofu: "1.11" },
  jsonInto: { tofu: "1.12" },
  languageBlock: { tofu: "1.12" },
  lifecycleDestroy: { terraform: "1.16", tofu: "1.12" },
  /** `providers lock` covers the modules that tests run. */
  lockTestProviders: { terraform: "1.15" },
  /** New elements of nested maps are proposed attribute by attribute; see `ProposalRules`. */
  mergedNewMapElements: { terraform: "1.15" },
  missingFailureContinues: { terraform: "1.12" },
  /** `mock_ephemeral` and `override_ephemeral` blocks. */
  mockEphemeralBlocks: { terraform: "1.17" },
  mockFunctions: { terraform: "1.15" },
  moduleSourceVariables: { terraform: "1.15", tofu: "1.8" },
  policiesOption: { terraform: "1.17" },
  /** `oci://` module sources, `oci_mirror` and the credentials blocks for them. */
  ociRegistries: { tofu: "1.10" },
  outputTypes: { terraform: "1.15" },
  /** `[*]` in the target of an override. It came with OpenTofu 1.13, and earlier dialects accept it too. */
  overrideWildcards: { tofu: "1.6" },
  parallelTests: { terraform: "1.12" },
  /** The private data of a plan is returned to the provider when the change is planned again during apply. */
  plannedPrivate: { terraform: "1.16" },
  /** A plan that `prevent_destroy` has failed includes the change that it prevents. */
  preventedChangesShown: { terraform: "1.7", tofu: always },
  providerForEach: { tofu: "1.9" },
  queries: { terraform: "1.14" },
  /** `output -raw` prints no warning for a state without outputs. */
  quietRawOutput: { terraform: "1.15" },
  resourceIdentity: { terraform: "1.12", tofu: "1.12" },
  /** The summaries about a protected and a forgotten object were reworded. */
  rewordedLifecycleSummaries: { tofu: "1.12" },
  /** A `TF_VAR_` value that differs from the one in a saved plan is an error, not a warning. */
  savedInputsMustMatch: { tofu: "1.11" },
  /** The name in `.terraform/environment` is validated, like that in `TF_WORKSPACE`. */
  selectedWorkspaceChecked: { terraform: "1.16" },
  /** The plan to destroy an object that is no longer configured shows it as the last run left it, not as refreshed. */
  staleOrphans: { terraform: before("1.12", "1.9") },
  /** Messages about backends were reworded for the experimental `state_store` block. */
  stateStoreWording: { terraform: "1.15" },
  /** The commands that only open the state, such as `output`, take `-var` and `-var-file`. */
  stateVariableFlags: { tofu: "1.8" },
  /** `test -verbose` omits empty output changes. */
  terseVerboseTests: { terraform: "1.15" },
  testCleanupIgnoresPreventDestroy: { terraform: "1.14" },
  /** The module under test may have ephemeral outputs. */
  testEphemeralOutputs: { terraform: "1.14" },
  /** An error in the `variables` of a test file fails the file and skips its runs, instead of failing a run. */
  testFileErrorsSkipRuns: { terraform: "1.13" },
  /** `variable` blocks in test files; file-level `variables` may refer to each other and to runs. */
  testFileVariables: { terraform: "1.13" },
  /** Planning rejects an unknown attribute in `replace_triggered_by` when its resource changes. */
  triggerAttributesChecked: { terraform: "1.15" },
  triggerFailureModes: { terraform: "1.16" },
  /** Paths in `relevant_attributes` follow the schema, and end at a dynamically typed attribute. */
  typedRelevantAttributes: { terraform: "1.15" },
  /** References to resources have their types during validation. */
  typedValidation: { terraform: "1.15", tofu: "1.12" },
  /** Version 1.3 of the `-json` log, with new messages of `init`. */
  uiVersion13: { terraform: "1.15" },
  /** An assertion may not refer to a resource that targeting left out of the run. */
  uninitializedResourceErrors: { terraform: "1.14" },
  /** `plan` shows a provider's warning once for a block, not once for each instance and walk, and equal errors once. */
  uniquePlanWarnings: { terraform: "1.12" },
  /** `test` warns of each `-filter` that names no test file. */
  unknownFilterWarning: { terraform: "1.16" },
  /** `validate -json` reports wrong arguments in its JSON document. */
  validateUsageAsJson: { terraform: "1.15" },
  /** Plans and states record the results of variable validations. */
  variableCheckResults: { terraform: "1.7", tofu: always },
  /** `version -json` has a `format_version`. */
  versionFormatVersion: { terraform: "1.17" },
  /** `test -verbose` shows the failures that a run expects, and the state of a run that misses one. */
  verboseExpectedFailures: { terraform: "1.14" },
  /** The state omits a data source's schema-sensitive paths, and `show` hides them in a set without hiding the set. */
  unstoredSchemaSensitivity: { tofu: "1.6" },
  /** Expressions see the bytes of a provider's string that are not UTF-8. Other releases have U+FFFD in place of each. */
  providerStrayBytes: { terraform: "1.10" },
} as const satisfies Readonly<Record<string, FeatureReleases>>;

export type Feature = keyof typeof featureReleases;
