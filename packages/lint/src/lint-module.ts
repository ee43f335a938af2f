import type { AnalyzedModule } from "@landform/analysis";
import type { Diagnostic } from "@landform/diagnostics";
import { rules } from "./rules/index.js";
import type { LintSettings } from "./settings/lint-settings.js";

/** The findings of the enabled rules, as warnings with a `code`. The problems of loading are not among them. */
export function lintModule(module: AnalyzedModule, settings: LintSettings): readonly Diagnostic[] {
  return rules
    .filter(({ id, isDefault }) => settings.enabled.get(id) ?? isDefault)
    .flatMap(({ id, summary, check }) =>
      [...check(module)].map(
        ({ range, detail, fix }): Diagnostic => ({
          severity: "warning",
          code: id,
          summary,
          detail,
          subject: range,
          ...(fix && { fix }),
        }),
      ),
    );
}
