// A state does not record where an output's value came from, and an edit can remove the reference that would tell.

import { applyPath, concealedPaths, isWhollyKnown, secretLabelsOf, type Value } from "@landform/cty";
import { isPlainWord, type OutputChange, type ResourceInstanceChange, secretPaths, textsIn } from "@landform/plan";

/** A concealed place of a stored object. */
interface Copy {
  readonly secretLabels: readonly string[];
  readonly isIn: (value: Value) => boolean;
  /** What the plan puts in that place. */
  readonly next: Value | undefined;
}

const minTextLength = 8;

/**
 * A function that gives the labels of a secret which is in an output's old value, and not in its new one. An output that
 * goes on showing the secret was wrapped in `nonsensitive()`, so it has none.
 */
export function droppedCopies(
  changes: readonly ResourceInstanceChange[],
): (output: OutputChange) => readonly string[] | undefined {
  let copies: readonly Copy[] | undefined;
  return ({ before, after }) => {
    copies ??= changes.flatMap(copiesIn);
    const held = copies.filter(({ isIn }) => isIn(before));
    return held.some((copy) => mayRemain(copy, after)) ? undefined : held[0]?.secretLabels;
  };
}

function copiesIn({ change: { before, after } }: ResourceInstanceChange): readonly Copy[] {
  return concealedPaths(before).flatMap(({ path, marks }) => {
    const [old, next] = [applyPath(before, path), applyPath(after, path)];
    if (old.kind !== "known") return [];
    const isValue = next.kind === "known" || next.kind === "unknown";
    return { secretLabels: secretLabelsOf(marks), isIn: searchFor(old), next: isValue ? next : undefined };
  });
}

function mayRemain({ isIn, next }: Copy, output: Value): boolean {
  if (isIn(output)) return true;
  if (next === undefined) return false;
  return isWhollyKnown(next) ? searchFor(next)(output) : !isWhollyKnown(output);
}

/** Short texts and plain words occur by chance, so they are not searched for. */
function searchFor(secret: Value): (value: Value) => boolean {
  const pathsIn = secretPaths(textsIn(secret).filter((text) => text.length >= minTextLength && !isPlainWord(text)));
  return (value) => pathsIn(value).length > 0;
}
