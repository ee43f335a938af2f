// Trying an upgrade of modules and providers in a temporary directory. Start with try-upgrade.ts.

export { rootBlockLines, settlingBlocks } from "../proof/reached.js";
export { upgradeRootForUnit } from "./scratch/unit-root.js";
export { type UpgradeRoot, upgradeRootForModule } from "./scratch/upgrade-root.js";
export { type TriedUpgrade, tryUpgrade, type UpgradeOptions } from "./try-upgrade.js";
export type {
  ChangedDefault,
  KeptArgument,
  MovedAddresses,
  Repair,
  SuggestedArgument,
  Upgrade,
  UpgradeChange,
  UpgradedEnvironment,
  UpgradedRelease,
  UpgradeVerdict,
  VersionEdit,
} from "./upgrade.js";
export { type RootsUpgradeOptions, tryRootsUpgrade } from "./upgrade-roots.js";
