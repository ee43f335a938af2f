import { escapeLine, type TextStyle } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { hidingNotes } from "@landform/plan/state-view";
import type {
  AuthorDocument,
  ChangeDocument,
  EntryDocument,
  SideDocument,
  ValueDocument,
  VersionDocument,
} from "./history-document.js";

/** With `showsValues`, the changes follow in place of their numbers. `root` is for a list over several roots. */
export function entryText(entry: EntryDocument, showsValues: boolean, style: TextStyle, root?: string): string {
  const { author, previous, deleted, recovered, unreadable, changes } = entry;
  const title = deleted
    ? `state deleted ${entry.time === null ? "at an unknown time" : `on ${timeText(entry.time)}`}`
    : versionText(entry);
  const lines = [
    style.bold(root === undefined ? title : `${escapeLine(root)}: ${title}`),
    ...(author === null ? [] : authorLines(author)),
    ...(recovered ? ["  This apply was interrupted before it saved the state. A later run saved its changes."] : []),
    ...(unreadable === null ? [] : [`  Unreadable: ${escapeLine(unreadable)}`]),
    ...(unreadable === null && changes === null
      ? ["  Its changes are unknown, because the version before it is unreadable."]
      : []),
    ...(changes === null ? [] : [`  ${changesHeading(changes, previous, showsValues)}`]),
    ...(showsValues ? (changes ?? []).flatMap((change) => changeLines(change, style)) : []),
  ];
  return `${lines.join("\n")}\n\n`;
}

export function diffText(
  from: VersionDocument | null,
  to: VersionDocument,
  changes: readonly ChangeDocument[],
  style: TextStyle,
): string {
  const lines = [
    `From: ${from === null ? "an empty state, because the history starts with the version below" : versionText(from)}`,
    `To:   ${versionText(to)}`,
    "",
    ...changes.flatMap((change) => [...changeLines(change, style), ""]),
    `${countsText(changes)}.`,
  ];
  return `${lines.join("\n")}\n${notesText(changes)}`;
}

/** Why values are hidden although they are not sensitive. */
export function notesText(changes: readonly ChangeDocument[]): string {
  const sides = changes.flatMap(({ values = [] }) => values.map(({ before, after }) => after ?? before));
  return hidingNotes(sides.map((side) => (side?.hidden ? side.reason : undefined)))
    .map((note) => `${note}\n`)
    .join("");
}

/** Whether the counts of this entry can exceed those of its apply, which leaves out what its refresh has changed. */
export function mayCountRefreshes({ changes }: EntryDocument): boolean {
  return changes?.some((change) => change.action === "changed" && !isOutput(change)) === true;
}

export const refreshNote =
  'An object also counts as "changed" if a run has only refreshed its stored values, so an apply may have reported fewer.';

export function diffAdvice(dialect: Dialect): string {
  return `To see what differs between two versions, run "${commandOf(dialect)} state diff FROM TO" with their serials.`;
}

/** `options` select the root. */
export function restoreText(dialect: Dialect, options = ""): string {
  return `To go back to a version of the whole state, run "${commandOf(dialect)} state recover ${options}-restore=VERSION" with its serial, or the ID in parentheses. That changes no infrastructure.`;
}

/** As in `serial 7 of 2026-03-02 09:15:04 UTC (ID)`. */
export function versionText({ id, serial, time }: VersionDocument): string {
  const when = time === null ? "" : ` of ${timeText(time)}`;
  return `${serial === null ? "version" : `serial ${serial}`}${when} (${escapeLine(id)})`;
}

/** `time` is in ISO format. */
export function timeText(time: string): string {
  return `${time.slice(0, 19).replace("T", " ")} UTC`;
}

function authorLines({ source, user, command, commit, dirty, run, job_url, actor }: AuthorDocument): readonly string[] {
  const parts = [
    `${command ?? "written"} ${source === "lock" ? "under the lock of" : "by"} ${user}`,
    ...(run === null ? [] : [`in ${run}`]),
    ...(commit === null ? [] : [`at commit ${commit.slice(0, 10)}${dirty ? " with uncommitted changes" : ""}`]),
  ];
  const job = [
    ...(actor === null ? [] : [`started by ${actor}`]),
    ...(job_url === null ? [] : [`in the job ${job_url}`]),
  ];
  return [parts, job].filter(({ length }) => length > 0).map((words) => `  ${escapeLine(words.join(", "))}`);
}

function changesHeading(
  changes: readonly ChangeDocument[],
  previous: VersionDocument | null,
  showsValues: boolean,
): string {
  if (previous === null)
    return `The history starts here, with ${showsValues ? "these values:" : contentsText(changes)}`;
  const since = previous.serial === null ? "since the version before" : `since serial ${previous.serial}`;
  return showsValues ? `Changes ${since}:` : `${countsText(changes)} ${since}`;
}

function isOutput({ address }: ChangeDocument): boolean {
  return /^output\.[^.]+$/.test(address);
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** What the oldest version holds. It may not be the first one ever, so nothing is said to be added. */
function contentsText(changes: readonly ChangeDocument[]): string {
  const outputs = changes.filter(isOutput).length;
  return `${counted(changes.length - outputs, "object")} and ${counted(outputs, "output")} in the state`;
}

function countsText(changes: readonly ChangeDocument[]): string {
  const outputs = changes.filter(isOutput);
  const objects = changes.slice(0, changes.length - outputs.length);
  const part = (count: number, noun: string, action: string): readonly string[] =>
    count === 0 ? [] : [`${counted(count, noun)} ${action}`];
  const parts = [
    ...["added", "changed", "moved", "removed"].flatMap((each) =>
      part(objects.filter(({ action }) => action === each).length, "object", each),
    ),
    ...part(outputs.length, "output", "changed"),
  ];
  return parts.join(", ") || "No object or output changed";
}

function changeLines(change: ChangeDocument, style: TextStyle): readonly string[] {
  const { address, action, previous_address: movedFrom, taint, provider, values = [] } = change;
  const remarks = [movedFrom && `moved from ${movedFrom}`, taint].filter((remark) => remark !== null);
  const head = `  ${signOf(action, style)} ${escapeLine([address, ...remarks.map((remark) => `(${remark})`)].join(" "))}`;
  const [first] = values;
  if (first?.path === "" && values.length === 1) return [`${head} = ${valueText(first)}`];
  const lines = values.map((value) => {
    const sign = signOf(value.before === null ? "added" : value.after === null ? "removed" : "changed", style);
    return `      ${sign} ${escapeLine(value.path || "value")} = ${valueText(value)}`;
  });
  const ofProvider = provider === null ? [] : [`      ${escapeLine(`${provider.before} -> ${provider.after}`)}`];
  return [head, ...ofProvider, ...lines];
}

function signOf(action: ChangeDocument["action"], { green, yellow, red }: TextStyle): string {
  return { added: green("+"), changed: yellow("~"), moved: yellow("~"), removed: red("-") }[action];
}

function valueText({ before, after }: ValueDocument): string {
  const sides = [before, after].filter((side) => side !== null);
  return (sides.every(({ hidden }) => hidden) ? sides.slice(-1) : sides).map(sideText).join(" -> ");
}

function sideText(side: SideDocument): string {
  if (!side.hidden) return escapeLine(side.text);
  return side.reason === "sensitive" ? "(sensitive value)" : "(hidden)";
}
