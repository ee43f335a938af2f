export type { Dialect, Language } from "./dialect.js";
export { type Feature, type FeatureReleases, featureReleases, hasFeature } from "./dialect-features.js";
export { dialectAdvice, featureNote } from "./dialect-notes.js";
export { dialects, languageOf } from "./dialects.js";
