import { type Connection, DiagnosticSeverity, DiagnosticTag, type Diagnostic as Marker } from "vscode-languageserver";
import { logBug } from "../log-bug.js";
import type { Document } from "../workspace/document.js";
import type { PlanMarkers } from "../workspace/plan-markers.js";
import type { Workspace } from "../workspace/workspace.js";
import { checkDocument, type Problem } from "./check-document.js";
import { askProvidersOnSave } from "./provider-checks.js";

/** Changes that arrive together are checked once. */
const delayMs = 20;

/**
 * Publish the diagnostics of the open files, and of the other files of their modules, after each change. The result
 * replaces the markers of the plan.
 */
export function publishDiagnostics(connection: Connection, workspace: Workspace): (markers: PlanMarkers) => void {
  let planned: PlanMarkers = { files: [], of: () => [] };
  const published: Published = new Map();
  let timer: NodeJS.Timeout | undefined;
  askProvidersOnSave(workspace, (bug) => logBug(connection, bug));
  const schedule = (): void => {
    clearTimeout(timer);
    const isOutdated = (): boolean => timer !== own || workspace.signal.aborted;
    const round = () =>
      publishAll(connection, workspace, published, planned, isOutdated).catch((bug) => logBug(connection, bug));
    const own = setTimeout(round, delayMs);
    timer = own;
  };
  workspace.onChange(schedule);
  return (markers) => {
    const isIdle = planned.files.length === 0 && markers.files.length === 0;
    planned = markers;
    if (!isIdle) schedule();
  };
}

/** What the editor shows, by path. */
type Published = Map<string, { readonly uri: string; readonly text: string }>;

/** Stops when a later change has started another round. */
async function publishAll(
  connection: Connection,
  workspace: Workspace,
  published: Published,
  planned: PlanMarkers,
  isOutdated: () => boolean,
) {
  const shown = new Set<string>();
  const publish = async (path: string, problems: readonly Problem[]): Promise<void> => {
    const document = await workspace.document(path);
    if (document === undefined || isOutdated()) return;
    const { uri = document.uri, version } = workspace.open.get(path) ?? {};
    const markers = [...problems.map((problem) => markerOf(problem, document)), ...planned.of(document)];
    const message = { uri, diagnostics: markers, ...(version !== undefined && { version }) };
    const text = JSON.stringify(message);
    shown.add(path);
    if (published.get(path)?.text === text) return;
    published.set(path, { uri, text });
    await connection.sendDiagnostics(message);
  };
  for (const path of [...workspace.open.keys()].reverse()) {
    const document = await workspace.document(path);
    if (isOutdated()) return;
    const problems = document && (await checkDocument(document, workspace).catch((bug) => logBug(connection, bug)));
    const byFile = Map.groupBy(problems ?? [], ({ subject }) => subject.filename);
    await publish(path, byFile.get(path) ?? []);
    for (const [other, own] of byFile) if (!workspace.open.has(other) && !shown.has(other)) await publish(other, own);
  }
  for (const path of planned.files) if (!shown.has(path)) await publish(path, []);
  for (const [path, { uri }] of published) {
    if (shown.has(path) || isOutdated()) continue;
    published.delete(path);
    await connection.sendDiagnostics({ uri, diagnostics: [] });
  }
}

/** The values that a diagnostic lists are left out, so a marker has no more than its text says. */
export function markerOf(problem: Problem, document: Document): Marker {
  const { severity, summary, detail, note, subject, code, isInformation } = problem;
  const lesser = isInformation ? DiagnosticSeverity.Information : DiagnosticSeverity.Warning;
  return {
    range: document.rangeOf(subject),
    severity: severity === "error" ? DiagnosticSeverity.Error : lesser,
    source: "landform",
    message: [[summary, detail].filter(Boolean).join(": "), note].filter(Boolean).join("\n\n"),
    ...(code !== undefined && { code }),
    ...(code?.includes("unused") === true && { tags: [DiagnosticTag.Unnecessary] }),
  };
}
