import { formatProvider } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { abridge, type Diagnostic, type DiagnosticSink, quoted } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import {
  type Dependency,
  dependenciesOf,
  hasSource,
  type ListingFailure,
  packageName,
  type Releases,
  sourceDependency,
} from "../releases/index.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";

/** A module, unit source or provider that the user asked to upgrade. */
export interface WantedUpgrade {
  readonly dependency: Dependency;
  /** The requested version. Undefined for the newest release. */
  readonly version: string | undefined;
  /** Whether the user named it by its source address, which may match many calls. */
  readonly isBySource?: boolean;
}

/** List a root's dependencies: the unit's source if there is one, then modules, then providers. */
export function dependenciesOfSnapshot(snapshot: UpgradeSnapshot): readonly Dependency[] {
  const { project, root } = snapshot;
  const source = root.unit && sourceDependency(root.unit.source, project.dialect);
  const placeOf = (range: Dependency["constraints"][number]["range"]) => ({
    download: root.originalOf(range) ? undefined : "source",
    file: range.filename,
    line: range.start.line,
  });
  return [...(source ? [source] : []), ...dependenciesOf(project, { placeOf })];
}

/**
 * Resolve command-line arguments of the form `NAME[=VERSION]` to dependencies. A source address selects all its calls.
 */
export function namedDependencies(
  names: readonly string[],
  all: readonly Dependency[],
  root: ModuleNode,
  diags: DiagnosticSink,
): readonly WantedUpgrade[] {
  const wanted = new Map<Dependency, WantedUpgrade>();
  for (const argument of names) {
    const [, name = argument, version] = /^([^=]*)=(.*)$/s.exec(argument) ?? [];
    const fits = all.filter((each) => acceptedNamesOf(each, root).includes(name));
    const [dependency, other] = fits;
    const ofSource = all.filter((each) => !each.isIndirect && hasSource(each, name));
    if (dependency === undefined && version !== "" && new Set(ofSource.map(packageName)).size === 1)
      for (const each of ofSource) wanted.set(each, { dependency: each, version, isBySource: true });
    else if (dependency === undefined) diags.add(unknownNameError(name, all, root));
    else if (other !== undefined)
      diags.add(
        invalidUpgradeError(
          `${quoted(name)} can mean ${fits.map((each) => each.name).join(" or ")}. Give the full name.`,
        ),
      );
    else if (dependency.isIndirect)
      diags.add(
        invalidUpgradeError(`${name} is called by a downloaded module, which decides its version. Upgrade that one.`),
      );
    else if (version === "") diags.add(invalidUpgradeError(`${quoted(argument)} has no version after "=".`));
    else if (wanted.has(dependency) && wanted.get(dependency)?.version !== version)
      diags.add(invalidUpgradeError(`${dependency.name} is named twice, with different versions.`));
    else wanted.set(dependency, { dependency, version });
  }
  return [...wanted.values()];
}

function acceptedNamesOf({ name, fetchedFrom }: Dependency, { module }: ModuleNode): readonly string[] {
  if (fetchedFrom.kind !== "provider") return [name];
  const { namespace, type } = fetchedFrom.provider;
  const address = formatProvider(fetchedFrom.provider);
  const local = [...module.providerLocalNames].flatMap(([own, each]) => (formatProvider(each) === address ? own : []));
  return [name, address, `${namespace}/${type}`, type, ...local];
}

function unknownNameError(name: string, all: readonly Dependency[], root: ModuleNode): Diagnostic {
  const names = all.filter(({ isIndirect }) => !isIndirect).map((each) => each.name);
  if (name.startsWith("module.") && root.module.moduleCalls.has(name.slice("module.".length)))
    return invalidUpgradeError(`${name} has no releases. That takes a registry, or a Git source with a "ref".`);
  const suggestion = names.includes(`module.${name}`) ? ` Did you mean "module.${name}"?` : didYouMean(name, names);
  const known = names.length === 0 ? "" : ` There are ${abridge(names, 8).join(", ")}.`;
  return invalidUpgradeError(`No module or provider with releases is called ${quoted(name)}.${suggestion || known}`);
}

function invalidUpgradeError(detail: string): Diagnostic {
  return { severity: "error", summary: "Invalid upgrade", detail };
}

/** Returns the releases, or reports why they could not be listed and returns undefined. */
export function releasesOrReport(
  { name }: Dependency,
  found: Releases | ListingFailure,
  diags: DiagnosticSink,
): Releases | undefined {
  if (!("reason" in found)) return found;
  const detail = `${found.place} did not list the releases of ${name}: ${found.reason.trim().replace(/\.$/, "")}.`;
  diags.add({ severity: "error", summary: "Failed to list releases", detail });
  return undefined;
}

export function noSuchReleaseError({ dependency, version }: WantedUpgrade, { all }: Releases): Diagnostic {
  const newest = all.findLast((each) => each.version.prerelease === "");
  const hint = newest === undefined ? "" : ` The newest is ${newest.name}.`;
  return {
    severity: "error",
    summary: "No such release",
    detail: `${dependency.name} has no release ${quoted(version ?? "")}.${hint}`,
  };
}
