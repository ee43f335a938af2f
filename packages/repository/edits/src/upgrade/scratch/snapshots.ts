import path from "node:path";
import {
  type Diagnostic,
  DiagnosticList,
  renameInputFiles,
  type SourceLookup,
  type SourceRange,
} from "@landform/diagnostics";
import type { UnsavedFiles } from "@landform/project/watch";
import { withSlashes } from "@landform/system";
import { type OpenFailure, type SnapshotOptions, UpgradeSnapshot } from "./snapshot.js";
import type { UpgradeRoot } from "./upgrade-root.js";

/**
 * Owns the snapshots of one upgrade, and collects their diagnostics, without duplicates and with the user's file names.
 */
export class Snapshots {
  readonly diags = new DiagnosticList();
  readonly options: Omit<SnapshotOptions, "root">;
  readonly #reported = new Set<string>();
  readonly #opened: UpgradeSnapshot[] = [];
  readonly #files = new Map<string, { readonly file: string; readonly sources: SourceLookup | undefined }>();

  constructor(options: Snapshots["options"]) {
    this.options = options;
  }

  readonly sources: SourceLookup = {
    source: (name) => this.#lookUpSource(name, (sources, file) => sources.source(file)),
    blockContext: (name, byte) => this.#lookUpSource(name, (sources, file) => sources.blockContext?.(file, byte)),
    hasSecret: (name, ...lines) =>
      this.#lookUpSource(name, (sources, file) => sources.hasSecret?.(file, ...lines)) === true,
  };

  async open(root: UpgradeRoot, files: UnsavedFiles): Promise<UpgradeSnapshot | OpenFailure> {
    const snapshot = await UpgradeSnapshot.open(files, { ...this.options, root });
    if (snapshot instanceof UpgradeSnapshot) this.#opened.push(snapshot);
    return snapshot;
  }

  /** Report diagnostics whose ranges are already in the user's own files. */
  reportInUserFiles({ diagnostics, sources }: OpenFailure): void {
    this.report(diagnostics, {
      sources,
      shownName: (file) => withSlashes(path.relative(this.options.directory, file)),
    });
  }

  report(
    diagnostics: readonly Diagnostic[],
    snapshot: Pick<UpgradeSnapshot, "shownName"> &
      Partial<Pick<UpgradeSnapshot, "withShownPaths">> & { readonly sources: SourceLookup | undefined },
  ): void {
    const shown = ({ filename: file, start, end }: SourceRange): SourceRange => {
      const filename = snapshot.shownName(file);
      this.#files.set(filename, { file, sources: snapshot.sources });
      return { filename, start, end };
    };
    for (const { subject, context, related, ...rest } of diagnostics) {
      const detail = snapshot.withShownPaths?.(rest.detail) ?? rest.detail;
      const key = JSON.stringify([rest.summary, detail, subject && shown(subject)]);
      if (this.#reported.has(key)) continue;
      this.#reported.add(key);
      this.diags.add({
        ...renameInputFiles(rest, (file) => snapshot.shownName(file)),
        detail,
        ...(subject && { subject: shown(subject) }),
        ...(context && { context: shown(context) }),
        ...(related && { related: related.map(shown) }),
      });
    }
  }

  async close(): Promise<void> {
    for (const snapshot of this.#opened) this.report(await snapshot.close(), snapshot);
  }

  #lookUpSource<Answer>(name: string, ask: (sources: SourceLookup, file: string) => Answer): Answer | undefined {
    const { file, sources } = this.#files.get(name) ?? {};
    return file === undefined || sources === undefined ? undefined : ask(sources, file);
  }
}
