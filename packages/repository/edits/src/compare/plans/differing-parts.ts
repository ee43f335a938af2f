import { absent, meaningOf, type Part, type Step } from "./part.js";

export interface DifferingPart {
  /** Undefined stands for an element of a set. The path ends at a hidden part, because its keys are secret too. */
  readonly path: readonly (Step | undefined)[];
  readonly theirs: Part;
  readonly ours: Part;
  readonly isHidden: boolean;
  /** The other tool does not agree with itself here. */
  readonly isUnstable: boolean;
}

/** The innermost places where two values differ. `again` is the value in a second plan of the other tool. */
export function differingParts(theirs: Part, ours: Part, again: Part = theirs): readonly DifferingPart[] {
  if (meaningOf(theirs) === meaningOf(ours)) return [];
  const isHidden = theirs.isHidden || ours.isHidden;
  const isAlike = theirs.kind === ours.kind && theirs.isSensitive === ours.isSensitive;
  if (!isAlike || theirs.members.size + ours.members.size === 0) {
    // A changing time excuses another time, but not a value that is missing or unknown.
    const isExcused =
      (isAlike && again.kind === ours.kind && keepsStableWords(theirs, ours, again)) ||
      meaningOf(again) === meaningOf(ours);
    return [{ path: [], theirs, ours, isHidden, isUnstable: isExcused && meaningOf(again) !== meaningOf(theirs) }];
  }
  const below = (step: Step | undefined, found: readonly DifferingPart[]) =>
    found.map((each) => (isHidden ? { ...each, isHidden, path: [] } : { ...each, path: [step, ...each.path] }));
  if (theirs.kind === "set") return below(undefined, differingElements(theirs, ours, again));
  return [...new Set([...theirs.members.keys(), ...ours.members.keys()])].flatMap((step) => {
    const at = ({ members }: Part): Part => members.get(step) ?? absent;
    return below(step, differingParts(at(theirs), at(ours), at(again)));
  });
}

/** A time in a script or a JSON document excuses only its own word, if the other tool's two texts can be aligned. */
function keepsStableWords(theirs: Part, ours: Part, again: Part): boolean {
  const wordsOf = ({ text }: Part): readonly string[] => text.split(/([\s"]+)/);
  const [first, own, second] = [wordsOf(theirs), wordsOf(ours), wordsOf(again)];
  if (first.length !== second.length) return true;
  return own.length === first.length && first.every((word, at) => word !== second[at] || word === own[at]);
}

/** Pair the elements that only one set has, so that a difference names the attribute inside them. */
function differingElements(theirs: Part, ours: Part, again: Part): readonly DifferingPart[] {
  const onlyOurs = elementsOnlyIn(ours, theirs);
  const onlyAgain = elementsOnlyIn(again, theirs);
  const changing = new Set(elementsOnlyIn(theirs, again));
  const paired = elementsOnlyIn(theirs, ours).flatMap((element) => {
    const repeated = changing.has(element) ? takeNearest(onlyAgain, element) : element;
    return differingParts(element, takeNearest(onlyOurs, element), repeated);
  });
  return [
    ...paired,
    ...onlyOurs.flatMap((element) => differingParts(absent, element, takeNearest(onlyAgain, element))),
  ];
}

/** Each element of `other` cancels one equal element: a set can have several that are unknown. */
function elementsOnlyIn(set: Part, other: Part): Part[] {
  const equal = Map.groupBy([...other.members.values()], (each) => meaningOf(each));
  return [...set.members.values()].filter((element) => equal.get(meaningOf(element))?.pop() === undefined);
}

/** Keeps the cost linear if two large sets have nothing in common. */
const mostCandidates = 50;

/** Remove and return the candidate that differs least from `element`. */
function takeNearest(candidates: Part[], element: Part): Part {
  const distances = candidates.slice(0, mostCandidates).map((each) => differingParts(element, each).length);
  return candidates.splice(distances.indexOf(Math.min(...distances)), 1)[0] ?? absent;
}
