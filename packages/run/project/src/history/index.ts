export { compareVersions } from "./compare-versions.js";
export { damageWarnings } from "./damage-warnings.js";
export { findVersion } from "./find-version.js";
export { viewerFor } from "./known-secrets.js";
export { ObjectTrail } from "./object-trail.js";
export { restoreVersion } from "./restore-version.js";
export { SelectedSteps } from "./selected-steps.js";
export { type ReadVersion, type Uninitialized, VersionReader, type VersionSource } from "./version-reader.js";
export { type Limit, type Step, usualLimit, walkHistory } from "./walk-history.js";
