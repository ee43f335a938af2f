export { commandFor, commandOf, isSameDialect, quotedWord, shellWord, withTarget } from "./advice.js";
export { hasBackendArgument, isArgumentOfOtherTool, releasesOfBackend, type ToolRelease } from "./backend-arguments.js";
export {
  borrowedFeatures,
  isFeatureName,
  withFeatures,
  withoutFeatures,
} from "./borrowed-features.js";
export type { CommandTarget, Dialect, DialectName, FeatureName, Language, Tool } from "./dialect.js";
export { hasFeature, hasOwnFeature } from "./dialect-features.js";
export { dialectAdvice, featureNote } from "./dialect-notes.js";
export {
  dialectNamed,
  dialects,
  isOwnName,
  languageOf,
  likeliestRelease,
  nameOf,
  newestCompared,
  ownNameOf,
  toolOf,
  unknownDialectText,
  withoutLowerBound,
} from "./dialects.js";
export type { Feature } from "./feature-rows.js";
export { dialectOfLanguage, languageHas, languageNote } from "./language-features.js";
export { isPinnedToOlderS3, markUnpinned } from "./older-s3.js";
export {
  compareReleases,
  describeSeries,
  findRelease,
  isLaterThanKnown,
  laterThanKnownText,
  publishedReleases,
  usualReleases,
} from "./releases.js";
export { managedTools, toolListFiles } from "./version-managers.js";
