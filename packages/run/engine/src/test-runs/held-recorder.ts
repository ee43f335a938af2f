import type { SourceRange } from "@landform/diagnostics";
import type { PartKind, Recorder } from "@landform/hcl";

/** Keeps the parts that one test run reaches, until it is known whether they count. */
export class HeldRecorder implements Recorder {
  readonly #reached = new Map<PartKind, Set<SourceRange>>();

  reach(kind: PartKind, range: SourceRange): void {
    this.#reached.set(kind, (this.#reached.get(kind) ?? new Set<SourceRange>()).add(range));
  }

  passOn(recorder: Recorder): void {
    for (const [kind, ranges] of this.#reached) for (const range of ranges) recorder.reach(kind, range);
  }
}
