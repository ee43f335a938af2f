// The releases of modules and providers, and the constraints on them. Start with list-upgrades.ts.

export { dependenciesOf, sourceDependency } from "./dependencies-of.js";
export type { Constraint, Dependency, Release, Releases } from "./dependency.js";
/** @public */
export type { HoldingConstraint } from "./list-upgrades.js";
export { type AvailableUpgrade, listUpgrades, type UpgradeListing } from "./list-upgrades.js";
export { type RootDependencies, readDependencies } from "./read-dependencies.js";
export { type ListingFailure, ReleaseFinder } from "./release-finder.js";
export { hasSource, packageName } from "./source-names.js";
export type { SourceInUse } from "./sources-in-use.js";
export { commitId } from "./tag-releases.js";
export { constraintsExcludingRelease, versionStatusOf } from "./version-status.js";
export { withModuleLocks } from "./with-module-locks.js";
