import path from "node:path";
import { Limiter } from "@landform/dag";
import { abridge, type Diagnostic, hasErrors, type SourceLookup } from "@landform/diagnostics";
import { SharedDownloads, withTemporaryDirectory } from "@landform/installer";
import type { Root } from "@landform/multi-root";
import { withSlashes } from "@landform/system";
import type { Constraint, Dependency, Releases } from "./dependency.js";
import { type ReadOptions, type RootDependencies, readDependencies } from "./read-dependencies.js";
import { type ListingFailure, ReleaseFinder } from "./release-finder.js";
import { type SourceInUse, sourcesInUse } from "./sources-in-use.js";
import { type VersionStatus, versionStatusOf } from "./version-status.js";

/** A module, a unit's source or a provider that has a newer release. */
export interface AvailableUpgrade {
  /** The root's name, or `.` for a single root. */
  readonly root: string;
  readonly kind: Dependency["kind"];
  /** The dependency's name, such as `module.vpc`, `source` or `hashicorp/aws`. */
  readonly name: string;
  readonly address: string;
  /** The version in use. Undefined if `init` has not chosen one yet. */
  readonly present: string | undefined;
  /** The newest release that the constraints allow. Undefined if they allow none. */
  readonly allowed: string | undefined;
  readonly newest: string;
  /** The constraints that rule out `newest`. */
  readonly heldBy: readonly HoldingConstraint[];
}

export interface HoldingConstraint {
  readonly constraint: string;
  /**
   * The file with the constraint, relative to the command's directory, or to the module in `download` if that is set.
   */
  readonly file: string;
  readonly line: number;
  /** The name of the downloaded module that contains the constraint, or `source`. Undefined in the user's own files. */
  readonly download: string | undefined;
}

export interface UpgradeListing {
  readonly upgrades: readonly AvailableUpgrade[];
  /** The sources that have a newer release, or are pinned to something other than a release. */
  readonly sources: readonly SourceInUse[];
  /** How many modules and providers have been compared with their releases. */
  readonly checked: number;
  /** False if an error or interrupt left some dependencies unchecked. */
  readonly isComplete: boolean;
}

export interface ListOptions extends Pick<ReadOptions, "askedDialect" | "signal"> {
  /** The directory that paths in the result are relative to. */
  readonly directory: string;
  readonly launchDirectory?: string;
  /**
   * Receives diagnostics. `root` is undefined for an unreachable registry or repository, which is reported only once.
   */
  readonly report: (root: string | undefined, diagnostics: readonly Diagnostic[], sources?: SourceLookup) => void;
}

const requestsAtOnce = 8;

/** Find what has newer releases in these roots. It needs no `init`, state or cloud credentials. */
export function listUpgrades(roots: readonly Root[], options: ListOptions): Promise<UpgradeListing> {
  return withTemporaryDirectory(async (temporary) => {
    const downloads = new SharedDownloads(temporary);
    const finder = new ReleaseFinder(downloads, options);
    const limiter = new Limiter(requestsAtOnce);
    const shared = { ...options, downloads };
    const answers: Answer[] = [];
    let isComplete = true;
    for (const [index, root] of roots.entries()) {
      if (options.signal?.aborted) break;
      const read = await readDependencies(root, { ...shared, scratch: path.join(temporary, String(index)) });
      const { project, dependencies } = read;
      const own =
        project === undefined
          ? []
          : dependencies.map(async (dependency): Promise<Answer> => {
              const found = await limiter.run(() => finder.releasesOf(dependency, project));
              return { root: root.name, dependency, found };
            });
      const problems = [...(root.problems ?? []), ...problemsOf(read, await Promise.all(own))];
      options.report(root.name, problems, project?.lookup ?? root.unit?.sources());
      isComplete &&= !hasErrors(problems);
      answers.push(...(await Promise.all(own)));
    }
    const unlisted = answers.flatMap(({ dependency, found }) => ("reason" in found ? { ...found, dependency } : []));
    options.report(undefined, listingErrors(unlisted));
    const compared = answers.flatMap(({ found, ...rest }) =>
      "reason" in found || found.all.length === 0
        ? []
        : { ...rest, versionStatus: versionStatusOf(rest.dependency, found) },
    );
    return {
      upgrades: compared.flatMap(({ root, dependency, versionStatus }) =>
        availableUpgradeOf(root, dependency, versionStatus, options),
      ),
      sources: sourcesInUse(
        answers.flatMap(({ found, ...rest }) => ("reason" in found ? [] : { ...rest, releases: found })),
      ),
      checked: compared.length,
      isComplete: isComplete && unlisted.length === 0 && options.signal?.aborted !== true,
    };
  });
}

interface Answer {
  readonly root: string;
  readonly dependency: Dependency;
  readonly found: Releases | ListingFailure;
}

/**
 * A root's diagnostics, without the download errors of modules that are already reported as having no list of releases.
 */
function problemsOf({ diagnostics, unfetched }: RootDependencies, answers: readonly Answer[]): readonly Diagnostic[] {
  const unlisted = new Set(answers.flatMap(({ dependency, found }) => ("reason" in found ? dependency.name : [])));
  return [
    ...diagnostics,
    ...[...(unfetched ?? [])].flatMap(([name, problems]) => (unlisted.has(name) ? [] : problems)),
  ];
}

function availableUpgradeOf(
  root: string,
  dependency: Dependency,
  versionStatus: VersionStatus,
  { directory }: ListOptions,
) {
  const { kind, name, address, isIndirect } = dependency;
  const { present, allowed, newest, hasNewer } = versionStatus;
  // Skip a version that a downloaded module pins, because only an upgrade of that module can change it.
  const isOutOfReach = isIndirect && (present === undefined || allowed === present);
  if (!hasNewer || newest === undefined || isOutOfReach) return [];
  const holding = ({ text, file, line, download }: Constraint): HoldingConstraint => ({
    constraint: text,
    file: withSlashes(download === undefined ? path.relative(directory, file) : file),
    line,
    download,
  });
  const heldBy = [...new Map(versionStatus.heldBy.map(holding).map((each) => [JSON.stringify(each), each])).values()];
  const versions = { present: present?.name, allowed: allowed?.name, newest: newest.name };
  return [{ root, kind, name, address, ...versions, heldBy } satisfies AvailableUpgrade];
}

/** Group the failures to list releases into one error for each host's modules, and one for its providers. */
function listingErrors(
  unlisted: readonly (ListingFailure & { readonly dependency: Dependency })[],
): readonly Diagnostic[] {
  const groups = Map.groupBy(unlisted, ({ place, dependency }) => `${dependency.kind === "provider"} ${place}`);
  return [...groups.values()].map((group) => {
    const names = abridge([...new Set(group.map(({ dependency }) => dependency.address))], 5).join(", ");
    const detail = `The releases of ${names} are not known: ${group[0]?.reason.trim().replace(/\.$/, "")}.\n\nCheck the address and your access to it, and run the command again.`;
    return { severity: "error", summary: "Failed to list releases", detail };
  });
}
