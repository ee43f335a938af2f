import path from "node:path";
import { type Diagnostic, DiagnosticList, type SourceLookup, type SourceRange } from "@landform/diagnostics";
import type { UnsavedFiles } from "@landform/project/watch";
import { withSlashes } from "@landform/system";
import { type SnapshotOptions, UpgradeSnapshot } from "./snapshot.js";

/** The snapshots of one upgrade, and its diagnostics. Those name files as the user knows them, and not as the scratch directory has them. */
export class Snapshots {
  readonly diags = new DiagnosticList();
  readonly options: SnapshotOptions;
  readonly #opened: UpgradeSnapshot[] = [];
  readonly #files = new Map<string, { readonly file: string; readonly sources: SourceLookup | undefined }>();

  constructor(options: SnapshotOptions) {
    this.options = options;
  }

  readonly sources: SourceLookup = {
    source: (name) => this.#ask(name, (sources, file) => sources.source(file)),
    blockContext: (name, byte) => this.#ask(name, (sources, file) => sources.blockContext?.(file, byte)),
    hasSecret: (name, ...lines) => this.#ask(name, (sources, file) => sources.hasSecret?.(file, ...lines)) === true,
  };

  /** Undefined after errors, which are dropped if the upgrade can do without this snapshot. */
  async open(files: UnsavedFiles, { isOptional = false } = {}): Promise<UpgradeSnapshot | undefined> {
    const snapshot = await UpgradeSnapshot.open(files, this.options);
    if (snapshot instanceof UpgradeSnapshot) {
      this.#opened.push(snapshot);
      return snapshot;
    }
    const shownName = (file: string): string => withSlashes(path.relative(this.options.root.directory, file));
    if (!isOptional) this.report(snapshot.diagnostics, { sources: snapshot.sources, shownName });
    return undefined;
  }

  report(
    diagnostics: readonly Diagnostic[],
    snapshot: Pick<UpgradeSnapshot, "shownName"> & { readonly sources: SourceLookup | undefined },
  ): void {
    const shown = ({ filename: file, start, end }: SourceRange): SourceRange => {
      const filename = snapshot.shownName(file);
      this.#files.set(filename, { file, sources: snapshot.sources });
      return { filename, start, end };
    };
    for (const { subject, context, related, ...rest } of diagnostics)
      this.diags.add({
        ...rest,
        ...(subject && { subject: shown(subject) }),
        ...(context && { context: shown(context) }),
        ...(related && { related: related.map(shown) }),
      });
  }

  async close(): Promise<void> {
    for (const snapshot of this.#opened) this.report(await snapshot.close(), snapshot);
  }

  #ask<Answer>(name: string, ask: (sources: SourceLookup, file: string) => Answer): Answer | undefined {
    const { file, sources } = this.#files.get(name) ?? {};
    return file === undefined || sources === undefined ? undefined : ask(sources, file);
  }
}
