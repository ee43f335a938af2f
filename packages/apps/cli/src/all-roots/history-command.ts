import { existsSync } from "node:fs";
import { splitRootAddress } from "@landform/addrs";
import { compareStrings } from "@landform/cty";
import { type Diagnostic, once } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { formatPlainJson } from "@landform/json-output";
import { missingStateError, openForReading, type Root } from "@landform/multi-root";
import type { Limit, VersionReader } from "@landform/project/history";
import { matchesRootPrefix } from "@landform/repository/roots";
import { historyFlags, historyOptions, parseLimit } from "../arguments/history-flags.js";
import type { CommandContext } from "../command.js";
import { withHistoryOf } from "../operations/open-history.js";
import { checkAddress, type Extent, readHistory, selectionIn } from "../operations/read-history.js";
import type { EntryDocument } from "../views/history-document.js";
import { entryText, mayCountRefreshes, notesText, refreshNote, restoreText, timeText } from "../views/history-text.js";
import { report, reportError } from "../views/report.js";
import { inEachRoot } from "./in-each-root.js";
import { rootList } from "./root-listeners.js";
import { rootsCommand } from "./roots-command.js";

interface Timeline {
  /** One without a time is the deletion of a state that is still missing, and comes first. */
  readonly entries: { readonly root: string; readonly entry: EntryDocument; readonly timeMs: number }[];
  readonly roots: (Extent & { readonly root: string; readonly failed: boolean })[];
}

export const stateHistory = rootsCommand({
  synopsis: "state history -all [options] [[ROOT:]ADDRESS]",
  summary: "Show who has changed the state of any root, as one list by time",
  caution:
    "-limit counts for each root. If the history of a root cannot be read, the others are still shown, and the command fails.",
  options: historyOptions,
  flags: historyFlags,
  mostArguments: 1,
  printsDocument: () => true,
  async run(job) {
    const limit = parseLimit(job.flags);
    if (typeof limit === "string") return reportError(job.context, "Invalid argument", limit);
    const [wanted] = job.args.map(splitRootAddress);
    if (wanted !== undefined && !checkAddress(job.context, wanted.address)) return 1;
    const narrows = wanted?.root !== undefined && !job.given.has("root");
    const roots = narrows ? [wanted.root] : job.selection.roots;
    const timeline: Timeline = { entries: [], roots: [] };
    const unknown: (readonly Diagnostic[])[] = [];
    const code = await inEachRoot({ ...job, selection: { ...job.selection, roots } }, async (context, root) => {
      if (wanted?.root !== undefined && !matchesRootPrefix(root, wanted.root)) return 0;
      let extent: Extent = { searched: 0, complete: false, reached: null };
      const onEntry = (entry: EntryDocument, time: Date | undefined): void => {
        const timeMs = time?.getTime() ?? (entry.deleted ? Number.MAX_VALUE : 0);
        timeline.entries.push({ root: root.name, entry, timeMs });
      };
      const result = await withHistoryOfRoot(context, root, wanted !== undefined, async (reader) => {
        const selection = wanted && selectionIn(context, reader, wanted.address);
        unknown.push(selection?.problems ?? []);
        const read = await readHistory(reader, { limit, selection, onEntry });
        ({ extent } = read);
        return report(context, read.diagnostics) ? 1 : 0;
      });
      timeline.roots.push({ root: root.name, ...extent, failed: result !== 0 });
      return result;
    });
    // A component that one root lacks may be in another.
    const namesNothing = timeline.entries.length === 0 && unknown.every(({ length }) => length > 0);
    if (namesNothing && report(job.context, unknown[0] ?? [])) return 1;
    timeline.entries.sort((a, b) => b.timeMs - a.timeMs || compareStrings(a.root, b.root));
    timeline.roots.sort((a, b) => compareStrings(a.root, b.root));
    if (job.flags.json) showDocument(job.context, timeline, limit);
    else showText(job.context, timeline, limit, wanted !== undefined);
    return code;
  },
});

/** Open a root, with or without `init`, and call `use`. Returns the exit code. */
async function withHistoryOfRoot(
  context: CommandContext,
  root: Root,
  showsValues: boolean,
  use: (reader: VersionReader) => Promise<number>,
): Promise<number> {
  const options = { ...root.options, ...context.forProjects, showSensitive: context.showSensitive };
  const { value: opened, diagnostics, sources } = await openForReading({ ...root, options });
  if (report(context, diagnostics, { sources }) || opened === undefined) return 1;
  const { project, isInitialized, lacksModules } = opened;
  const detail = `This root is not initialized, and only its providers and modules can tell which values are secret. To see the others, run "${commandOf(project.dialect)} init".`;
  const warn = once(async () => report(context, [{ severity: "warning", summary: "Values are hidden", detail }]));
  // A root without a backend block counts as initialized, whatever else it lacks.
  const isInstalled = isInitialized && !lacksModules && existsSync(project.dataDirectory.path);
  const how = isInstalled || !showsValues ? {} : { uninitialized: { lacksModules, onHidden: () => void warn() } };
  return withHistoryOf(context, project, how, async (reader) => {
    const isMissing = !isInitialized && reader.session.latest === undefined && !reader.session.manager.damage;
    return isMissing && report(context, [missingStateError(project)]) ? 1 : use(reader);
  });
}

function showDocument({ terminal }: CommandContext, timeline: Timeline, { since }: Limit): void {
  const entries = timeline.entries.map(({ root, entry }) => ({ root, ...entry }));
  const document = { format_version: "1.0", since: since?.toISOString() ?? null, entries, roots: timeline.roots };
  terminal.out(`${formatPlainJson(document, "indented")}\n`);
}

function showText(
  { terminal, dialect }: CommandContext,
  { entries, roots }: Timeline,
  limit: Limit,
  showsValues: boolean,
): void {
  for (const { root, entry } of entries) terminal.out(entryText(entry, showsValues, terminal.style, root));
  terminal.out(notesText(entries.flatMap(({ entry }) => entry.changes ?? [])));
  const failed = roots.filter((each) => each.failed).map(({ root }) => root);
  const isCut = ({ searched, complete }: Extent): boolean =>
    !complete && searched > 0 && (limit.since === undefined || searched >= limit.entries);
  const cut = roots.filter((each) => !each.failed && isCut(each)).map(({ root }) => root);
  const count = `${entries.length} ${entries.length === 1 ? "entry" : "entries"}`;
  const since = limit.since === undefined ? "" : ` since ${timeText(limit.since.toISOString())}`;
  const lines = [
    ...(!showsValues && entries.some(({ entry }) => mayCountRefreshes(entry)) ? [refreshNote] : []),
    `${count} in ${roots.length} ${roots.length === 1 ? "root" : "roots"}${since}.`,
    ...(failed.length === 0 ? [] : [`The history could not be read in ${rootList(failed)}.`]),
    ...(cut.length === 0 ? [] : [`The limit may have left out earlier entries of ${rootList(cut)}. Add -limit=all.`]),
    restoreText(dialect, "-root=ROOT "),
  ];
  terminal.out(`${lines.join("\n")}\n`);
}
