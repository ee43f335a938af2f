import { always, before, onlyTerraform, onlyTofu } from "../feature-releases.js";

/** How the two products differ in their commands and in what they print. */
export const commandDifferences = {
  /** Commands have short names, such as `state ls`. */
  commandAliases: { tofu: "1.7" },
  /** `state pull` and saved plans hold a state without indentation. */
  compactStateJson: { tofu: "1.8" },
  /** The JSON form of a configuration has ephemeral resources, deprecations, and the types of variables. */
  detailedConfigurationJson: { tofu: "1.11" },
  /** `test` warns if `-filter` selects no file. */
  emptyFilterWarning: { tofu: "1.10" },
  /** JSON summaries count the forgotten objects. */
  forgetCounts: { tofu: "1.10" },
  /** `init` prompts for the variables that it needs. */
  initAsksForVariables: { tofu: "1.9" },
  /** The messages of `init -json` have a `message_code`. */
  initJsonMessageCodes: { terraform: "1.9" },
  /** Commands such as `taint` and `workspace new` take `-json`. */
  jsonForAllCommands: onlyTofu,
  /** `-test-directory` must be inside the configuration's directory. */
  localTestDirectory: onlyTerraform,
  /** `login` and `logout` have no default host. */
  loginNeedsHost: onlyTofu,
  /** `console` prints the result of every piped expression, and waits for the end of an unfinished one. */
  multilineConsole: { tofu: "1.9" },
  /** Saved and JSON plans say whether they are applyable and complete. */
  planCompletenessFlags: { terraform: "1.8" },
  /** `graph` draws the plan graph by default, not only the resources. */
  planGraphByDefault: { terraform: before("1.7"), tofu: always },
  /** The JSON form of an expression lists its calls of provider functions as references. */
  providerFunctionReferences: onlyTofu,
  /** `providers` lists the `provider` blocks of test files. */
  providersListsTestBlocks: onlyTofu,
  /** Objects that a test could not destroy are saved to a state file. */
  savesTestLeftovers: { tofu: "1.7" },
  /** The variables files of the test directory apply to all test files, not only to those in it. */
  sharedTestVariableFiles: { tofu: "1.7" },
  /** `show` takes `-state`, `-plan`, `-config` and `-module`. */
  showTargetOptions: { tofu: "1.10" },
  /** `-state` gets a deprecation warning. */
  stateFlagDeprecated: { terraform: "1.10" },
  /** `test` reports each run as it ends, instead of all at the end of their file. */
  streamedTestProgress: onlyTerraform,
  /** `test -json -verbose` includes provider schemas with each plan and state. */
  testJsonSchemas: onlyTerraform,
  /** Providers of Terraform's registry in a state or lock file are taken for those of the default registry. */
  translatesProviderAddresses: onlyTofu,
  /** Every command takes `-concise`, `-consolidate-errors`, `-consolidate-warnings` and `-deprecation`. */
  viewOptions: { tofu: "1.7" },
} as const;
