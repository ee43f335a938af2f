import { matchToken } from "./matcher.js";

// The parameters that determine the output of Go 1.27 at its default level.
const windowSize = 32768;
const minMatch = 4;
const maxMatch = 258;
const hashBits = 15;
const shortMultiplier = 2654435761;
const longMultiplier = 58295818150454627n;
/** No search starts in this many bytes at the end. */
const endMargin = 11;
/** After each 128 bytes without a match, the search steps over one more byte. */
const bytesPerStep = 128;
/** A match that is found through the bytes after another one starts this much later. */
const alternativeOffset = 2;
/** An empty slot. It is outside the window of every position. */
const nowhere = -2 * windowSize;

/** The bytes at `start` repeat those at `source`. */
interface Match {
  readonly start: number;
  readonly source: number;
  readonly length: number;
}

/** `input` as literals and matches, by LZ77 that takes the best of a few candidates and never reconsiders. */
export function greedyTokens(input: Uint8Array): Uint32Array {
  const index = new MatchIndex(input);
  const tokens: number[] = [];
  const lastStart = input.length - endMargin;
  let covered = 0;
  let lastDistance = 1;
  const addLiteralsUpTo = (end: number): void => {
    for (; covered < end; covered++) tokens.push(input[covered] ?? 0);
  };
  for (let position = 0; ;) {
    const next = position + 1 + Math.floor((position - covered) / bytesPerStep);
    if (next > lastStart) break;
    const found = index.search(position, next, lastDistance);
    position = next;
    if (found === undefined) continue;
    const improved = found.start + found.length < lastStart ? index.improve(found) : found;
    const match = extendBackwards(input, improved, covered);
    addLiteralsUpTo(match.start);
    lastDistance = match.start - match.source;
    for (const length of splitLength(match.length)) tokens.push(matchToken(length, lastDistance));
    covered += match.length;
    position = Math.max(covered, next + 1);
    if (position >= lastStart) break;
    index.addPairs(next + 1, position);
  }
  addLiteralsUpTo(input.length);
  return Uint32Array.from(tokens);
}

/** The latest position for each hash of four bytes, and the latest two for each hash of seven. */
class MatchIndex {
  readonly #input: Uint8Array;
  readonly #view: DataView;
  readonly #short = new Int32Array(1 << hashBits).fill(nowhere);
  readonly #long = new Int32Array(2 << hashBits).fill(nowhere);

  constructor(input: Uint8Array) {
    this.#input = input;
    this.#view = new DataView(input.buffer, input.byteOffset, input.length);
  }

  /** The best match at `position` or just after it. Adds `position` to the index, and `next` too if there is a match. */
  search(position: number, next: number, lastDistance: number): Match | undefined {
    const long = this.#longest(undefined, position, this.#longSources(position));
    const short = long ?? this.#longest(undefined, position, [this.#short[this.#shortSlot(position)] ?? nowhere]);
    this.#add(position);
    if (short === undefined) return undefined;
    const nextSources = this.#longSources(next);
    this.#add(next);
    if (long !== undefined) return long;
    const repeated = this.#longest(short, position + 1, [position + 1 - lastDistance]);
    return repeated === short ? this.#longest(short, next, nextSources) : repeated;
  }

  /** Looks for a longer match among the places where the bytes after `match` have occurred. */
  improve(match: Match): Match {
    const start = match.start + alternativeOffset;
    let best = match;
    for (const end of this.#longSources(match.start + match.length)) {
      const source = end - best.length + alternativeOffset;
      if (start - source >= windowSize) break;
      const length = source >= 0 && source < start ? this.#commonLength(start, source) : 0;
      if (length > best.length) best = { start, source, length };
    }
    return best;
  }

  /** Adds the whole pairs of positions from `start` up to `end`. Only the first of a pair gets a short hash. */
  addPairs(start: number, end: number): void {
    for (let position = start; position + 1 < end; position += 2) {
      this.#add(position);
      this.#addLong(position + 1);
    }
  }

  /** `best`, unless one of `sources` gives a longer match at `start`. Lengths beyond `maxMatch` count as equal. */
  #longest(best: Match | undefined, start: number, sources: readonly number[]): Match | undefined {
    let longest = best;
    for (const source of sources) {
      const length = start - source < windowSize ? this.#commonLength(start, source) : 0;
      const isLonger = Math.min(length, maxMatch) > (longest?.length ?? minMatch - 1);
      if (isLonger) longest = { start, source, length };
    }
    return longest;
  }

  #commonLength(start: number, source: number): number {
    const input = this.#input;
    let length = 0;
    while (start + length < input.length && input[start + length] === input[source + length]) length++;
    return length;
  }

  #add(position: number): void {
    this.#short[this.#shortSlot(position)] = position;
    this.#addLong(position);
  }

  #addLong(position: number): void {
    const slot = this.#longSlot(position);
    this.#long.set([position, this.#long[slot] ?? nowhere], slot);
  }

  /** The later one comes first. */
  #longSources(position: number): readonly number[] {
    const slot = this.#longSlot(position);
    return [...this.#long.subarray(slot, slot + 2)];
  }

  #shortSlot(position: number): number {
    return Math.imul(this.#view.getUint32(position, true), shortMultiplier) >>> (32 - hashBits);
  }

  #longSlot(position: number): number {
    const sevenBytes = this.#view.getBigUint64(position, true) << 8n;
    return 2 * Number(BigInt.asUintN(64, sevenBytes * longMultiplier) >> BigInt(64 - hashBits));
  }
}

/** Includes the equal bytes before a match, back to `earliest`. */
function extendBackwards(input: Uint8Array, { start, source, length }: Match, earliest: number): Match {
  const most = Math.min(source, start - earliest);
  let added = 0;
  while (added < most && input[start - added - 1] === input[source - added - 1]) added++;
  return { start: start - added, source: source - added, length: length + added };
}

/** The lengths of the tokens for a match. None is longer than `maxMatch`, and the last one is not shorter than `minMatch`. */
function splitLength(length: number): readonly number[] {
  const parts: number[] = [];
  let left = length;
  while (left > maxMatch) {
    const part = left - maxMatch >= minMatch ? maxMatch : maxMatch - minMatch + 1;
    parts.push(part);
    left -= part;
  }
  return [...parts, left];
}
