import { type Diagnostic, DiagnosticList, hasErrors, withoutRepeats } from "@landform/diagnostics";
import type { StateEntry } from "@landform/plan/state-view";
import { filterIn } from "@landform/project";
import {
  type Limit,
  SelectedSteps,
  type Step,
  type VersionReader,
  viewerFor,
  walkHistory,
} from "@landform/project/history";
import type { CommandContext } from "../command.js";
import {
  changeDocument,
  type EntryDocument,
  entryDocument,
  type VersionDocument,
  versionDocument,
} from "../views/history-document.js";
import { reportError } from "../views/report.js";
import { parseFilters } from "./select-instances.js";

export interface Selection {
  readonly has: (entry: StateEntry) => boolean;
  /** Why the address names nothing today. It may still be that of an object in an earlier version. */
  readonly problems: readonly Diagnostic[];
}

const outputAddress = /^output\.[^.[*]+$/;

/** False after errors, which were shown. */
export function checkAddress(context: CommandContext, address: string): boolean {
  if (!/^(?:module\.[^.[]+(?:\[.*?\])?\.)*data\./.test(address))
    return outputAddress.test(address) || parseFilters(context, [address]) !== undefined;
  const advice =
    "Each run reads data sources again, so the history leaves them out. Give the address of a resource that uses this one.";
  reportError(context, "Data sources have no history", advice);
  return false;
}

/** What `state list` selects by this address, or an output. Call `checkAddress` first. */
export function selectionIn(context: CommandContext, { project, session }: VersionReader, address: string): Selection {
  if (outputAddress.test(address)) return { has: (entry) => entry.address === address, problems: [] };
  const diags = new DiagnosticList();
  const today = filterIn({ project, state: session.latestState }, address, diags);
  const [filter] = (hasErrors(diags.items) ? parseFilters(context, [address]) : [today]) ?? [];
  return {
    has: (entry) => entry.kind === "managed" && filter?.matches(entry.instance) === true,
    problems: diags.items,
  };
}

/** How far a history was read. */
export interface Extent {
  readonly searched: number;
  /** It reaches back to the oldest version that is kept. */
  readonly complete: boolean;
  readonly reached: VersionDocument | null;
}

export interface HistoryRequest {
  readonly limit: Limit;
  /** With it, the entries have values. */
  readonly selection: Selection | undefined;
  /** Gets each entry, newest first, and its time or else the earliest that it can have. */
  readonly onEntry: (entry: EntryDocument, time: Date | undefined) => void;
}

/** After an error, the entries up to it have been passed on. */
export async function readHistory(
  reader: VersionReader,
  { limit, selection, onEntry }: HistoryRequest,
): Promise<{ readonly extent: Extent; readonly diagnostics: readonly Diagnostic[] }> {
  const showsValues = selection !== undefined;
  const show = async (steps: readonly Step[]): Promise<void> => {
    const differences = steps.flatMap((step) => step.differences ?? []);
    const viewer = await viewerFor(reader, differences, { showsValues });
    for (const step of steps) {
      const changes = step.differences?.map((each) => changeDocument(viewer.change(each), showsValues));
      const { time, notBefore, isDeletion } = step.version;
      // An address is a slice of its version's text, and would keep all of that in memory.
      onEntry(structuredClone(entryDocument(step, changes)), time ?? (isDeletion ? undefined : notBefore));
    }
  };
  const selected = selection && new SelectedSteps(reader, selection.has);
  const problems: Diagnostic[] = [];
  let extent: Extent = { searched: 0, complete: false, reached: null };
  for await (const result of walkHistory(reader, limit)) {
    if (result.kind !== "done") {
      problems.push(result.problem);
      break;
    }
    const { write, version, previous } = result.value;
    extent = { searched: extent.searched + 1, complete: previous === undefined, reached: versionDocument(version) };
    if (write.warning !== undefined) problems.push(write.warning);
    await (selected === undefined ? show([result.value]) : selected.add(result.value));
  }
  const steps = await selected?.finish();
  if (steps !== undefined && steps.kind !== "done") problems.push(steps.problem);
  else if (steps?.value.length) await show(steps.value);
  return { extent, diagnostics: withoutRepeats(problems) };
}
