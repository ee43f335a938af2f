// Terragrunt configurations, described in docs/getting-started/from-terragrunt.md. Start with language.ts and unit.ts.

export { autoincludeHeader } from "./autoinclude-text.js";
export { type AssumedCredentials, assumeUnitRole } from "./aws-identity.js";
export { languageRelease, laterFunctions } from "./built-ins.js";
export { withCatalogSources } from "./catalog-sources.js";
export { isOptionValue, operandsLast, passedArguments } from "./command-line.js";
export { type BlockSyntax as UnitBlockSyntax, blockTypesIn } from "./config-file.js";
export {
  applyFilters,
  type Filterable,
  needsEvaluatedUnits,
  reachOfFilters,
  relativePath,
  selectsStack,
} from "./filters/apply-filters.js";
export { boundariesOf, withBoundaries } from "./filters/boundaries.js";
export { filterLines, pathQueries, UnreadableFilters } from "./filters/filter-files.js";
export { type Filter, type FilterTerm, parseFilter } from "./filters/parse-filter.js";
export { ownFunctionNames } from "./functions.js";
export { generateBlockAction } from "./generated-files.js";
export { escapeInterpolations, inputText, partlyKnownInput } from "./input-text.js";
export {
  autoincludeNames,
  type BlockType,
  language,
  removedFields,
  stackFileName,
  terragruntVersion,
  valuesFileName,
} from "./language.js";
export { isOptionOn, isOptionSet, withRenamedVariables } from "./option-variables.js";
export { unknownVariable } from "./partial-text.js";
export { pinsReleaseBefore } from "./pinned-release.js";
export { placementForExternalUse, placeTemplates } from "./place-templates.js";
export { originalInTemplate, type Placement } from "./placement.js";
export { membersOf } from "./section.js";
export { stackDirectoryName } from "./stack-blocks.js";
export { localSource, type StackComponent, valuesHeader } from "./stack-file.js";
export type {
  ExtraArguments,
  GeneratedFile,
  Hook,
  IgnoreRule,
  OutputsOf,
  RetryRule,
  SourcePackage,
  Unit,
  UnitBackend,
  UnitDraft,
  UnitOutline,
  UnitSettings,
  UnitSource,
} from "./unit.js";
export { type ReaderOptions, UnitReader } from "./unit-reader.js";
export type { DependencySyntax, UnitFileSyntax } from "./unit-syntax.js";
