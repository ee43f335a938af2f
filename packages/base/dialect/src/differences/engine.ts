import { always, before, onlyTerraform, onlyTofu } from "../feature-releases.js";

/** How the two products differ in validating, planning, applying and testing. */
export const engineDifferences = {
  /** Every problem of a `for_each` value is reported, not only the first. */
  allForEachProblems: onlyTofu,
  /** Neither validation rules nor references to an unchanged resource make an apply need the values behind them. */
  applySkipsUnchangedBlocks: { terraform: before("1.10") },
  /** An apply does not fail for a value that no change, provider, check or root output needs. */
  applySkipsUnusedValues: { terraform: before("1.10"), tofu: always },
  /** Provider functions are called on the configured provider, which may have more than its schema lists. */
  configuredProviderFunctions: { tofu: "1.7" },
  /** Creating an object fires `replace_triggered_by`. */
  createFiresTriggers: { tofu: "1.12" },
  /** An output of the root module may be deprecated. */
  deprecatedRootOutputs: { tofu: "1.10" },
  /** A deprecated value is reported at each use with its origin, and is followed through resource attributes. */
  deprecationOrigins: onlyTerraform,
  /** Two `import` blocks whose computed addresses are equal are an error. Otherwise the later one counts. */
  duplicateImportErrors: onlyTofu,
  /** An import's `id` may be empty. */
  emptyImportIds: onlyTofu,
  /** Validation rejects an empty `command` or `destination` of a provisioner. */
  emptyProvisionerArgumentErrors: { tofu: "1.12" },
  /** A resource has no instances in its own `count` or `for_each`, instead of being a self-reference. */
  emptyWhileExpanding: onlyTofu,
  /** An ephemeral value in a resource is reported at the enclosing argument or block of the schema. */
  ephemeralErrorsAtBlocks: onlyTerraform,
  /** A failure to renew or close an ephemeral object is reported as a failed step, not a complete one. */
  ephemeralFailureEvents: onlyTerraform,
  /** An opened ephemeral object must agree with its configuration. Otherwise it only has to fit the schema and be known. */
  ephemeralResultsMatchConfig: onlyTerraform,
  /** An ephemeral resource is not opened in a plan while its dependencies have changes. */
  ephemeralsAwaitDependencies: onlyTofu,
  /** A test file fails if its objects cannot be destroyed. */
  failedCleanupFailsTest: onlyTerraform,
  /** An object that could not be destroyed keeps its sensitive paths in the state. */
  failedDestroyKeepsMarks: onlyTofu,
  /** Apply reports each object that it forgets. */
  forgetEvents: onlyTofu,
  /** Each object that a plan forgets gets its own warning, instead of one for all. */
  forgetWarningPerObject: onlyTofu,
  /** A replacement with `destroy = false` forgets the old object first, unless it has `create_before_destroy`. */
  forgetsBeforeCreating: { terraform: "1.16.3", tofu: "1.12" },
  /** It forgets the old object first despite `create_before_destroy`. */
  forgettingIgnoresCreateFirst: { tofu: "1.12" },
  /** The dependencies of forgotten objects take part in the order of destroys. */
  forgetsOrderDestroys: onlyTerraform,
  /** Generated configuration marks write-only attributes. */
  generatedWriteOnlyComments: onlyTofu,
  /** An implied move to a block of another provider converts the object with `MoveResourceState`. */
  impliedMovesConvert: onlyTerraform,
  /** A key in an import's `to` may be any expression. Otherwise it can use only `each`. */
  importKeyExpressions: { tofu: "1.7" },
  /** An imported object is checked for write-only values and a missing identity before it is refreshed. */
  importResponsesChecked: onlyTerraform,
  /** Validation of a resource's `import` blocks ends at the first error. */
  importValidationStops: onlyTerraform,
  /** An `import` block whose target is in an overridden module is ignored, instead of being an error. */
  importsSkipOverriddenModules: onlyTofu,
  /** An imported object is sensitive wherever its arguments are. */
  importsTakeConfigMarks: onlyTofu,
  /** A mock provider's override of one instance wins over the file's or run's override of the whole resource. */
  instanceOverridesFirst: onlyTerraform,
  /** In the target of an override, an enclosing module without a key stands for none of a repeated module's instances. */
  overridesNameModuleInstances: onlyTerraform,
  /** Validation checks the target of an `import` block: its module, its key and references to it. */
  importsValidatedEarly: onlyTerraform,
  /** An identity that cannot be decoded or has unknown parts is an error. */
  invalidIdentityErrors: onlyTerraform,
  /** A run evaluates only those variables of its test file that it uses. Otherwise only those of its module must succeed. */
  lazyTestVariables: onlyTerraform,
  /** An applied object with a write-only value is not stored. Otherwise it is stored without the value. */
  leakedWriteOnlyDropsObject: onlyTerraform,
  /** An import's `for_each` may be any collection, sensitive or null. */
  lenientImportForEach: onlyTerraform,
  /** An `import` block without a resource ends the plan before anything is planned. */
  missingImportTargetsStopPlan: { terraform: before("1.10", "1.7"), tofu: always },
  /** `self` in a condition fails like an index if the instance has no object. */
  missingSelfErrors: onlyTerraform,
  /** A mocked object is composed anew in each plan, and given values that cannot take effect are errors. */
  mocksKnownWhenPlanned: onlyTofu,
  /** The real provider does not see the stored objects of its mock. */
  mocksSkipStateUpgrades: onlyTerraform,
  /** A move between resource types fails unless the provider announces that it supports them. */
  moveCapabilityRequired: onlyTerraform,
  /** A provider's diagnostics about a move name the target instance. */
  moveDiagnosticsHaveAddress: onlyTofu,
  /** Later runs of a test can refer to an output that is null. */
  nullRunOutputs: onlyTerraform,
  /** A null value for a deprecated variable causes no warning. */
  nullSkipsDeprecation: onlyTerraform,
  /** An overridden resource is imported without asking its provider. */
  overriddenImportsMocked: onlyTerraform,
  /** An overridden module is still validated. */
  overriddenModulesValidated: onlyTerraform,
  /** An override whose target is not declared is an error, not a warning. */
  overrideTargetsMustExist: onlyTofu,
  /** `-var` text for a variable that only tests use is read as an expression. */
  parsedUndeclaredTestInputs: onlyTerraform,
  /** Later runs can refer to the outputs of a run that only plans. */
  plannedRunOutputs: onlyTerraform,
  /** Each expected failure that prevents an apply gets a warning before it. Otherwise only variables do, at the end. */
  prematureFailureWarnings: onlyTerraform,
  /** The changes that replace or forget an object record its prior identity. */
  priorIdentityInRemovals: onlyTofu,
  /** A data source that refers to a module also waits for that module's `depends_on`. */
  readsInheritModuleDependsOn: onlyTerraform,
  /** An object that is about to be forgotten is refreshed first. */
  refreshesForgottenObjects: onlyTofu,
  /** Of several `removed` blocks that cover an object, the position decides, not `destroy` or the kind of target. */
  removedBlocksByPosition: onlyTofu,
  /** A `removed` block without `destroy` destroys the object. */
  removedDestroysByDefault: onlyTerraform,
  /** A run that overrides what its file overrides too gets a warning. */
  repeatedOverrideWarnings: onlyTofu,
  /** The second plan of a replacement is given the identity from the first. */
  replacementKeepsIdentity: onlyTerraform,
  /** A module with `configuration_aliases` can be validated as the root module. */
  rootConfigurationAliases: { tofu: "1.11" },
  /** An import's `id` or `identity` may be sensitive. */
  sensitiveImportIds: onlyTerraform,
  /** A change of sensitivity alone fires `replace_triggered_by`. */
  sensitivityFiresTriggers: { terraform: "1.10" },
  /** The references of an assertion are checked before it is evaluated. */
  staticAssertionChecks: onlyTerraform,
  /** Test variables see neither their siblings nor the module's defaults, and unused ones get a warning. */
  strictTestVariables: onlyTerraform,
  /** A failed validation points at the value in the test file. */
  testValueRanges: onlyTerraform,
  /** `tofu.workspace` is another name for `terraform.workspace`. */
  tofuObject: { tofu: "1.8" },
  /** Validation checks the references in `replace_triggered_by`. */
  triggersValidated: { tofu: "1.12" },
  /** With `-refresh=false`, an imported object always records its dependencies and `create_before_destroy`. */
  unrefreshedImportsStoreLifecycle: onlyTofu,
  /** Variable validations run even if `-target` selects nothing that uses the variable. */
  untargetedValidations: onlyTofu,
  /** The references of all validation rules of a variable are checked before any rule is evaluated. */
  validationReferencesFirst: onlyTerraform,
  /** Graphs and cycles show a variable as its input and its reference, instead of its value and its validation. */
  variableReferenceVertices: onlyTofu,
  /** A WinRM connection gets a deprecation warning. */
  winrmDeprecated: { tofu: "1.12" },
} as const;
