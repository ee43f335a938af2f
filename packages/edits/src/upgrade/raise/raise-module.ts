import { compareVersions, formatVersion } from "@landform/addrs";
import { type DiagnosticSink, quoted, type SourceRange } from "@landform/diagnostics";
import type { Draft } from "../../files/draft.js";
import { callAt } from "../module-tree.js";
import { type Dependency, type Release, type Releases, standingOf } from "../releases/index.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import { isSameRelease, releaseNamed } from "./choose-release.js";
import { noSuchRelease, type Wanted } from "./named-dependencies.js";
import { allows, raiseConstraint } from "./raise-constraint.js";
import { byHand, nothingRaised, type Raised, type Replacement, replaceVersion } from "./raised.js";

/** A new constraint takes its operator and its precision from this one. */
const usualStyle = "~> 0.1";
const commitId = /^[0-9a-f]{7,64}$/i;
/** A `ref` that can stand in a source address as it is. */
const plainRef = /^\w[\w./+@-]*$/;

/** The edits that give a module call or a unit's source the wanted release. `draft` has the files that `snapshot` has read. */
export function raiseModule(
  wanted: Wanted,
  releases: Releases,
  snapshot: UpgradeSnapshot,
  draft: Draft,
  diags: DiagnosticSink,
): Raised {
  const { dependency, version } = wanted;
  const target = version === undefined ? standingOf(dependency, releases).newest : releaseNamed(version, releases);
  if (dependency.origin.kind === "git") {
    const ref = refFor(wanted, target, releases, diags);
    return ref === undefined ? nothingRaised : raiseRef(dependency, ref, [releases.present, target], snapshot, draft);
  }
  if (target === undefined) diags.add(noSuchRelease(wanted, releases));
  if (target === undefined || isSameRelease(target, releases.present)) return nothingRaised;
  const [constraint] = dependency.constraints;
  if (constraint === undefined)
    return addVersion(dependency, constraintFor(usualStyle, target, releases), snapshot, draft);
  const { name, kind } = dependency;
  const replacement =
    kind === "source"
      ? { name, prefix: "version=", from: constraint.text.replace("version=", ""), to: target.name }
      : { name, from: constraint.text, to: constraintFor(constraint.text, target, releases) };
  return replacement.from === replacement.to ? nothingRaised : replaceIn(dependency, replacement, snapshot, draft);
}

/** `init` takes the newest release that a constraint allows, so one that allows a later release becomes exact. */
function constraintFor(text: string, { version }: Release, { all, present }: Releases): string {
  const isUp = present !== undefined && compareVersions(present.version, version) < 0;
  const raised = raiseConstraint(text, version, isUp ? present.version : undefined);
  const allowsLater = all.some((each) => compareVersions(each.version, version) > 0 && allows(raised, each.version));
  return allowsLater ? formatVersion(version) : raised;
}

/** Undefined if the `ref` stays, and after errors. */
function refFor(
  wanted: Wanted,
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
    const detail = `The ref of ${name}, ${quoted(present)}, is no release, so there is no newest one. Name the tag or commit to try, as in ${name}=v1.2.0.`;
    diags.add({ severity: "error", summary: "Invalid upgrade", detail });
    return undefined;
  }
  const isMissingTag = releases.all.length > 0 && /^v?\d+(?:\.\d+)+$/.test(version);
  if (!isMissingTag && plainRef.test(version)) return version === present ? undefined : version;
  diags.add(noSuchRelease(wanted, releases));
  return undefined;
}

function raiseRef(
  dependency: Dependency,
  ref: string,
  [present, target]: readonly (Release | undefined)[],
  snapshot: UpgradeSnapshot,
  draft: Draft,
): Raised {
  const { name, present: from = "" } = dependency;
  const raised = replaceIn(dependency, { name, prefix: "ref=", from, to: ref }, snapshot, draft);
  const [edit] = raised.edits;
  if (edit === undefined || !present || !target || !commitId.test(ref)) return raised;
  // A commit usually has its tag in a comment.
  const rest = Buffer.from(draft.source(edit.filename)?.subarray(edit.end) ?? []).toString("latin1");
  const comment = /^[^\n#]*"[ \t]*(?:#|\/\/)[^\n]*/.exec(rest)?.[0] ?? "";
  const at = comment.lastIndexOf(present.name);
  const start = edit.end + at;
  const tag = { filename: edit.filename, start, end: start + present.name.length, text: target.name };
  return at < 0 ? raised : { ...raised, edits: [edit, tag] };
}

function replaceIn(
  { kind, constraints }: Dependency,
  replacement: Replacement,
  snapshot: UpgradeSnapshot,
  draft: Draft,
): Raised {
  const range = constraints[0]?.range;
  if (range === undefined) return nothingRaised;
  const written = kind === "source" ? range : (snapshot.root.originOf(range)?.range ?? range);
  return replaceVersion(draft, written, replacement) ?? setByHand(written, replacement);
}

function setByHand(range: SourceRange, { name, to }: Pick<Replacement, "name" | "to">): Raised {
  return byHand(range, `The version of ${name} is not written out here. Change it to ${quoted(to)} where it is set.`);
}

/** A call without `version` keeps what is installed, so it gets one. */
function addVersion({ name, path }: Dependency, to: string, snapshot: UpgradeSnapshot, draft: Draft): Raised {
  const source = callAt(snapshot.project.root, path)?.sourceRange;
  const origin = source && snapshot.root.originOf(source);
  if (origin === undefined) return nothingRaised;
  const { filename, start, end } = origin.range;
  const text = Buffer.from(draft.source(filename) ?? []).toString("latin1");
  const indentation = /^([ \t]*)source\b/.exec(text.slice(text.lastIndexOf("\n", start.byte) + 1))?.[1];
  const at = text.indexOf("\n", end.byte) + 1;
  if (origin.isGenerated || indentation === undefined || at === 0) return setByHand(origin.range, { name, to });
  const edit = { filename, start: at, end: at, text: `${indentation}version = "${to}"\n` };
  return { edits: [edit], listed: [{ name, file: filename, line: end.line + 1, from: undefined, to }], repairs: [] };
}
