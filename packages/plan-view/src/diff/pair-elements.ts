/** Says which elements of two sequences belong together; an index of -1 means that one side has none. */
export interface ElementPair {
  readonly before: number;
  readonly after: number;
}

export interface PairOptions<T> {
  readonly equal: (a: T, b: T) => boolean;
  /** Elements that may be shown as an update of each other though they are not equal. */
  readonly pairable: (before: T, after: T) => boolean;
  /** An inserted element is also paired with the one that it pushes back, which shifts all later pairs (OpenTofu). */
  readonly pairsInsertions?: boolean;
}

/**
 * Pair the elements of two sequences along their longest common subsequence. Between two equal elements, removals come
 * before additions, except that pairable elements at the same place become updates.
 */
export function pairElements<T>(
  before: readonly T[],
  after: readonly T[],
  options: PairOptions<T>,
): readonly ElementPair[] {
  const { equal, pairable, pairsInsertions = false } = options;
  const common = commonSubsequence(before, after, equal).map((pair) => before[pair.before]);
  const pairs: ElementPair[] = [];
  let left = 0;
  let right = 0;
  const canPair = (): boolean => {
    const [one, other] = [before[left], after[right]];
    return one !== undefined && other !== undefined && pairable(one, other);
  };
  const take = (fromBefore: boolean, fromAfter: boolean): void => {
    pairs.push({ before: fromBefore ? left++ : -1, after: fromAfter ? right++ : -1 });
  };
  for (const kept of [...common, undefined]) {
    // Where an element is repeated, the reference tools keep its first occurrence.
    const isKept = (element: T | undefined) => kept !== undefined && element !== undefined && equal(element, kept);
    const leftEnd = findFrom(before, left, isKept);
    const rightEnd = findFrom(after, right, isKept);
    while (left < leftEnd) take(true, right < rightEnd && canPair());
    while (right < rightEnd) take(pairsInsertions && canPair(), true);
    if (kept !== undefined) take(left < before.length, true);
  }
  return pairs;
}

/** The index of the first match at or after `start`, or the length. */
function findFrom<T>(items: readonly T[], start: number, matches: (item: T | undefined) => boolean): number {
  let index = start;
  while (index < items.length && !matches(items[index])) index++;
  return index;
}

/** Equal pairs in order. What both sequences start and end with costs nothing, so long lists with a small change are cheap. */
function commonSubsequence<T>(
  before: readonly T[],
  after: readonly T[],
  equal: (a: T, b: T) => boolean,
): readonly ElementPair[] {
  const same = (left: number, right: number): boolean => {
    const one = before[left];
    const other = after[right];
    return one !== undefined && other !== undefined && equal(one, other);
  };
  let head = 0;
  while (head < before.length && head < after.length && same(head, head)) head++;
  let tail = 0;
  while (
    tail < before.length - head &&
    tail < after.length - head &&
    same(before.length - 1 - tail, after.length - 1 - tail)
  )
    tail++;

  const pairs: ElementPair[] = [];
  for (let index = 0; index < head; index++) pairs.push({ before: index, after: index });
  pairs.push(
    ...middlePairs(before.length - head - tail, after.length - head - tail, (a, b) => same(head + a, head + b), head),
  );
  for (let index = tail; index > 0; index--) pairs.push({ before: before.length - index, after: after.length - index });
  return pairs;
}

function middlePairs(
  rows: number,
  columns: number,
  same: (row: number, column: number) => boolean,
  offset: number,
): ElementPair[] {
  const width = columns + 1;
  const lengths = new Uint32Array((rows + 1) * width);
  const at = (row: number, column: number): number => lengths[row * width + column] ?? 0;
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      lengths[(row + 1) * width + column + 1] = same(row, column)
        ? at(row, column) + 1
        : Math.max(at(row, column + 1), at(row + 1, column));
    }
  }
  const pairs: ElementPair[] = [];
  let row = rows;
  let column = columns;
  while (row > 0 && column > 0) {
    if (same(row - 1, column - 1)) pairs.push({ before: offset + --row, after: offset + --column });
    else if (at(row - 1, column) > at(row, column - 1)) row--;
    else column--;
  }
  return pairs.reverse();
}
