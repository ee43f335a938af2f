import { onlyTerraform, onlyTofu } from "../feature-releases.js";

/** How the two products differ in their commands and in what they print. */
export const commandDifferences = {
  /** Commands have short names, such as `state ls`. */
  commandAliases: onlyTofu,
  /** `state pull` and saved plans hold a state without indentation. */
  compactStateJson: onlyTofu,
  /** The JSON form of a configuration has ephemeral resources, deprecations, and the types of variables. */
  detailedConfigurationJson: onlyTofu,
  /** `test` warns if `-filter` selects no file. */
  emptyFilterWarning: onlyTofu,
  /** JSON summaries count the forgotten objects. */
  forgetCounts: onlyTofu,
  /** `init` prompts for the variables that it needs. */
  initAsksForVariables: onlyTofu,
  /** The messages of `init -json` have a `message_code`. */
  initJsonMessageCodes: onlyTerraform,
  /** Commands such as `taint` and `workspace new` take `-json`. */
  jsonForAllCommands: onlyTofu,
  /** `-test-directory` must be inside the configuration's directory. */
  localTestDirectory: onlyTerraform,
  /** `login` and `logout` have no default host. */
  loginNeedsHost: onlyTofu,
  /** `console` prints the result of every piped expression, and waits for the end of an unfinished one. */
  multilineConsole: onlyTofu,
  /** Saved and JSON plans say whether they are applyable and complete. */
  planCompletenessFlags: onlyTerraform,
  /** `graph` draws the plan graph by default, not only the resources. */
  planGraphByDefault: onlyTofu,
  /** The JSON form of an expression lists its calls of provider functions as references. */
  providerFunctionReferences: onlyTofu,
  /** `providers` lists the `provider` blocks of test files. */
  providersListsTestBlocks: onlyTofu,
  /** Objects that a test could not destroy are saved to a state file. */
  savesTestLeftovers: onlyTofu,
  /** The variables files of the test directory apply to all test files, not only to those in it. */
  sharedTestVariableFiles: onlyTofu,
  /** Commands that show values take `-show-sensitive`. */
  showSensitiveOption: onlyTofu,
  /** `show` takes `-state`, `-plan`, `-config` and `-module`. */
  showTargetOptions: onlyTofu,
  /** `-state` gets a deprecation warning. */
  stateFlagDeprecated: onlyTerraform,
  /** `test` reports each run as it ends, instead of all at the end of their file. */
  streamedTestProgress: onlyTerraform,
  /** `test -json -verbose` includes provider schemas with each plan and state. */
  testJsonSchemas: onlyTerraform,
  /** Providers of Terraform's registry in a state or lock file are taken for those of the default registry. */
  translatesProviderAddresses: onlyTofu,
  /** Every command takes `-concise`, `-consolidate-errors`, `-consolidate-warnings` and `-deprecation`. */
  viewOptions: onlyTofu,
} as const;
