// The model of a value: an object or array whose leaves know the subjects that they come from.

/**
 * A block that takes this string must be listed for the subjects in `takes`. It may be called certain for those in `sure`,
 * and "may use" for those in `doubted`.
 */
class Leaf {
  constructor({ takes = [], sure = [], doubted = [] } = {}) {
    this.takes = new Set(takes);
    this.sure = new Set(sure);
    this.doubted = new Set(doubted);
  }
}

export const constant = new Leaf();

export function mapParts(value, change) {
  if (Array.isArray(value)) return value.map(change);
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, change(part, key)]));
}

const leavesOf = (value) => (value instanceof Leaf ? [value] : Object.values(value).flatMap(leavesOf));
const inAny = (leaves, set) => leaves.flatMap((leaf) => [...leaf[set]]);
const inAll = (leaves, set) => inAny(leaves, set).filter((subject) => leaves.every((leaf) => leaf[set].has(subject)));

/** The string that is computed from all parts of `values`. */
export function whole(...values) {
  const leaves = values.flatMap(leavesOf);
  return new Leaf({ takes: inAny(leaves, "takes"), sure: inAny(leaves, "sure"), doubted: inAny(leaves, "doubted") });
}

/** `value`, with each part also depending on `leaf`. */
export function adding(value, leaf) {
  return value instanceof Leaf ? whole(value, leaf) : mapParts(value, (part) => adding(part, leaf));
}

/** `value` as it is read under the name `subject`. */
export function named(value, subject) {
  return adding(value, new Leaf({ takes: [subject], sure: [subject] }));
}

/** What a reader who cannot follow the parts of `values` may suspect. */
export function suspicion(...values) {
  const { takes, sure, doubted } = whole(...values);
  return new Leaf({ doubted: [...takes, ...sure, ...doubted] });
}

/** `value != null` takes no part of the value. It uses only a subject that is all of it. */
export function nullTest(value) {
  const leaves = leavesOf(value);
  return new Leaf({ takes: inAll(leaves, "takes"), sure: inAll(leaves, "sure"), doubted: inAll(leaves, "doubted") });
}

/** The two sides of a condition, which both count. */
export function both(a, b) {
  return a instanceof Leaf ? whole(a, b) : mapParts(a, (part, key) => both(part, b[key]));
}

/** What a computed key selects: each may be taken, and only what they share is certain. */
export function oneOf(a, b) {
  if (!(a instanceof Leaf)) return mapParts(a, (part, key) => oneOf(part, b[key]));
  return new Leaf({ ...suspicion(a, b), takes: whole(a, b).takes, sure: inAll([a, b], "sure") });
}
