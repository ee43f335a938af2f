import path from "node:path";
import { abridge } from "@landform/diagnostics";
import { withSlashes } from "@landform/system";
import { notChecked } from "../compare-planners.js";
import { type ComparedEnvironment, obstacle } from "../comparison.js";
import { isUnreadable } from "./file-contents.js";

/** Accounts for the backend and variable files that fit the selected roots. Each may stand for a state that was not read. */
export class UnusedFiles {
  readonly #byRoot = new Map<string, { readonly directory: string; readonly files: readonly string[] }>();
  readonly #used = new Set<string>();
  readonly #unread = new Map<string, readonly string[]>();

  expect(root: string, directory: string, files: readonly string[]): void {
    this.#byRoot.set(root, { directory, files });
  }

  use(files: readonly string[]): void {
    for (const file of files) this.#used.add(file);
  }

  /** Count these files as unused in `root`, whatever else has used them. */
  markUnread(root: string, files: readonly string[]): void {
    this.#unread.set(root, files);
  }

  /** One result for each root with unused files. A file that fits several roots is named once. */
  results(): readonly ComparedEnvironment[] {
    const settled = new Set(this.#used);
    return [...this.#byRoot].flatMap(([root, { directory, files }]) => {
      const unused = files.filter((file) => !settled.has(file) || this.#unread.get(root)?.includes(file));
      if (unused.length === 0) return [];
      for (const file of unused) settled.add(file);
      const unusedFiles = unused.map((file) => withSlashes(path.relative(directory, file)));
      const gap = obstacle(
        `No environment has used ${abridge(unusedFiles, 20).join(", ")}`,
        unused.some(isUnreadable)
          ? "Decrypt or correct each that cannot be read. Name any other under var_files or backend_files in landform.roots.hcl."
          : "Name each under var_files or backend_files in landform.roots.hcl, or pass a variable file with -var-file.",
      );
      return {
        name: `${root} (unused files)`,
        root,
        workspace: "",
        ...notChecked(gap),
        reason: gap.reason,
        unusedFiles,
      };
    });
  }
}
