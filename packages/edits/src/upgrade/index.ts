// Trying an upgrade of modules and providers aside. Start with try-upgrade.ts.

export { unitRoot } from "./aside/unit-root.js";
export { moduleRoot, type UpgradeRoot } from "./aside/upgrade-root.js";
export { type TriedUpgrade, tryUpgrade, type UpgradeOptions } from "./try-upgrade.js";
export type {
  ChangedDefault,
  KeptArgument,
  MovedAddresses,
  Repair,
  Upgrade,
  UpgradeChange,
  UpgradedRelease,
  UpgradeVerdict,
  VersionEdit,
} from "./upgrade.js";
