import { formatCount } from "@landform/diagnostics";
import type { DiffLine, TextDiff } from "./diff-node.js";
import { pairElements } from "./pair-elements.js";

export function diffLines(before: readonly string[], after: readonly string[]): readonly DiffLine[] {
  return pairElements(before, after, { pairable: () => false }).map((pair): DiffLine => {
    const [old, next] = [before[pair.before], after[pair.after]];
    if (next === undefined) return ["delete", old ?? ""];
    return [old === undefined ? "create" : "no-op", next];
  });
}

/** `lines` with a count in place of each run of unchanged lines that is not next to a change. */
export function foldLines({
  lines,
  hasOnlyChanges,
}: Extract<TextDiff, { readonly kind: "lines" }>): readonly (DiffLine | readonly ["folded", string])[] {
  const contextLines = hasOnlyChanges ? 0 : 2;
  const isNearChange = (at: number): boolean =>
    lines.slice(Math.max(0, at - contextLines), at + contextLines + 1).some(([action]) => action !== "no-op");
  let run = 0;
  return lines.flatMap((line, at): ReturnType<typeof foldLines> => {
    run = isNearChange(at) ? 0 : run + 1;
    if (run > 0 && at + 1 < lines.length && !isNearChange(at + 1)) return [];
    if (run === 1 && hasOnlyChanges) return at + 1 < lines.length ? [["folded", "(1 unchanged line hidden)"]] : [];
    return run > 1 ? [["folded", `(${formatCount(run)} unchanged lines hidden)`]] : [line];
  });
}
