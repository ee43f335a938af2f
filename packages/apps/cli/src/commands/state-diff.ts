import { escapeLine, type WithDiagnostics } from "@landform/diagnostics";
import { formatPlainJson } from "@landform/json-output";
import type { Difference } from "@landform/plan/state-view";
import {
  compareVersions,
  findVersion,
  type ReadVersion,
  usualLimit,
  type VersionReader,
  viewerFor,
  walkHistory,
} from "@landform/project/history";
import { flag, parseFlags } from "@landform/system";
import type { Command, CommandContext } from "../command.js";
import { withHistory } from "../operations/open-history.js";
import { reportNoState } from "../read-state.js";
import { changeDocument, versionDocument } from "../views/history-document.js";
import { diffText, versionText } from "../views/history-text.js";
import { report, reportError } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";

const flags = { json: flag.bool(), state: flag.optionalString() };

export const stateDiff: Command = {
  usage: {
    synopsis: "state diff [options] [FROM [TO]]",
    summary: "Compare two versions of the state",
    description: [
      "Shows the objects and outputs that differ between two versions of the state. It takes no lock.",
      'Name a version by its serial, by its ID in "state history", or by a file. TO defaults to the current state. Without arguments, it shows the last change.',
    ],
    options: [
      { flag: "-json", text: "Print one JSON document." },
      { flag: "-state=path", text: "Read this state file instead of the configured one." },
    ],
  },
  async run(given, argv) {
    const context = { ...given, printsDocument: true };
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, stateDiff.usage, parsed.error);
    const [from, to, ...extra] = parsed.args;
    if (extra.length > 0) return wrongArguments(context, stateDiff.usage, "Give at most two versions.");
    return withHistory(context, parsed.flags.state, async (reader) => {
      const { value, diagnostics } = await (from === undefined ? lastChange(reader) : namedPair(reader, from, to));
      if (report(context, diagnostics)) return 1;
      return value === undefined ? reportNoState(context) : showDiff(context, reader, value, parsed.flags.json);
    });
  },
};

interface Pair {
  /** Undefined for an empty state. */
  readonly previous: ReadVersion | undefined;
  readonly version: ReadVersion;
  /** Set if they are known already. */
  readonly differences?: readonly Difference[] | undefined;
}

/** Some writes change nothing. If all the latest do so, this spans them. */
async function lastChange(reader: VersionReader): Promise<WithDiagnostics<Pair | undefined>> {
  let unchanged: Pair | undefined;
  for await (const step of walkHistory(reader, usualLimit)) {
    if (step.kind !== "done") return { value: undefined, diagnostics: [step.problem] };
    const { version, previous, differences } = step.value;
    // The warning about a damaged state has named the version that stands in for it.
    if (version.unreadable !== undefined && unchanged === undefined && reader.session.lastReadable) continue;
    if (differences?.length !== 0) return { value: { version, previous, differences }, diagnostics: [] };
    unchanged = { version: unchanged?.version ?? version, previous };
  }
  return { value: unchanged, diagnostics: [] };
}

async function namedPair(
  reader: VersionReader,
  from: string,
  to: string | undefined,
): Promise<WithDiagnostics<Pair | undefined>> {
  const previous = await findVersion(reader, from);
  if (previous.kind !== "done") return { value: undefined, diagnostics: [previous.problem] };
  if (to === undefined) {
    const value = reader.session.latest ? { previous: previous.value, version: reader.current } : undefined;
    return { value, diagnostics: [] };
  }
  const version = await findVersion(reader, to);
  if (version.kind !== "done") return { value: undefined, diagnostics: [version.problem] };
  return { value: { previous: previous.value, version: version.value }, diagnostics: [] };
}

async function showDiff(context: CommandContext, reader: VersionReader, pair: Pair, isJson: boolean): Promise<number> {
  const { previous, version } = pair;
  const unreadable = [previous, version].find((each) => each?.unreadable !== undefined);
  if (unreadable !== undefined) {
    const detail = `The ${versionText(versionDocument(unreadable))} cannot be compared. ${escapeLine(unreadable.unreadable ?? "")}`;
    return reportError(context, "Unreadable version of the state", detail);
  }
  const differences = pair.differences ?? (await compareVersions(reader, previous, version));
  const viewer = await viewerFor(reader, differences, { showsValues: true });
  const changes = differences.map((each) => changeDocument(viewer.change(each), true));
  const [from, to] = [previous === undefined ? null : versionDocument(previous), versionDocument(version)];
  const { terminal } = context;
  terminal.out(
    isJson
      ? `${formatPlainJson({ format_version: "1.0", from, to, changes }, "indented")}\n`
      : diffText(from, to, changes, terminal.style),
  );
  return 0;
}
