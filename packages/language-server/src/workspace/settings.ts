import type { Settings } from "./workspace.js";

export const defaultSettings: Settings = { trusted: true, variableFiles: [], inlayHints: true };

/** What `given` does not set, or sets to a value of the wrong type, comes from `base`. */
export function readSettings(given: unknown, base = defaultSettings): Settings {
  const { trusted, variableFiles, inlayHints }: Record<string, unknown> = typeof given === "object" ? { ...given } : {};
  return {
    trusted: base.trusted && trusted !== false,
    variableFiles: Array.isArray(variableFiles)
      ? variableFiles.filter((file) => typeof file === "string")
      : base.variableFiles,
    inlayHints: typeof inlayHints === "boolean" ? inlayHints : base.inlayHints,
  };
}
