import { parseConstraints, parseVersion, satisfies } from "@landform/addrs";
import type { SourceRange } from "@landform/diagnostics";
import { terragruntVersion } from "./language.js";
import { pinnedSeries } from "./pinned-release.js";
import { unitError } from "./section.js";
import type { UnitScope } from "./unit-scope.js";

type Release = readonly [major: number, minor: number, patch: number];

const [knownMajor = 0, knownMinor = 0] = terragruntVersion.split(".").map(Number);

/**
 * Report a `terragrunt_version_constraint` that allows no release from 1.0 on. Returns the constraint or the pin if it asks
 * for a later minor release than ours.
 */
export function checkRelease(
  { directory, evaluation }: UnitScope,
  constraint: string | undefined,
  range: SourceRange | undefined,
): string | undefined {
  const earliest = constraint ? earliestAllowed(constraint) : undefined;
  if (constraint && earliest === undefined) {
    const detail = `terragrunt_version_constraint is "${constraint}", but landform behaves like Terragrunt ${terragruntVersion}. Widen the constraint.`;
    evaluation.diags.add(unitError("Unsupported Terragrunt version", detail, range));
  }
  if (earliest !== undefined && isLaterThanSupported(earliest)) return constraint;
  const pinned = pinnedSeries(directory);
  return pinned !== undefined && isLaterThanSupported(pinned) ? pinned.join(".") : undefined;
}

export function isLaterThanSupported([major, minor]: readonly [number, number]): boolean {
  return major === knownMajor ? minor > knownMinor : major > knownMajor;
}

/** The first series from 1.0 on in which the constraint allows a release. It is enough to test the releases at its bounds. */
export function earliestAllowed(text: string): readonly [number, number] | undefined {
  const constraints = parseConstraints(text);
  const bounds: readonly Release[] = [...text.matchAll(/(\d+)(?:\.(\d+))?(?:\.(\d+))?/g)].flatMap(
    ([, major, minor = "0", patch = "0"]): Release[] => [
      [Number(major), Number(minor), Number(patch)],
      [Number(major), Number(minor), Number(patch) + 1],
      [Number(major), Number(minor) + 1, 0],
    ],
  );
  const candidates = [[1, 0, 0] as const, ...bounds].filter(([major]) => major !== 0);
  const allowed = candidates.filter((numbers) => {
    const version = parseVersion(numbers.join("."));
    return version && constraints && satisfies(version, constraints);
  });
  const [earliest] = allowed.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  return earliest && [earliest[0], earliest[1]];
}
