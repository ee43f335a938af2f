import path from "node:path";
import { abridge, escapeControls, escapeLine } from "@landform/diagnostics";
import {
  type DriftChange,
  type DriftFile,
  type DriftPlace,
  type FileChange,
  type IgnoreRule,
  type KeptDrift,
  rootBlockLines,
  writeDraft,
} from "@landform/edits/drift";
import { formatDocument } from "@landform/json-output";
import { withSlashes } from "@landform/system";
import { report } from "./report.js";
import { unifiedDiff } from "./unified-diff.js";
import type { ViewContext } from "./view-context.js";

export interface DriftFlags {
  readonly write: boolean;
  readonly json: boolean;
  readonly "detailed-exitcode": boolean;
}

/** Write the edits if that is asked for, and show the result. Returns the exit code. */
export async function concludeDrift(context: ViewContext, kept: KeptDrift, flags: DriftFlags): Promise<number> {
  const { changes, files, hasFailed } = kept;
  if (hasFailed && changes.length === 0) return 1;
  const isRefused = flags.write && report(context, await writeDraft(kept.draft));
  const isWritten = flags.write && !isRefused && files.length > 0;
  context.terminal.out(flags.json ? driftDocument(kept, isWritten) : driftText(context, kept, isWritten));
  if (hasFailed || isRefused) return 1;
  const remains = changes.some(({ left }) => left !== undefined || !isWritten);
  return flags["detailed-exitcode"] && remains ? 2 : 0;
}

function relative(file: string): string {
  return withSlashes(path.relative(".", file));
}

function diffOf({ path: file, before = "", after, masked }: DriftFile): string {
  return masked
    ? unifiedDiff(masked.before, masked.after, relative(file), 0)
    : unifiedDiff(before, after, relative(file));
}

function offeredDiff({ path: file, before = "", after }: FileChange): string {
  return unifiedDiff(before, after, relative(file), 0);
}

function driftDocument({ changes, pending, files }: KeptDrift, isWritten: boolean): string {
  const placed = <Place extends { readonly file: string }>(place: Place | undefined) =>
    place ? { ...place, file: relative(place.file) } : null;
  const entries = changes.map(
    ({ root, address, attribute, isSecret, planned, found, place, comments = [], wider, left }) => ({
      ...(root !== undefined && { root }),
      address,
      attribute: attribute ?? null,
      sensitive: isSecret,
      planned: planned ?? null,
      found: found ?? null,
      place: placed(place),
      comments: comments.map(placed),
      wider: wider
        ? { objects: wider.objects, environments: wider.environments, diff: wider.files.map(offeredDiff).join("") }
        : null,
      left: left
        ? {
            reason: left.reason,
            detail: left.detail,
            ignore: placed(left.ignore),
            ...(left.shownFor && { shown_for: left.shownFor }),
            ...(left.rootBlocks && { root_blocks: left.rootBlocks.map(placed) }),
          }
        : null,
    }),
  );
  const edits = files.map((file) => ({
    file: relative(file.path),
    diff: diffOf(file),
    ignored: file.isIgnored === true,
  }));
  return formatDocument({ format_version: "1.0", changes: entries, pending, edits, written: isWritten });
}

function driftText(
  { terminal: { style } }: ViewContext,
  { changes, pending, files }: KeptDrift,
  isWritten: boolean,
): string {
  if (changes.length === 0)
    return pending.length === 0 ? "No drift.\n" : `No drift since the state was last stored.\n${pendingText(pending)}`;
  const [kept, left] = [changes.filter((change) => !change.left), changes.filter((change) => change.left)];
  const section = (title: string, own: readonly DriftChange[]): readonly string[] =>
    own.length === 0 ? [] : [`${style.bold(title)}\n${objectLines(own).join("\n")}\n`];
  const coloured = (line: string): string =>
    /^(?:---|\+\+\+|[^+-])|^$/.test(line) ? line : (line.startsWith("+") ? style.green : style.red)(line);
  const diffs = files.map((file) => diffOf(file).split(/\r?\n/).map(escapeControls).map(coloured).join("\n"));
  const ignored = files.flatMap(({ path: file, isIgnored }) =>
    isIgnored ? `Git ignores ${escapeLine(relative(file))}, so other checkouts will not get its edits.\n` : [],
  );
  const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? "" : "s"}`;
  const next =
    left.length === 0
      ? "Run apply next, even if the plan is empty, so that the state has the new values."
      : "An apply undoes the drift that these edits do not cover. To keep that too, first change the code or add it to ignore_changes.";
  const edits = isWritten
    ? `Edited ${count(files.length, "file")} to keep ${count(kept.length, "change")}. ${next}`
    : `Add -write to edit ${count(files.length, "file")} and keep ${count(kept.length, "change")}.`;
  const rest = `${count(left.length, "change")} ${left.length === 1 ? "is" : "are"} left for you to decide.`;
  const closing = [kept.length > 0 ? edits : "No file was edited.", ...(left.length > 0 ? [rest] : [])];
  return [
    ...section(
      `Changed outside. To keep these changes, the code ${isWritten ? "now has" : "needs"} the edits below:`,
      kept,
    ),
    ...diffs,
    ...ignored,
    ...section("Changed outside, and left for you to keep or undo:", left),
    ...(pending.length > 0 ? [pendingText(pending)] : []),
    `${style.bold(closing.join(" "))}\n`,
  ].join("\n");
}

function pendingText(pending: KeptDrift["pending"]): string {
  const names = escapeLine(abridge(pending.map(nameOf), 3).join(", "));
  return `The plan still changes ${names}. Read the plan before you apply. The cause is either a change of your code that is not applied yet, or drift that an earlier refresh has saved to the state. This command cannot tell which, and an apply would undo such drift.\n`;
}

function objectLines(changes: readonly DriftChange[]): readonly string[] {
  const objects = Map.groupBy(changes, nameOf);
  return [...objects].flatMap(([name, own]) => [`  ${name}`, ...own.flatMap(changeLines)]).map(escapeLine);
}

function nameOf({ root, address }: Pick<DriftChange, "root" | "address">): string {
  return root === undefined ? address : `${root}:${address}`;
}

/** `all` are the changes of one object. */
function changeLines(change: DriftChange, index: number, all: readonly DriftChange[]): readonly string[] {
  const { attribute, summary, place, left } = change;
  const value = `    ${attribute === undefined ? "" : `${attribute}: `}${summary}`;
  const indented = (lines: readonly string[]) => lines.map((line) => `      ${line}`);
  if (left === undefined) return [place ? `${value}  (${placeText(place)})` : value, ...indented(keptNotes(change))];
  const { detail, ignore, isScanned, rootBlocks = [] } = left;
  const followsRule = all.slice(0, index).some((other) => other.left?.ignore !== undefined);
  const notes = [
    `${place ? `${placeText(place)}: ` : ""}${detail}`,
    ...rootBlockLines(rootBlocks),
    ...offerLines(change),
    ...(isScanned ? [`If you have checked that the value is not a secret, add ${option("-not-secret", change)}`] : []),
    ...(ignore ? adviceLines(ignore, followsRule) : []),
  ];
  return [value, ...indented(notes)];
}

function keptNotes({ comments = [], wider }: DriftChange): readonly string[] {
  const others = wider ? [...wider.objects, ...wider.environments] : [];
  return [
    ...(others.length > 0 ? [`This edit also changes ${others.join(", ")}.`] : []),
    ...comments.map(
      (each) =>
        `Check the ${each.isDescription ? "description" : "comment"} at ${placeText(each)}, which may now be wrong.`,
    ),
  ];
}

/** The reason names only the first three of what else would change. */
function offerLines(change: DriftChange): readonly string[] {
  if (change.left?.shownFor !== undefined)
    return [`To see the edit for this object, add ${option("-allow-wider", change)}`];
  if (change.wider === undefined) return [];
  const { objects, environments, files } = change.wider;
  const others = [...objects, ...environments];
  const isChangedLine = (line: string, index: number): boolean => index >= 2 && /^[+-]/.test(line);
  return [
    ...(others.length > 3 ? [`In all, the edit would change ${others.join(", ")}.`] : []),
    ...files.flatMap((file) => [
      ...(files.length > 1 ? [`  ${relative(file.path)}:`] : []),
      ...offeredDiff(file)
        .split(/\r?\n/)
        .filter(isChangedLine)
        .map((line) => `  ${line.replaceAll("\t", "  ")}`),
    ]),
    `To make this edit anyway, add -write ${option("-allow-wider", change)}`,
  ];
}

/** An option with the change's address, as it is typed in a shell. */
function option(flag: string, change: DriftChange): string {
  const name = nameOf(change);
  return `${flag}=${/^[\w./:@-]+$/.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`}`;
}

/** An object's second rule would be a second block or list, which is an error. */
function adviceLines(ignore: IgnoreRule, followsRule: boolean): readonly string[] {
  const { rule, entry, into, shared } = ignore;
  if (followsRule) return [`To ignore it too, add to the same list: ${entry}`];
  const part = into && { lifecycle: "the lifecycle block at ", ignore_changes: "the ignore_changes list at " }[into];
  return [
    `To ignore it, add to ${part ?? ""}${placeText(ignore)}: ${rule}`,
    ...(shared ? [`That also applies to ${abridge(shared, 3).join(", ")}.`] : []),
  ];
}

function placeText({ file, line }: Pick<DriftPlace, "file"> & Partial<DriftPlace>): string {
  return line === undefined ? relative(file) : `${relative(file)}:${line}`;
}
