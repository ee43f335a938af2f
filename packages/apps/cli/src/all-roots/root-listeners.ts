import path from "node:path";
import {
  addToGroup,
  type Diagnostic,
  escapeLine,
  type LostObject,
  lostObjectsOf,
  placesOf,
  renderLostObjects,
  shownDetail,
  withoutLostAdvice,
} from "@landform/diagnostics";
import type { RootsRun } from "@landform/multi-root";
import type { RootTimings } from "@landform/project/roots-timings-view";
import type { CommandContext } from "../command.js";
import { showLockHolder } from "../views/lock-wait.js";
import { showProgress } from "../views/progress.js";
import { afterSummary, report } from "../views/report.js";

/** A diagnostic that several roots may have, as it occurred first. */
interface Repeated {
  readonly diagnostic: Diagnostic;
  readonly root: string;
  /** The roots that show it in full, each with the lines that its value comes from. */
  readonly shownIn: Map<string, string>;
  readonly repeats: Set<string>;
}

/** One error in a shared module can have another cause in each root. */
const mostMistakesShown = 3;

export interface RootListeners
  extends Pick<RootsRun, "report" | "reportFindings" | "onEvent" | "onTimings" | "onUnsavedState" | "onWaitForLock"> {
  /** The errors that each root has reported. */
  readonly errors: ReadonlyMap<string, readonly Diagnostic[]>;
  /** Whether standard error has this error of `root`, in full or as a repeat of another root's. */
  readonly hasPrinted: (root: string, error: Diagnostic) => boolean;
  /**
   * Name the roots whose messages were left out since the last call, because another root had printed the same. Then
   * list the objects that failed creates may have left in any root.
   */
  readonly showRepeats: () => void;
  /** The reports of `-timings` since the last call. */
  readonly takeTimings: () => readonly RootTimings[];
}

const readEvents: ReadonlySet<string> = new Set(["refreshStart", "readStart", "readDone"]);

/** Shows what the roots of a run report. A summary takes the place of the lines about reads, and lists the findings. */
export function listeners(context: CommandContext, isSummary = false): RootListeners {
  const progress = new Map<string, ReturnType<typeof showProgress>>();
  const errors = new Map<string, Diagnostic[]>();
  const seen = new Map<string, Repeated>();
  const printed = new Set<string>();
  const lost: LostObject[] = [];
  const measured: RootTimings[] = [];
  const startedAt = performance.now();
  const isNew = (root: string, diagnostic: Diagnostic): boolean => {
    // Units have their own copies of a module, so the directory does not count. Nor does the root in a suggested command.
    const { severity, summary, detail, address, subject } = diagnostic;
    const key = JSON.stringify([
      severity,
      summary,
      detail.replaceAll(/ -root=\S+/g, ""),
      address,
      path.basename(subject?.filename ?? ""),
      subject?.start,
    ]);
    const first = seen.get(key) ?? { diagnostic, root, shownIn: new Map(), repeats: new Set() };
    seen.set(key, first);
    const { shownIn, repeats } = first;
    const lines = placesOf(diagnostic)
      .map(({ source, filename, line }) => source ?? `${filename}:${line}`)
      .join();
    const isOwnMistake = lines !== "" && ![...shownIn.values()].includes(lines) && shownIn.size < mostMistakesShown;
    if (!shownIn.has(root) && (first.root === root || isOwnMistake)) shownIn.set(root, lines);
    if (!shownIn.has(root)) repeats.add(root);
    return shownIn.has(root);
  };
  const recordErrors: NonNullable<RootsRun["reportFindings"]> = (root, diagnostics, sources) => {
    for (const each of diagnostics.filter(({ severity }) => severity === "error"))
      addToGroup(errors, root, sources ? { ...each, detail: shownDetail(each, sources) } : each);
  };
  const reportBriefly: typeof recordErrors = (root, findings, sources) => {
    recordErrors(root, findings, sources);
    report(inRoot(context, root), afterSummary(context, findings));
  };
  return {
    errors,
    hasPrinted: (root, error) => printed.has(errorKey(root, error)),
    ...(isSummary && { reportFindings: reportBriefly }),
    report(root, diagnostics, sources) {
      if (root === undefined) return void report(context, diagnostics, sources && { sources });
      recordErrors(root, diagnostics, sources);
      for (const each of diagnostics) if (each.severity === "error") printed.add(errorKey(root, each));
      for (const object of lostObjectsOf(diagnostics)) lost.push({ ...object, root });
      const fresh = diagnostics.filter((each) => isNew(root, each)).map(withoutLostAdvice);
      report(inRoot(context, root), fresh, sources && { sources });
    },
    showRepeats() {
      const lines = [...seen.values()].flatMap(({ diagnostic: { severity, summary }, root, repeats }) => {
        const text = `The ${severity} "${summary.split("\n")[0]}" of ${root} also occurs in ${rootList([...repeats].sort())}`;
        return repeats.size === 0 ? [] : `${escapeLine(text)}\n`;
      });
      for (const { repeats } of seen.values()) repeats.clear();
      context.terminal.err([...new Set(lines)].join("") + renderLostObjects(lost.splice(0), context.terminal.width));
    },
    onTimings: (root, timings) => measured.push({ root, timings, endedMs: performance.now() - startedAt }),
    takeTimings: () => measured.splice(0),
    onWaitForLock: (root, holder) => showLockHolder(inRoot(context, root), holder),
    onEvent(root, event) {
      if (context.printsDocument === true || (isSummary && readEvents.has(event.kind))) return;
      const show = progress.get(root) ?? showProgress(inRoot(context, root));
      progress.set(root, show);
      show(event);
    },
    onUnsavedState: (root, stateJson) =>
      context.terminal.err(
        `The state of ${escapeLine(root)} could not be saved. This is its only copy:\n${stateJson}\n`,
      ),
  };
}

function errorKey(root: string, { severity, summary, address }: Diagnostic): string {
  return JSON.stringify([root, severity, summary, address]);
}

/** Print one report of `-timings` for the steps that no document has taken. Standard output stays free for a document. */
export async function showRootsTimings(context: CommandContext, { takeTimings }: RootListeners): Promise<void> {
  const steps = takeTimings();
  if (steps.length === 0) return;
  const { rootsTimingsText } = await import("@landform/project/roots-timings-view");
  const text = rootsTimingsText(steps);
  if (context.printsDocument === true) context.terminal.err(text);
  else context.terminal.out(text);
}

/** The reports of `-timings`, for a JSON document. */
export async function takeTimingsAsJson({ takeTimings }: RootListeners): Promise<readonly object[]> {
  const reports = takeTimings();
  if (reports.length === 0) return [];
  const { timingsJson } = await import("@landform/project/timings-view");
  return reports.map(({ root, timings }) => ({ root, ...timingsJson(timings) }));
}

/** `2 roots: a, b` */
export function rootList(names: readonly string[]): string {
  const count = `${names.length} ${names.length === 1 ? "root" : "roots"}`;
  return names.length === 0 ? count : `${count}: ${escapeLine(names.join(", "))}`;
}

/** Roots run at the same time, so each line starts with the name of its root. */
export function inRoot(context: CommandContext, root: string): CommandContext {
  const { terminal } = context;
  const prefix = `[${escapeLine(root)}] `;
  const prefixed = (text: string): string => text.replace(/[^\n]*\n|[^\n]+$/g, (line) => `${prefix}${line}`);
  return {
    ...context,
    terminal: {
      ...terminal,
      width: Math.max(terminal.width - prefix.length, 40),
      out: (text) => terminal.out(prefixed(text)),
      err: (text) => terminal.err(prefixed(text)),
    },
  };
}
