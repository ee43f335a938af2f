import { markdownCode as code } from "@landform/plan-view/review";

const mostNamed = 10;

/** The paragraph about the files or roots that a comment's plans leave out, if there are any. `reason` is Markdown. */
export function notPlanned(reason: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return [`**Not planned,** because ${reason}: ${firstNames(names)}.`];
}

export function firstNames(names: readonly string[]): string {
  return `${names.slice(0, mostNamed).map(code).join(", ")}${names.length > mostNamed ? " and more" : ""}`;
}
