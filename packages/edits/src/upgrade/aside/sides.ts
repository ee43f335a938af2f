import path from "node:path";
import { type Diagnostic, DiagnosticList, type SourceLookup, type SourceRange } from "@landform/diagnostics";
import type { UnsavedFiles } from "@landform/project/watch";
import { withSlashes } from "@landform/system";
import { Side, type SideOptions } from "./side.js";

/** The sides of one upgrade, and its diagnostics. Those name files as the user knows them, and not as the aside has them. */
export class Sides {
  readonly diags = new DiagnosticList();
  readonly options: SideOptions;
  readonly #opened: Side[] = [];
  readonly #files = new Map<string, { readonly file: string; readonly sources: SourceLookup | undefined }>();

  constructor(options: SideOptions) {
    this.options = options;
  }

  readonly sources: SourceLookup = {
    source: (name) => this.#ask(name, (sources, file) => sources.source(file)),
    blockContext: (name, byte) => this.#ask(name, (sources, file) => sources.blockContext?.(file, byte)),
    hasSecret: (name, ...lines) => this.#ask(name, (sources, file) => sources.hasSecret?.(file, ...lines)) === true,
  };

  /** Undefined after errors, which are dropped if the upgrade can do without this side. */
  async open(files: UnsavedFiles, { isOptional = false } = {}): Promise<Side | undefined> {
    const side = await Side.open(files, this.options);
    if (side instanceof Side) {
      this.#opened.push(side);
      return side;
    }
    const shownName = (file: string): string => withSlashes(path.relative(this.options.root.directory, file));
    if (!isOptional) this.report(side.diagnostics, { sources: side.sources, shownName });
    return undefined;
  }

  report(
    diagnostics: readonly Diagnostic[],
    side: Pick<Side, "shownName"> & { readonly sources: SourceLookup | undefined },
  ): void {
    const shown = ({ filename: file, start, end }: SourceRange): SourceRange => {
      const filename = side.shownName(file);
      this.#files.set(filename, { file, sources: side.sources });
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
    for (const side of this.#opened) this.report(await side.close(), side);
  }

  #ask<Answer>(name: string, ask: (sources: SourceLookup, file: string) => Answer): Answer | undefined {
    const { file, sources } = this.#files.get(name) ?? {};
    return file === undefined || sources === undefined ? undefined : ask(sources, file);
  }
}
