import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import type { UserFiles } from "../user-files.js";
import { heldUpImports, type SourceModule } from "./held-up-imports.js";
import { packageDirectory } from "./packages.js";

/** A place where code gets another result than it would in Node. */
export interface ImportDoubt {
  readonly file: string;
  readonly line: number;
  readonly detail: string;
}

export class ImportDoubts {
  readonly #graph: ReadonlyMap<string, SourceModule>;
  readonly #found = new Map<string, ImportDoubt>();
  #taken = 0;

  constructor(graph: ReadonlyMap<string, SourceModule>) {
    this.#graph = graph;
  }

  add(doubt: ImportDoubt): void {
    this.#found.set(doubt.file + doubt.detail, doubt);
  }

  /** Those of the code that has run so far. Each is returned once. */
  async take(): Promise<readonly ImportDoubt[]> {
    const nameOf = (file: string): string => path.basename(packageDirectory(file) ?? file);
    for (const doubt of await heldUpImports(this.#graph, nameOf)) this.add(doubt);
    const fresh = [...this.#found.values()].slice(this.#taken);
    this.#taken = this.#found.size;
    return fresh;
  }
}

export function asWarning({ file, line, detail }: ImportDoubt, files: UserFiles): Diagnostic {
  const subject = files.add(file).rangeOfLine(line);
  return { severity: "warning", summary: "Import differs from Node", detail, subject };
}
