import type { AnalyzedModule, SourceFile } from "@landform/analysis";
import type { Diagnostic, Fix, TextEdit } from "@landform/diagnostics";
import type { Accepted } from "./baseline/baseline-file.js";
import { placeOf } from "./baseline/place-of.js";
import { commentsWithin, ignoredAt } from "./comments.js";
import type { LintContext } from "./context/lint-context.js";
import { valueFiles } from "./context/runs.js";
import type { Finding, Rule } from "./rule.js";
import { rules } from "./rules/index.js";
import { isEnabled, type LintSettings } from "./settings/lint-settings.js";
import { compareRanges } from "./syntax.js";

/**
 * The findings of the enabled rules that the baseline does not accept, as warnings with a `code`, by file and position.
 * The problems of loading are not among them.
 */
export function lintModule(
  module: AnalyzedModule,
  settings: LintSettings,
  context: LintContext = {},
): readonly Diagnostic[] {
  const files = filesOf(module, context);
  const seen = new Map<string, number>();
  const isAccepted = ({ rule, finding }: Found): boolean => {
    const places = settings.accepted?.get(rule.id);
    if (places === undefined) return false;
    const place = placeOf(finding, files.get(finding.range.filename), module);
    const key = `${rule.id} ${place}`;
    const earlier = seen.get(key) ?? 0;
    seen.set(key, earlier + 1);
    return earlier < (places.get(place) ?? 0);
  };
  return runRules(module, settings, context)
    .filter((found) => !isAccepted(found))
    .map(({ rule: { id, summary }, finding: { range, detail, fix } }) => ({
      severity: "warning",
      code: id,
      summary,
      detail,
      subject: range,
      ...(fix && { fix: fitted(fix, files) }),
    }));
}

/** What a baseline must have for this module in order to accept all of its present findings. */
export function acceptFindings(module: AnalyzedModule, settings: LintSettings, context: LintContext = {}): Accepted {
  const files = filesOf(module, context);
  const countByPlace = (found: readonly Found[]): ReadonlyMap<string, number> => {
    const byPlace = Map.groupBy(found, ({ finding }) => placeOf(finding, files.get(finding.range.filename), module));
    return new Map([...byPlace].map(([place, { length }]) => [place, length]));
  };
  const byRule = Map.groupBy(runRules(module, settings, context), ({ rule }) => rule.id);
  return new Map([...byRule].map(([id, found]) => [id, countByPlace(found)]));
}

interface Found {
  readonly rule: Rule;
  readonly finding: Finding;
}

function runRules(module: AnalyzedModule, settings: LintSettings, context: LintContext): readonly Found[] {
  const files = filesOf(module, context);
  const enabled = rules.filter((rule) => isEnabled(rule, settings));
  const isReported = (rule: Rule, { range, ids = [rule.id] }: Finding): boolean => {
    const file = files.get(range.filename);
    const isIgnored = file && ignoredAt(file, range).some((name) => name === "all" || ids.includes(name));
    // A module that was analyzed with extra files has declarations that are not in its directory.
    if (module.extraFiles.some(({ path }) => path === range.filename)) return false;
    const isFirstToReport = enabled.find(({ id }) => ids.includes(id)) === rule;
    return isFirstToReport && !isIgnored && !ids.some((id) => settings.silenced.has(id));
  };
  const found = enabled.flatMap((rule) => {
    const check = settings.checks.get(rule.id) ?? rule.check;
    return [...check(module, context)].flatMap((finding) => (isReported(rule, finding) ? [{ rule, finding }] : []));
  });
  return found.sort((a, b) => compareRanges(a.finding.range, b.finding.range));
}

function filesOf(module: AnalyzedModule, context: LintContext): ReadonlyMap<string, SourceFile> {
  return new Map([...valueFiles(module, context), ...module.files.map((file) => [file.path, file] as const)]);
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
