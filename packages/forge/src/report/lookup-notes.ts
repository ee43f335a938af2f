import type { LookupReaders } from "@landform/stacks";
import { firstNames } from "./not-planned.js";

/** Paragraphs about the roots or workspaces that a change may reach through a data source. `advice` is Markdown. */
export function lookupNotes({ unplanned, planned, unsearched }: LookupReaders, advice: string): readonly string[] {
  const note = (start: string, names: readonly string[]) =>
    names.length === 0 ? [] : `${start}: ${firstNames(names)}.`;
  const notes = [
    note("**Not planned, but may look up a changed object** with a data source", unplanned),
    note("**Planned with the old objects, but may look up a changed one** with a data source", planned),
    note(
      "**Not planned, and not all of their data sources are known,** so these may look up a changed object",
      unsearched,
    ),
  ].flat();
  return notes.map((text, index) => (index === notes.length - 1 ? `${text} ${advice}` : text));
}
