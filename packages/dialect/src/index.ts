export type { Dialect, Language } from "./dialect.js";
export { type Feature, featureReleases, hasFeature } from "./dialect-features.js";
export { dialectAdvice, featureNote } from "./dialect-notes.js";
export { commandOf, dialects, languageOf } from "./dialects.js";
export type { FeatureReleases } from "./feature-releases.js";
