/** Which rules run in one module. */
export interface LintSettings {
  /** By the rule's ID. A rule that is missing has its default. */
  readonly enabled: ReadonlyMap<string, boolean>;
}

export const defaultSettings: LintSettings = { enabled: new Map() };
