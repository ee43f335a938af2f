import type { Dialect } from "./dialect.js";
import { dialects, newestCompared } from "./dialects.js";
import { compareReleases } from "./releases.js";

/** The `acceptanceRows` that expressions look up. They stand apart, so that a bundle of the language holds no others. */
export const languageAcceptanceRows: readonly string[] = [
  "convertFunction",
  "formatUntypedNull",
  "longUnicodeClassNames",
  "markedDynamicForEach",
  "negativeElements",
  "negativeTupleElements",
  "redundantNonsensitiveErrors",
  "shortCircuitOperators",
];

/**
 * The rows by which a later release accepts a configuration or a command line that an earlier one rejects, and those
 * that say what the new syntax does. A row that ends, such as `redundantNonsensitiveErrors`, is a dropped error.
 *
 * A row must not change what works in the earlier release. So `try` and `can` ignore these rows, and code that also
 * rejects or reorders something asks `hasOwnFeature`.
 */
export const acceptanceRows: readonly string[] = /* @__PURE__ */ languageAcceptanceRows.concat([
  "actions",
  "backendVariables",
  "commandAliases",
  "configuredProviderFunctions",
  "constMayBeConfidential",
  "constModuleSources",
  "constVariables",
  "deprecatedRootOutputs",
  "deprecation",
  "destroyArgument",
  "destroyFlagInState",
  "earlyVariables",
  "enabledArgument",
  "enabledCountsAsRepetition",
  "encryption",
  "ephemeralOverrides",
  "forgetsBeforeCreating",
  "forgettingIgnoresCreateFirst",
  "ignoreNestedDeprecations",
  "importKeyExpressions",
  "jsonInto",
  "languageBlock",
  "lifecycleDestroy",
  "mirrorOptions",
  "mockFunctions",
  "moduleSourceVariables",
  "ociRegistries",
  "outputTypes",
  "preventDestroyExpressions",
  "providerForEach",
  "providerInstanceKeys",
  "queries",
  "registryProtocolsBlock",
  "rootConfigurationAliases",
  "showTargetOptions",
  "stateVariableFlags",
  "testEphemeralOutputs",
  "testFileVariables",
  "tofuObject",
  "trustedMirrorHashes",
  "viewOptions",
]);

export type Release = Pick<Dialect, "name" | "version" | "isLowerBound" | "features">;

/**
 * The release whose row counts. A lower bound accepts what the next of the named `dialects` accepts. A tool's usual
 * release accepts what its newest compared one does.
 */
export function releaseFor(dialect: Release, feature: string, rows: readonly string[]): Release {
  if (dialect.isLowerBound !== true || !rows.includes(feature)) return dialect;
  if (dialect.version === dialects[dialect.name].version) return newestCompared[dialect.name];
  const isNext = ({ name, version }: Dialect): boolean =>
    name === dialect.name && compareReleases(version, dialect.version) >= 0;
  return Object.values(dialects).find(isNext) ?? dialect;
}
