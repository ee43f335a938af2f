import { readdir, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { isStackDirectory } from "@landform/config";
import { type Diagnostic, fileProblem } from "@landform/diagnostics";
import { replaceFile } from "@landform/system";
import { type Draft, isSameContent, readIfPresent } from "./draft.js";

declare const proved: unique symbol;

/** A draft whose edits have been checked against every environment that they reach. A further edit gives a plain `Draft`. */
export type ProvedDraft = Draft & { readonly [proved]: true };

/**
 * Write a draft's changed files, all or none, because the edits were verified together. Nothing is written if a file
 * has changed on disk since it was read, and a failed write restores the earlier files. Each file is replaced
 * atomically.
 */
export async function writeDraft(draft: ProvedDraft): Promise<readonly Diagnostic[]> {
  const files = draft.changes().map(({ path }) => path);
  for (const file of files.filter((each) => isConfigurationFile(each)))
    if (isStackDirectory(await readdir(dirname(file)).catch(() => []))) return [fileInStackError(file)];
  const written: string[] = [];
  let current = "";
  try {
    for (current of files)
      if (!isSameContent(readIfPresent(current), draft.original(current))) return [fileChangedError(current)];
    for (current of files) {
      await replaceFile(current, draft.files.get(current) ?? "");
      written.push(current);
    }
    return [];
  } catch (error) {
    const left = await restoreFiles(draft, written);
    const outcome = left.length === 0 ? "No file was changed." : `Only these files were changed: ${left.join(", ")}.`;
    const detail = `${current} cannot be written: ${fileProblem(error, current)}. ${outcome}`;
    return [{ severity: "error", summary: "Failed to write the edits", detail }];
  }
}

/** Restore the original content of `files`. Returns those that could not be restored. */
async function restoreFiles(draft: Draft, files: readonly string[]): Promise<readonly string[]> {
  const left: string[] = [];
  for (const file of files) {
    const original = draft.original(file);
    await (original === undefined ? rm(file) : replaceFile(file, original)).catch(() => left.push(file));
  }
  return left;
}

function fileInStackError(file: string): Diagnostic {
  const detail = `${file} would turn its directory into an ordinary root module, so no file was written. Make this edit in the module of the component.`;
  return { severity: "error", summary: "Not supported for a Terraform Stack", detail };
}

function fileChangedError(file: string): Diagnostic {
  const detail = `${file} was changed while the edits were being planned, so no file was written. Run the command again.`;
  return { severity: "error", summary: "File changed during the run", detail };
}
