// The releases of modules and providers, and the constraints on them. Start with list-upgrades.ts.

export { dependenciesOf, sourceDependency } from "./dependencies-of.js";
export type { Constraint, Dependency, Origin, Release, Releases } from "./dependency.js";
export { type AvailableUpgrade, type HoldingConstraint, listUpgrades, type UpgradeListing } from "./list-upgrades.js";
export { ReleaseFinder, type Unlisted } from "./release-finder.js";
export { obstaclesTo, type Standing, standingOf } from "./standing.js";
export { withModuleLocks } from "./with-module-locks.js";
