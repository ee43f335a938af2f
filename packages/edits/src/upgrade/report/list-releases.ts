import { formatProvider } from "@landform/addrs";
import { dependenciesOfSnapshot } from "../raise/named-dependencies.js";
import type { RaisedVersions } from "../raise/raise-versions.js";
import type { Dependency } from "../releases/index.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import type { UpgradedRelease } from "../upgrade.js";
import type { UpgradedModule } from "../upgraded-modules.js";

/** What was named, and what else has another release than in `before`. */
export function listReleases(
  { after, names, locks }: RaisedVersions,
  before: UpgradeSnapshot,
  modules: readonly UpgradedModule[],
): readonly UpgradedRelease[] {
  const earlier = new Map(dependenciesOfSnapshot(before).map((each) => [each.name, each]));
  return dependenciesOfSnapshot(after).flatMap((dependency) => {
    const { kind, name, origin, isIndirect } = dependency;
    const to =
      (origin.kind === "provider" && locks?.get(formatProvider(origin.provider))?.version) ||
      versionOf(dependency, after);
    const was = earlier.get(name);
    const from = modules.find((each) => each.name === name)?.installedVersion ?? (was && versionOf(was, before));
    // A provider that had no lock has not changed by getting one.
    const isChanged = from !== to && (from !== undefined || was === undefined);
    return to !== undefined && !isIndirect && (isChanged || names.includes(name)) ? { kind, name, from, to } : [];
  });
}

/** A module whose directory is missing is fetched, but not loaded. */
function versionOf({ kind, path, present }: Dependency, { modules }: UpgradeSnapshot): string | undefined {
  return present ?? (kind === "module" ? modules.records.get(path.join("."))?.version : undefined);
}
