import type { AnalyzedModule, SourceFile } from "@landform/analysis";
import type { Diagnostic, Fix, TextEdit } from "@landform/diagnostics";
import { commentsWithin, ignoredAt } from "./comments.js";
import { rules } from "./rules/index.js";
import { isEnabled, type LintSettings } from "./settings/lint-settings.js";
import { compareRanges } from "./syntax.js";

/**
 * The findings of the enabled rules, as warnings with a `code`, by file and position. The problems of loading are not
 * among them.
 */
export function lintModule(module: AnalyzedModule, settings: LintSettings): readonly Diagnostic[] {
  const files = new Map([...module.files, ...module.variableFiles].map((file) => [file.path, file]));
  const enabled = rules.filter((rule) => isEnabled(rule, settings));
  const found = enabled.flatMap(({ id, summary, check }) =>
    [...(settings.checks.get(id) ?? check)(module)].flatMap(({ range, detail, fix, ids = [id] }) => {
      const file = files.get(range.filename);
      const isIgnored = file && ignoredAt(file, range).some((name) => name === "all" || ids.includes(name));
      const isReporter = enabled.find((rule) => ids.includes(rule.id))?.id === id;
      if (isIgnored || !isReporter || ids.some((each) => settings.silenced.has(each))) return [];
      const diagnostic = { severity: "warning", code: id, summary, detail, subject: range } as const;
      return [{ ...diagnostic, ...(fix && { fix: fitted(fix, files) }) }];
    }),
  );
  return found.sort((a, b) => compareRanges(a.subject, b.subject));
}

/** The fix with the line ends of its files. One that would remove a comment is not safe. */
function fitted(fix: Fix, files: ReadonlyMap<string, SourceFile>): Fix {
  const removesComment = (edit: TextEdit): boolean => {
    const file = files.get(edit.filename);
    return file !== undefined && commentsWithin(file, edit).length > 0;
  };
  const withLineEnds = (edit: TextEdit): TextEdit => {
    const source = files.get(edit.filename)?.source;
    const isCrLf = source?.[source.indexOf(0x0a) - 1] === 0x0d;
    return isCrLf ? { ...edit, text: edit.text.replace(/\r?\n/g, "\r\n") } : edit;
  };
  return { ...fix, edits: fix.edits.map(withLineEnds), isSafe: fix.isSafe && !fix.edits.some(removesComment) };
}
