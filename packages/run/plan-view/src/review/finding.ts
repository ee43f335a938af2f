/** A diagnostic as text without control characters. Parts that it lacks are empty. */
export interface Finding {
  readonly severity: "error" | "warning" | "note";
  readonly summary: string;
  readonly detail: string;
  /** The indented lines of `detail` are lists and commands, which must not run together. */
  readonly keepsLines?: boolean;
  /** Paragraphs that say where the value is written. Their indented lines are places. */
  readonly inputs?: readonly string[];
  readonly address: string;
  readonly location: string;
}

/** Equal for the findings of roots that share one mistake, although a suggested command names each one's own root. */
export function sharedFindingKey(finding: Finding): string {
  return JSON.stringify({ ...finding, detail: finding.detail.replaceAll(/ -root=\S+/g, "") });
}
