import { compareVersions, parseVersion } from "@landform/addrs";
import { type DiagnosticSink, quoted } from "@landform/diagnostics";
import type { Draft } from "../../files/draft.js";
import {
  type Constraint,
  constraintsExcludingRelease,
  type Dependency,
  type Release,
  type ReleaseFinder,
  type Releases,
} from "../releases/index.js";
import type { Selection } from "../scratch/install-providers.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import { isSameRelease, releaseNamed } from "./choose-release.js";
import {
  dependenciesOfSnapshot,
  noSuchReleaseError,
  releasesOrReport,
  type WantedUpgrade,
} from "./named-dependencies.js";
import { raiseConstraint } from "./raise-constraint.js";
import { manualRepair, mergeVersionEdits, nothingRaised, type RaisedEdits, replaceVersion } from "./raised.js";

export interface RaisedProviders extends RaisedEdits {
  readonly selections: readonly Selection[];
}

interface ProviderRaiseContext {
  /** The root with the new module versions. */
  readonly snapshot: UpgradeSnapshot;
  /** The files from which `snapshot` was loaded. */
  readonly draft: Draft;
  readonly finder: ReleaseFinder;
}

/** Choose new releases for the `named` providers, and for those whose locked release the new modules do not accept. */
export async function raiseProviders(
  named: readonly WantedUpgrade[],
  raising: ProviderRaiseContext,
  diags: DiagnosticSink,
): Promise<RaisedProviders> {
  const { snapshot, finder } = raising;
  const parts: RaisedEdits[] = [];
  const selections: Selection[] = [];
  for (const dependency of dependenciesOfSnapshot(snapshot)) {
    const { fetchedFrom, name } = dependency;
    const wanted = named.find((each) => each.dependency.name === name);
    if (fetchedFrom.kind !== "provider" || (wanted === undefined && !mayViolateConstraints(dependency))) continue;
    const releases = releasesOrReport(dependency, await finder.releasesOf(dependency, snapshot.project), diags);
    // Skip an embedded provider that the mirror does not have, and which therefore lists no releases.
    if (releases === undefined || (releases.all.length === 0 && wanted?.version === undefined)) continue;
    const choice = wanted
      ? chooseNamedRelease({ ...wanted, dependency }, releases, diags)
      : chooseRequiredRelease(dependency, releases);
    if (choice === undefined) continue;
    const obstacles = constraintsExcludingRelease(choice, dependency, undefined);
    const fixed = obstacles.filter(isDownloaded);
    if (fixed.length > 0) parts.push(...fixed.map((each) => blockedByModuleRepair(dependency, choice, each)));
    else parts.push(...obstacles.map((each) => raiseOwnConstraint(dependency, choice, each, raising)));
    // Select a release only if the provider is named, locked or in conflict. Otherwise `init` chooses one.
    if (wanted || dependency.present !== undefined || obstacles.length > 0)
      selections.push({ provider: fetchedFrom.provider, version: choice.name });
  }
  return { ...mergeVersionEdits(parts), selections };
}

const isDownloaded = ({ download }: Constraint): boolean => download !== undefined;

/**
 * Whether a provider may violate its constraints. If it is not locked, that is possible whenever both the user and a
 * module constrain it.
 */
function mayViolateConstraints(dependency: Dependency): boolean {
  const { present = "", constraints } = dependency;
  const version = parseVersion(present);
  if (version === undefined) return constraints.some(isDownloaded) && !constraints.every(isDownloaded);
  return constraintsExcludingRelease({ version, name: present }, dependency, undefined).length > 0;
}

/** The present release and the later ones, without pre-releases. */
function currentAndLaterReleases({ all, present }: Releases): readonly Release[] {
  const isLater = ({ version }: Release): boolean => !present || compareVersions(version, present.version) > 0;
  return [...(present ? [present] : []), ...all.filter((each) => each.version.prerelease === "" && isLater(each))];
}

function chooseNamedRelease(wanted: WantedUpgrade, releases: Releases, diags: DiagnosticSink): Release | undefined {
  const { dependency, version } = wanted;
  if (version !== undefined) {
    const release = releaseNamed(version, releases);
    if (release === undefined) diags.add(noSuchReleaseError(wanted, releases));
    return release;
  }
  const candidates = currentAndLaterReleases(releases);
  const fixedFor = (release: Release) =>
    constraintsExcludingRelease(release, dependency, undefined).filter(isDownloaded);
  const newest = candidates.at(-1);
  const possible = candidates.findLast((each) => fixedFor(each).length === 0);
  // If no newer release is allowed, still choose the newest, so that the blocking module is reported as a repair.
  if (newest === undefined || possible === undefined || isSameRelease(possible, releases.present)) return newest;
  if (possible === newest) return newest;
  const holders = [...new Set(fixedFor(newest).map(({ download }) => download))].join(", ");
  const detail = `${dependency.name} ${newest.name} is ruled out by ${holders}, so ${possible.name} is tried. To get the newest release, upgrade that too.`;
  diags.add({ severity: "warning", summary: "Provider is held back", detail });
  return possible;
}

/**
 * Choose the newest release that needs no edit, or else the newest of the lowest major version that the modules accept.
 */
function chooseRequiredRelease(dependency: Dependency, releases: Releases): Release | undefined {
  const candidates = currentAndLaterReleases(releases);
  const obstaclesOf = (release: Release) => constraintsExcludingRelease(release, dependency, undefined);
  const possible = candidates.filter((each) => !obstaclesOf(each).some(isDownloaded));
  const major = possible[0]?.version.segments[0];
  return (
    possible.findLast((each) => obstaclesOf(each).length === 0) ??
    possible.findLast(({ version }) => version.segments[0] === major) ??
    candidates.at(-1)
  );
}

function blockedByModuleRepair(
  { name }: Dependency,
  release: Release,
  { text, download, range }: Constraint,
): RaisedEdits {
  const advice = `Upgrade ${download} too, or name a release of ${name} that all modules accept.`;
  return manualRepair(
    range,
    `${download} requires ${name} ${quoted(text)}, which rules out ${release.name}. ${advice}`,
  );
}

function raiseOwnConstraint(
  { name }: Dependency,
  { version }: Release,
  { text, range }: Constraint,
  { snapshot, draft }: ProviderRaiseContext,
): RaisedEdits {
  const written = snapshot.root.originalOf(range)?.range;
  if (written === undefined) return nothingRaised;
  const to = raiseConstraint(text, version);
  const raised = replaceVersion(draft, written, { name, from: text, to });
  return raised ?? manualRepair(written, `Change the constraint ${quoted(text)} of ${name} to ${quoted(to)}.`);
}
