import { compareVersions } from "@landform/addrs";
import type { Dependency, Release, Releases } from "./dependency.js";
import { hasSource, packageName } from "./source-names.js";
import { versionStatusOf } from "./version-status.js";

/** The versions of one module package or provider that are in use across all roots. */
export interface SourceInUse {
  /** The package's name, followed by `//DIRECTORY` if each module in its repository is released separately. */
  readonly source: string;
  /**
   * The shortest name that `upgrade` accepts for it: a Git repository's own name if that is unique, or else `source`.
   */
  readonly shortName: string;
  readonly kind: "module" | "provider";
  /** The newest release. Undefined if no call is pinned to a release. */
  readonly newest: string | undefined;
  /** The versions in use, oldest first. A commit that has a tag is listed as that tag. */
  readonly inUse: readonly VersionInUse[];
}

interface VersionInUse {
  readonly version: string;
  /** Whether the version is a release, rather than a branch or an untagged commit. */
  readonly isRelease: boolean;
  /** The number of `module` blocks that use this version. For a provider, the number of roots. */
  readonly calls: number;
}

interface Use {
  readonly root: string;
  readonly dependency: Dependency;
  readonly releases: Releases;
}

/** List the sources that have a newer release, or are pinned to something other than a release. Modules come first. */
export function sourcesInUse(all: readonly Use[]): readonly SourceInUse[] {
  const uses = all
    .filter(
      ({ dependency, releases }) =>
        !dependency.isIndirect && (releases.all.length > 0 || dependency.fetchedFrom.kind === "git"),
    )
    .map((use) => ({ ...use, versionStatus: versionStatusOf(use.dependency, use.releases) }));
  const byPackage = Map.groupBy(uses, ({ dependency }) => packageName(dependency));
  const rows = [...byPackage].flatMap(([name, ofPackage]) => {
    const hasSeveralLines = new Set(ofPackage.flatMap(({ releases }) => releases.all.at(-1)?.name ?? [])).size > 1;
    const last = name.slice(name.lastIndexOf("/") + 1);
    const isShortened =
      ofPackage[0]?.dependency.fetchedFrom.kind === "git" &&
      uses.every((use) => !hasSource(use.dependency, last) || ofPackage.includes(use));
    const groups = Map.groupBy(ofPackage, ({ dependency }) =>
      hasSeveralLines && dependency.subdirectory ? `//${dependency.subdirectory}` : "",
    );
    return [...groups].flatMap(([directory, own]): readonly SourceInUse[] => {
      if (own.every(({ versionStatus }) => versionStatus.newest !== undefined && !versionStatus.hasNewer)) return [];
      const newest = own
        .flatMap(({ versionStatus }) => versionStatus.newest ?? [])
        .sort(byVersion)
        .at(-1);
      const kind = own[0]?.dependency.kind === "provider" ? "provider" : "module";
      const inUse = versionsOf(
        own.map((use) => ({ ...use, release: use.versionStatus.present ?? use.versionStatus.allowed })),
      );
      return [
        {
          source: name + directory,
          shortName: (isShortened ? last : name) + directory,
          kind,
          newest: newest?.name,
          inUse,
        },
      ];
    });
  });
  return rows.sort((a, b) => a.kind.localeCompare(b.kind, "en") || a.shortName.localeCompare(b.shortName, "en"));
}

/**
 * Count the uses of each version. For a root that is not initialized, `release` is the one that `init` would choose.
 */
function versionsOf(uses: readonly (Use & { readonly release: Release | undefined })[]): readonly VersionInUse[] {
  const placeOf = ({ root, dependency: { kind, name, constraints } }: Use): string => {
    const [first] = constraints;
    return kind === "module" && first ? `${first.file}:${first.line}` : `${root} ${name}`;
  };
  const sorted = uses.toSorted((a, b) =>
    a.release && b.release ? byVersion(a.release, b.release) : Number(!a.release) - Number(!b.release),
  );
  const groups = Map.groupBy(sorted, ({ release, dependency }) => release?.name ?? dependency.present ?? "none");
  return Array.from(groups, ([version, own]) => ({
    version,
    isRelease: own[0]?.release !== undefined,
    calls: new Set(own.map(placeOf)).size,
  }));
}

function byVersion(a: Release, b: Release): number {
  return compareVersions(a.version, b.version);
}
