import path from "node:path";
import type { SourceRange } from "@landform/diagnostics";
import { workingDirectory } from "@landform/diagnostics/node";
import type { PartKind, Recorder } from "@landform/hcl";

/** Collects the parts that any passing run has reached, by their place: the calls and copies of one module add up. */
export class CoverageRecorder implements Recorder {
  readonly #reached = new Set<string>();
  /** A loop tells of the same range for each element, and a key is costly to make. */
  readonly #told = new Map<PartKind, WeakSet<SourceRange>>();

  reach(kind: PartKind, range: SourceRange): void {
    const told = this.#told.get(kind) ?? new WeakSet();
    if (told.has(range)) return;
    this.#told.set(kind, told.add(range));
    this.#reached.add(partKey(kind, range));
  }

  hasReached(kind: PartKind, range: SourceRange): boolean {
    return this.#reached.has(partKey(kind, range));
  }
}

/** A `for` that is a whole side of a conditional has the same range as that side. */
function partKey(kind: PartKind, { filename, start, end }: SourceRange): string {
  return `${kind} ${start.byte} ${end.byte} ${path.resolve(workingDirectory(), filename)}`;
}
