import type { ConfigFiles } from "@landform/config";
import type { WithDiagnostics } from "@landform/diagnostics";
import { defaultSettings, type LintSettings } from "./lint-settings.js";

/** The settings for the module in `directory`. */
export async function readLintSettings(
  _directory: string,
  _files: ConfigFiles,
): Promise<WithDiagnostics<LintSettings>> {
  return { value: defaultSettings, diagnostics: [] };
}
