import { compareVersions, satisfies, satisfiesProvider } from "@landform/addrs";
import type { Constraint, Dependency, Release, Releases } from "./dependency.js";

/** A dependency's current, newest allowed and newest release. Pre-releases are ignored unless they are in use. */
export interface VersionStatus {
  readonly present: Release | undefined;
  /** The newest release that all constraints allow. Undefined if they allow none. */
  readonly allowed: Release | undefined;
  readonly newest: Release | undefined;
  /** The constraints that rule out `newest`. */
  readonly heldBy: readonly Constraint[];
  /** Whether there is a release newer than the one in use, or than the one that `init` would choose. */
  readonly hasNewer: boolean;
}

export function versionStatusOf(dependency: Dependency, { all, present }: Releases): VersionStatus {
  const isAfterPresent = ({ version }: Release): boolean => !present || compareVersions(version, present.version) > 0;
  const stable = all.filter(({ version }) => version.prerelease === "");
  const candidates = [...(present ? [present] : []), ...stable.filter(isAfterPresent)];
  const isAllowed = (release: Release): boolean =>
    constraintsExcludingRelease(release, dependency, present).length === 0;
  const allowed = candidates.findLast(isAllowed) ?? stable.findLast(isAllowed);
  const newest = candidates.at(-1);
  const heldBy = newest ? constraintsExcludingRelease(newest, dependency, present) : [];
  return { present, allowed, newest, heldBy, hasNewer: newest !== (present ?? allowed) };
}

/** The constraints that do not allow `release`. */
export function constraintsExcludingRelease(
  { version }: Release,
  { kind, constraints }: Dependency,
  present: Release | undefined,
): readonly Constraint[] {
  const isPresent = present !== undefined && compareVersions(version, present.version) === 0;
  const meets = kind === "provider" ? satisfiesProvider : satisfies;
  return constraints.filter(({ allows }) => (allows === undefined ? !isPresent : !meets(version, allows)));
}
