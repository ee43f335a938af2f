import {
  compareReleases,
  type Dialect,
  dialects,
  findRelease,
  publishedReleases,
  usualReleases,
} from "@landform/dialect";
import { type Constraint, isAllowed, meetsAll } from "./constraints.js";

/**
 * `preferred` if the constraints allow it, else the closest release of its tool that they allow, else `preferred`.
 * Releases that are compared with their binaries go before others, and later releases before earlier ones.
 */
export function nearestRelease(preferred: Dialect, constraints: readonly Constraint[]): Dialect {
  if (isAllowed(preferred, constraints)) return preferred;
  const all = candidateReleases(preferred, constraints);
  const isLater = ({ version }: Dialect): boolean => compareReleases(version, preferred.version) > 0;
  const usual = usualReleases(preferred.name);
  const candidates = [
    ...all.filter((each) => seriesOf(each) === seriesOf(preferred)).reverse(),
    ...Object.values(dialects).filter((each) => each.name === preferred.name && isLater(each)),
    ...usual.filter(isLater),
    ...all.filter(isLater),
    ...[...usual].reverse(),
    ...[...all].reverse(),
  ];
  return candidates.find((each) => isAllowed(each, constraints)) ?? preferred;
}

/**
 * OpenTofu 1.12 ignores a `required_version` in a `.tf` file. If that pins an earlier release of OpenTofu, which does
 * not, the team probably runs that one.
 */
export function earlierPinnedRelease(usual: Dialect, constraints: readonly Constraint[]): Dialect | undefined {
  if (meetsAll(usual, constraints)) return undefined;
  const earlier = publishedReleases(usual.name).filter(({ version }) => compareReleases(version, usual.version) < 0);
  return earlier.findLast((each) => meetsAll(each, constraints));
}

/** The published releases of a tool, and the later patch releases that constraints name. Oldest first. */
export function candidateReleases(
  { name }: Pick<Dialect, "name">,
  constraints: readonly Pick<Constraint, "text">[],
): readonly Dialect[] {
  const named = constraints.flatMap(({ text }) => text.match(/\b1\.\d+\.\d+/g) ?? []);
  if (named.length === 0) return publishedReleases(name);
  return [...publishedReleases(name), ...named.flatMap((version) => findRelease(name, version) ?? [])].sort((a, b) =>
    compareReleases(a.version, b.version),
  );
}

function seriesOf({ version }: Dialect): string | undefined {
  return version.split(".")[1];
}
