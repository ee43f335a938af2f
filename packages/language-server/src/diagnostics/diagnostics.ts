import { groupBy } from "@landform/diagnostics";
import {
  CodeActionKind,
  type Connection,
  DiagnosticSeverity,
  DiagnosticTag,
  type Diagnostic as Marker,
} from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { logBug } from "../log-bug.js";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import { workspaceEdit } from "../workspace/workspace-edit.js";
import { checkDocument, type Problem } from "./check-document.js";
import { fixesFor } from "./quick-fixes.js";

/** Changes that arrive together are checked once. */
const delayMs = 20;

/** The diagnostics of the open files, and of the other files of their modules. */
export const diagnostics: Feature = {
  register(connection, workspace) {
    const published = new Map<string, { readonly uri: string; readonly text: string }>();
    let timer: NodeJS.Timeout | undefined;
    workspace.onChange(() => {
      clearTimeout(timer);
      const own = setTimeout(() => {
        const isOutdated = (): boolean => timer !== own || workspace.signal.aborted;
        publishAll({ connection, workspace, published, isOutdated }).catch((bug) => logBug(connection, bug));
      }, delayMs);
      timer = own;
    });
  },

  async codeActions(document, { range }, workspace) {
    const [start, end] = [document.byteAt({ ...range.start, character: 0 }), document.byteAt(range.end)];
    const here = (await checkDocument(document, workspace)).filter(
      ({ subject }) =>
        subject.filename === document.file.path &&
        subject.end.byte >= start &&
        (subject.start.byte <= end || document.positionAt(subject.start.byte).line === range.end.line),
    );
    const actions = here.flatMap((problem) =>
      fixesFor(problem, document).map(async ({ title, edits }, index, all) => ({
        title,
        kind: CodeActionKind.QuickFix,
        diagnostics: [markerOf(problem, document)],
        isPreferred: index === 0 && (problem.code === undefined || all.length > 1),
        edit: await workspaceEdit(edits, workspace),
      })),
    );
    return Promise.all(actions);
  },
};

interface Round {
  readonly connection: Connection;
  readonly workspace: Workspace;
  /** What the editor shows, by path. */
  readonly published: Map<string, { readonly uri: string; readonly text: string }>;
  /** A later change has started another round. */
  readonly isOutdated: () => boolean;
}

async function publishAll({ connection, workspace, published, isOutdated }: Round): Promise<void> {
  const shown = new Set<string>();
  const publish = async (path: string, problems: readonly Problem[]): Promise<void> => {
    const document = await workspace.document(path);
    if (document === undefined || isOutdated()) return;
    const { uri = document.uri, version } = workspace.open.get(path) ?? {};
    const markers = problems.map((problem) => markerOf(problem, document));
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
    const byFile = groupBy(problems ?? [], ({ subject }) => subject.filename);
    await publish(path, byFile.get(path) ?? []);
    for (const [other, own] of byFile) if (!workspace.open.has(other) && !shown.has(other)) await publish(other, own);
  }
  for (const [path, { uri }] of published) {
    if (shown.has(path) || isOutdated()) continue;
    published.delete(path);
    await connection.sendDiagnostics({ uri, diagnostics: [] });
  }
}

/** The values that a diagnostic lists are left out, so a marker has no more than its text says. */
function markerOf(problem: Problem, document: Document): Marker {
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
