import { compareVersions, formatVersion } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { type DiagnosticSink, quoted, type SourceRange } from "@landform/diagnostics";
import type { Draft } from "../../files/draft.js";
import { callAt } from "../../module-tree.js";
import { commitId, type Dependency, type Release, type Releases, versionStatusOf } from "../releases/index.js";
import type { ReadyRoot } from "../scratch/upgrade-root.js";
import { isSameRelease, releaseNamed } from "./choose-release.js";
import { noSuchReleaseError, type WantedUpgrade } from "./named-dependencies.js";
import { constraintAllows, raiseConstraint } from "./raise-constraint.js";
import { manualRepair, nothingRaised, type RaisedEdits, type Replacement, replaceVersion } from "./raised.js";
import { commentEdits } from "./version-comments.js";

/** The model for a newly added version constraint, which copies its operator and precision. */
const usualStyle = "~> 0.1";
/** Matches a Git `ref` that needs no escaping in a source address. */
const plainRef = /^\w[\w./+@-]*$/;

/** A root's module tree, with a lookup of where each call is written in the user's files. */
export interface CallPlaces extends Pick<ReadyRoot, "originalOf"> {
  readonly root: ModuleNode;
}

/**
 * The edits that set a module call or a unit's source to the wanted release. `calls` must match the files of `draft`.
 */
export function raiseModuleVersion(
  wanted: WantedUpgrade,
  releases: Releases,
  calls: CallPlaces,
  draft: Draft,
  diags: DiagnosticSink,
): RaisedEdits {
  const { dependency } = wanted;
  const target = wantedRelease(wanted, releases);
  const withComments = (raised: RaisedEdits): RaisedEdits => {
    const [edit] = raised.edits;
    if (edit === undefined || releases.present === undefined || target === undefined) return raised;
    return { ...raised, edits: [edit, ...commentEdits(draft, edit, releases.present, target)] };
  };
  if (dependency.fetchedFrom.kind === "git") {
    const ref = newGitRef(wanted, target, releases, diags);
    if (ref === undefined) return nothingRaised;
    const replacement = { name: dependency.name, prefix: "ref=", from: dependency.present ?? "", to: ref };
    return withComments(replaceDependencyVersion(dependency, replacement, calls, draft));
  }
  if (target === undefined) diags.add(noSuchReleaseError(wanted, releases));
  if (target === undefined || isSameRelease(target, releases.present)) return nothingRaised;
  const [constraint] = dependency.constraints;
  if (constraint === undefined)
    return addVersion(dependency, constraintFor(usualStyle, target, releases), calls, draft);
  const { name, kind } = dependency;
  const replacement =
    kind === "source"
      ? { name, prefix: "version=", from: constraint.text.replace("version=", ""), to: target.name }
      : { name, from: constraint.text, to: constraintFor(constraint.text, target, releases) };
  return replacement.from === replacement.to
    ? nothingRaised
    : withComments(replaceDependencyVersion(dependency, replacement, calls, draft));
}

export function wantedRelease({ dependency, version }: WantedUpgrade, releases: Releases): Release | undefined {
  return version === undefined ? versionStatusOf(dependency, releases).newest : releaseNamed(version, releases);
}

/** The constraint that selects a release. It is exact if a range would let `init` choose an even later release. */
function constraintFor(text: string, { version }: Release, { all, present }: Releases): string {
  const isUp = present !== undefined && compareVersions(present.version, version) < 0;
  const raised = raiseConstraint(text, version, isUp ? present.version : undefined);
  const allowsLater = all.some(
    (each) => compareVersions(each.version, version) > 0 && constraintAllows(raised, each.version),
  );
  return allowsLater ? formatVersion(version) : raised;
}

/** The new Git `ref` for a source. Undefined if it does not change, or after errors. */
function newGitRef(
  wanted: WantedUpgrade,
  target: Release | undefined,
  releases: Releases,
  diags: DiagnosticSink,
): string | undefined {
  const { name, present = "" } = wanted.dependency;
  if (target !== undefined) {
    if (isSameRelease(target, releases.present)) return undefined;
    const isCommit = commitId.test(present) && releases.present?.commit?.startsWith(present.toLowerCase()) === true;
    return isCommit
      ? target.commit?.slice(0, present.length)
      : (/^(?:refs\/)?tags\//.exec(present)?.[0] ?? "") + target.name;
  }
  const { version } = wanted;
  if (version === undefined) {
    const detail = `The ref of ${name}, ${quoted(present)}, is no release, so there is no newest one. Name the tag or commit to try, as in ${wanted.isBySource ? "SOURCE" : name}=v1.2.0.`;
    // Only warn if the user named a source, so that its other calls are still upgraded.
    if (wanted.isBySource) diags.add({ severity: "warning", summary: "Call is not upgraded", detail });
    else diags.add({ severity: "error", summary: "Invalid upgrade", detail });
    return undefined;
  }
  const isMissingTag = releases.all.length > 0 && /^v?\d+(?:\.\d+)+$/.test(version);
  if (!isMissingTag && plainRef.test(version)) return version === present ? undefined : version;
  diags.add(noSuchReleaseError(wanted, releases));
  return undefined;
}

function replaceDependencyVersion(
  { kind, constraints }: Dependency,
  replacement: Replacement,
  calls: CallPlaces,
  draft: Draft,
): RaisedEdits {
  const range = constraints[0]?.range;
  if (range === undefined) return nothingRaised;
  const written = kind === "source" ? range : (calls.originalOf(range)?.range ?? range);
  return replaceVersion(draft, written, replacement) ?? manualVersionRepair(written, replacement);
}

function manualVersionRepair(range: SourceRange, { name, to }: Pick<Replacement, "name" | "to">): RaisedEdits {
  return manualRepair(
    range,
    `The version of ${name} is not written out here. Change it to ${quoted(to)} where it is set.`,
  );
}

/** Add a `version` argument to a call that has none, because `init` would keep the installed release. */
function addVersion({ name, path }: Dependency, to: string, calls: CallPlaces, draft: Draft): RaisedEdits {
  const source = callAt(calls.root, path)?.sourceRange;
  const original = source && calls.originalOf(source);
  if (original === undefined) return nothingRaised;
  const { filename, start, end } = original.range;
  const text = Buffer.from(draft.source(filename) ?? []).toString("latin1");
  const indentation = /^([ \t]*)source\b/.exec(text.slice(text.lastIndexOf("\n", start.byte) + 1))?.[1];
  const at = text.indexOf("\n", end.byte) + 1;
  if (original.isGenerated || indentation === undefined || at === 0)
    return manualVersionRepair(original.range, { name, to });
  const edit = { filename, start: at, end: at, text: `${indentation}version = "${to}"\n` };
  return { edits: [edit], listed: [{ name, file: filename, line: end.line + 1, from: undefined, to }], repairs: [] };
}
