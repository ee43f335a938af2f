import type { SecretMasker } from "@landform/plan";
import { structuredPatch } from "diff";
import { createLineScreen, type ScreenedLine } from "./hide-secret-lines.js";

export interface DiffLine extends ScreenedLine {
  readonly kind: "added" | "removed" | "kept";
  /** 1-based. In the approved file if the line was removed, and otherwise in the run's. */
  readonly number: number;
}

/** Changed lines, with those around them. */
export type Hunk = readonly DiffLine[];

export interface FileVersions {
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

/** The diff of a file without its secrets. Line endings do not count. Undefined if it has more than `mostLines` lines. */
export function diffFile(file: FileVersions, known: SecretMasker, mostLines: number): readonly Hunk[] | undefined {
  const [before, after] = [linesOf(file.before), linesOf(file.after)];
  const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");
  // Secrets are hidden after the comparison, so that a changed secret still shows as a change.
  const patch = structuredPatch("", "", textOf(before), textOf(after), "", "", {
    context: 3,
    maxEditLength: mostLines,
  });
  if (patch === undefined || patch.hunks.flatMap(({ lines }) => lines).length > mostLines) return undefined;
  const [screenOld, screenNew] = [
    createLineScreen(file.name, before, known),
    createLineScreen(file.name, after, known),
  ];
  return patch.hunks.map(({ oldStart, newStart, lines }) => {
    let [oldIndex, newIndex] = [oldStart - 1, newStart - 1];
    return lines.map((line): DiffLine => {
      if (line.startsWith("-")) return { ...screenOld(oldIndex++), kind: "removed", number: oldIndex };
      if (line.startsWith("+")) return { ...screenNew(newIndex++), kind: "added", number: newIndex };
      // One version may mark the line as sensitive, and the other not.
      const [old, next] = [screenOld(oldIndex++), screenNew(newIndex++)];
      return { ...(old.hidden ? old : next), kind: "kept", number: newIndex };
    });
  });
}

function linesOf(text: string): readonly string[] {
  return text === "" ? [] : text.replace(/\r?\n$/, "").split(/\r?\n/);
}
