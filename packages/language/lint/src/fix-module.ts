import { type AnalyzedModule, sourceFile } from "@landform/analysis";
import type { ConfigFiles } from "@landform/config";
import { type Diagnostic, hasErrors, type TextEdit } from "@landform/diagnostics";
import { applyEdits, formatSource } from "@landform/hcl";
import type { LintContext } from "./context/lint-context.js";
import { lintModule } from "./lint-module.js";
import type { LintSettings } from "./settings/lint-settings.js";

export interface FixOptions extends LintContext {
  readonly files: ConfigFiles;
  readonly settings: LintSettings;
  readonly analyze: (files: ConfigFiles) => Promise<AnalyzedModule>;
}

/**
 * Make the safe fixes in memory, again and again, since one can reveal the next. Returns the UTF-8 text of each changed
 * file. A file that was aligned as `fmt` does it stays so.
 */
export async function fixModule(options: FixOptions): Promise<ReadonlyMap<string, Uint8Array>> {
  const { files, settings, analyze } = options;
  const fixed = new Map<string, Uint8Array>();
  const overlay = { ...files, read: async (path: string) => fixed.get(path) ?? files.read(path) };
  const original = await analyze(files);
  for (let module = original, pass = 0; pass < mostPasses; module = await analyze(overlay), pass++) {
    const changed = fixOnce(module, lintModule(module, settings, options));
    if (changed.size === 0) break;
    for (const [path, source] of changed) fixed.set(path, source);
  }
  for (const { path, source } of original.files) {
    const result = fixed.get(path);
    if (result !== undefined && aligned(source) === source) fixed.set(path, aligned(result));
  }
  return fixed;
}

const mostPasses = 100;

function fixOnce(module: AnalyzedModule, findings: readonly Diagnostic[]): ReadonlyMap<string, Uint8Array> {
  const chosen: TextEdit[] = [];
  for (const { fix } of findings) {
    if (!fix?.isSafe) continue;
    if (!fix.edits.some((edit) => chosen.some((other) => meet(edit, other)))) chosen.push(...fix.edits);
  }
  const edits = Map.groupBy(chosen, ({ filename }) => filename);
  const changed = new Map<string, Uint8Array>();
  for (const { path, source } of module.files) {
    const own = edits.get(path);
    const result = own && applyEdits(source, own);
    if (result !== undefined && !hasErrors(sourceFile(path, result).syntaxProblems)) changed.set(path, result);
  }
  return changed;
}

/** Edits that only touch count too, since each was chosen for the text beside it. */
function meet(a: TextEdit, b: TextEdit): boolean {
  return a.start <= b.end && b.start <= a.end && a.filename === b.filename;
}

/** Aligns the arguments as `fmt` does. Returns `source` unchanged if they are already aligned. */
function aligned(source: Uint8Array): Uint8Array {
  const result = new TextEncoder().encode(
    formatSource(new TextDecoder("utf-8", { ignoreBOM: true }).decode(source), { onlySpacing: true }),
  );
  return result.length === source.length && result.every((byte, index) => byte === source[index]) ? source : result;
}
