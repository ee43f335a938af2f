import { formatProvider } from "@landform/addrs";
import { dependenciesOfSnapshot } from "../raise/named-dependencies.js";
import type { RaisedEnvironment } from "../raise/raise-versions.js";
import { commitId, type Dependency, packageName, type ReleaseFinder, sourceDependency } from "../releases/index.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import type { MissingSource } from "../scratch/upgrade-root.js";
import type { UpgradedRelease } from "../upgrade.js";
import type { UpgradedModule } from "../upgraded-modules.js";

/** List the old and new version of each dependency that was named, or whose release differs from that in `before`. */
export async function listReleases(
  { after, wanted, locks }: RaisedEnvironment,
  before: UpgradeSnapshot,
  modules: readonly UpgradedModule[],
  finder: ReleaseFinder,
): Promise<readonly UpgradedRelease[]> {
  const earlier = new Map(dependenciesOfSnapshot(before).map((each) => [each.name, each]));
  const releases: UpgradedRelease[] = [];
  for (const dependency of dependenciesOfSnapshot(after)) {
    const { kind, name, fetchedFrom, isIndirect } = dependency;
    const locked =
      fetchedFrom.kind === "provider" ? locks?.get(formatProvider(fetchedFrom.provider))?.version : undefined;
    const to = locked ?? versionOf(dependency, after);
    const was = earlier.get(name);
    const from = modules.find((each) => each.name === name)?.installedVersion ?? (was && versionOf(was, before));
    // A provider that was not locked before does not count as changed when it gets a lock.
    const isChanged = from !== to && (from !== undefined || was === undefined);
    const isNamed = wanted.some((each) => each.dependency.name === name);
    if (to === undefined || isIndirect || !(isChanged || isNamed)) continue;
    const tagOf = async (ref: string | undefined): Promise<string | undefined> => {
      if (fetchedFrom.kind !== "git" || !commitId.test(ref ?? "")) return undefined;
      const found = await finder.releasesOf({ ...dependency, present: ref }, after.project);
      return "reason" in found ? undefined : found.present?.name;
    };
    const fromTag = await tagOf(from);
    const toTag = await tagOf(to);
    releases.push({
      kind,
      name,
      from,
      to,
      source: packageName(dependency),
      ...(fromTag && { fromTag }),
      ...(toTag && { toTag }),
    });
  }
  return releases;
}

export function releaseOfMissingSource({ unit, dialect }: MissingSource): readonly UpgradedRelease[] {
  const dependency = sourceDependency(unit.source, dialect);
  if (dependency?.present === undefined) return [];
  const { kind, name, present: to } = dependency;
  return [{ kind, name, from: undefined, to, source: packageName(dependency) }];
}

/**
 * Merge the releases that the edits select (`raised`) into those `found` in the plans, filling in missing old versions.
 */
export function withRaisedReleases(
  found: readonly UpgradedRelease[],
  raised: readonly UpgradedRelease[],
): readonly UpgradedRelease[] {
  const isAlike = (a: UpgradedRelease, b: UpgradedRelease): boolean =>
    a.name === b.name && a.source === b.source && a.to === b.to;
  const isKnown = (release: UpgradedRelease): boolean =>
    found.some((each) => isAlike(each, release) && (release.from === undefined || each.from === release.from));
  const added = raised.filter((release) => !isKnown(release));
  const isReplaced = (release: UpgradedRelease): boolean =>
    (release.from ?? release.to) === release.to && added.some((each) => isAlike(each, release));
  return [...found.filter((release) => !isReplaced(release)), ...added];
}

/** A dependency's version, falling back to the manifest for a module that was downloaded but failed to load. */
function versionOf({ kind, path, present }: Dependency, { modules }: UpgradeSnapshot): string | undefined {
  return present ?? (kind === "module" ? modules.records.get(path.join("."))?.version : undefined);
}
