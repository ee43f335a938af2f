import { escapeLine } from "@landform/diagnostics";
import { formatPlainJson } from "@landform/json-output";
import type { Limit, VersionReader } from "@landform/project/history";
import { flag, parseFlags } from "@landform/system";
import { historyFlags, historyOptions, parseLimit } from "../arguments/history-flags.js";
import type { Command, CommandContext } from "../command.js";
import { withHistory } from "../operations/open-history.js";
import { checkAddress, type Extent, readHistory, type Selection, selectionIn } from "../operations/read-history.js";
import { reportNoState } from "../read-state.js";
import type { EntryDocument } from "../views/history-document.js";
import {
  diffAdvice,
  entryText,
  mayCountRefreshes,
  notesText,
  refreshNote,
  restoreText,
  timeText,
  versionText,
} from "../views/history-text.js";
import { report } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";

const flags = { ...historyFlags, state: flag.optionalString() };

export const stateHistory: Command = {
  usage: {
    synopsis: "state history [options] [[ROOT:]ADDRESS]",
    summary: "Show who has changed the state, and when",
    description: [
      "Lists the changes of the state, newest first, from the versions that its backend keeps. It takes no lock.",
      "Its counts compare two stored states. They include the objects that a refresh has updated, so they can be higher than those that an apply has reported.",
      'With output.NAME or an address that "state list" takes, it shows only what happened there, with the old and new values.',
      'To go back to a version, use "state recover -restore".',
    ],
    options: [...historyOptions, { flag: "-state=path", text: "Read this state file instead of the configured one." }],
  },
  async run(given, argv) {
    const context = { ...given, printsDocument: true };
    const { usage } = stateHistory;
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, usage, parsed.error);
    const [address, ...extra] = parsed.args;
    if (extra.length > 0) return wrongArguments(context, usage, "Give at most one address.");
    const limit = parseLimit(parsed.flags);
    if (typeof limit === "string") return usageError(context, usage, limit);
    if (address !== undefined && !checkAddress(context, address)) return 1;
    const request = { limit, address, isJson: parsed.flags.json };
    return withHistory(context, parsed.flags.state, (reader) => showHistory(context, reader, request));
  },
};

interface Request {
  readonly limit: Limit;
  readonly address: string | undefined;
  readonly isJson: boolean;
}

async function showHistory(context: CommandContext, reader: VersionReader, request: Request): Promise<number> {
  const { limit, address, isJson } = request;
  const { terminal } = context;
  const selection = address === undefined ? undefined : selectionIn(context, reader, address);
  const entries: EntryDocument[] = [];
  let explainsCounts = false;
  const onEntry = (entry: EntryDocument): void => {
    explainsCounts ||= selection === undefined && mayCountRefreshes(entry);
    if (isJson || selection !== undefined) entries.push(entry);
    if (!isJson) terminal.out(entryText(entry, selection !== undefined, terminal.style));
  };
  const { extent, diagnostics } = await readHistory(reader, { limit, selection, onEntry });
  const isFound = entries.some(({ changes }) => changes !== null);
  if (report(context, [...diagnostics, ...(isFound ? [] : (selection?.problems ?? []))])) return 1;
  const isRecentOnly = limit.since !== undefined && reader.session.latest !== undefined;
  if (extent.reached === null && !isRecentOnly) return reportNoState(context);
  const softDeleted = extent.complete ? await reader.history.softDeleted?.() : undefined;
  if (isJson) {
    const document = { format_version: "1.1", entries, ...extent, soft_deleted: softDeleted ?? null };
    terminal.out(`${formatPlainJson(document, "indented")}\n`);
    return 0;
  }
  if (address !== undefined && selection !== undefined && entries.length === 0)
    terminal.out(`${noChangeText(reader, address, selection)}\n`);
  terminal.out(notesText(entries.flatMap(({ changes }) => changes ?? [])));
  if (explainsCounts) terminal.out(`${refreshNote}\n`);
  terminal.out(`${extentText(extent, limit, softDeleted)}\n`);
  if (address === undefined && extent.searched > 1) terminal.out(`${diffAdvice(context.dialect)}\n`);
  terminal.out(`${restoreText(context.dialect)}\n`);
  return 0;
}

const startText = "No older version of the state is stored.";

function extentText({ searched, complete, reached }: Extent, limit: Limit, softDeleted: string | undefined): string {
  const since = limit.since && `since ${timeText(limit.since.toISOString())}`;
  if (reached === null) return `The state has not changed ${since}.`;
  const read = `This history goes back to ${versionText(reached)}.`;
  if (complete) return `${read}\n${softDeleted ?? startText}`;
  if (since !== undefined && searched < limit.entries) return `${read}\nThe state has no other version ${since}.`;
  return `${read}\nTo go further, add -limit=${searched * 5} or -limit=all.`;
}

function noChangeText({ current }: VersionReader, address: string, { has }: Selection): string {
  const isKnown = current.contents.entries.values().some(has);
  return `No version in this history has changed ${escapeLine(address)}${isKnown ? "" : ", which is not in the state"}.`;
}
