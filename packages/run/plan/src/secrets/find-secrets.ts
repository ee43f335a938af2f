import { base64Runs, decodingsOf, minEmbeddedLength, minEncodedLength, spellingsOf } from "./spellings.js";
import { unescapedForms } from "./unescape.js";

/** An occurrence of a secret, from `start` up to but not including `end`. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Shorter secrets are found only in a text that equals them. */
export const minWordLength = 4;
/** How many encodings inside one another are undone. */
const maxEncodings = 6;
/** Up to this number, a search for each prefix is faster than a look-up at each position. */
const fewPrefixes = 64;
const maxNeedleLength = 32;
const longPieces = /[^\ufffd]{8,}/g;
const literals: ReadonlySet<string> = new Set(["", "true", "false", "null"]);

/** A function that lists the occurrences of `secrets` in a text, ordered by their start. They can overlap. */
export function secretFinder(secrets: Iterable<string>): (text: string) => readonly Span[] {
  const spellings = new Set([...new Set(secrets)].filter((secret) => !literals.has(secret)).flatMap(spellingsOf));
  if (spellings.size === 0) return () => [];
  const findSpellings = spellingFinder(spellings);
  const minLength = minEncodedLength([...spellings].reduce((least, { length }) => Math.min(least, length), Infinity));
  const findEncoded = (text: string, depth: number, seen: Set<string>): readonly Span[] => {
    if (text.length < minLength) return [];
    const direct = findSpellings(text);
    if (depth === 0) return direct;
    const hasSecret = (decoded: string): boolean => {
      if (!decoded.includes("\ufffd")) return findEncoded(decoded, depth - 1, new Set()).length > 0;
      // Most words look like base64, and decode to bytes that are no text. Only long pieces of these can hold another encoding.
      return findSpellings(decoded).length > 0 || (decoded.match(longPieces) ?? []).some(hasSecret);
    };
    const inBase64 = base64Runs(text, minLength)
      .filter(({ run }) => decodingsOf(run).some(hasSecret))
      .map(({ run, start }) => ({ start, end: start + run.length }));
    const escaped = unescapedForms(text).flatMap((form) => {
      if (seen.has(form.text)) return [];
      seen.add(form.text);
      const spans = findEncoded(form.text, depth - 1, seen);
      const sourceOffsets = spans.length === 0 ? [] : form.sourceOffsets();
      return spans.map(({ start, end }) => ({
        start: sourceOffsets[start] ?? 0,
        end: sourceOffsets[end] ?? text.length,
      }));
    });
    return [...direct, ...inBase64, ...escaped];
  };
  return (text) => findEncoded(text, maxEncodings, new Set()).toSorted((a, b) => a.start - b.start || b.end - a.end);
}

/** Spellings are indexed by their first characters, so the search does not slow down with the number of secrets. */
function spellingFinder(spellings: ReadonlySet<string>): (text: string) => readonly Span[] {
  const groups = Map.groupBy([...spellings], (spelling) => spelling.slice(0, minWordLength));
  // The longer a needle is, the more of a text the search skips.
  const needles = Array.from(groups.values(), commonStart).filter(({ length }) => length >= minWordLength);
  const lengthsByPrefix = new Map(
    Array.from(groups, ([prefix, group]) => [
      prefix,
      [...new Set(group.map(({ length }) => length))].sort((a, b) => b - a),
    ]),
  );
  const lengths = new Set([...lengthsByPrefix.values()].flat());
  return (text) => {
    if (lengths.has(text.length) && spellings.has(text)) return [{ start: 0, end: text.length }];
    const spans: Span[] = [];
    const tryAt = (start: number): void => {
      const length = lengthsByPrefix
        .get(text.slice(start, start + minWordLength))
        ?.find((each) => spellings.has(text.slice(start, start + each)) && fits(text, start, start + each));
      if (length !== undefined) spans.push({ start, end: start + length });
    };
    if (lengthsByPrefix.size > Math.min(fewPrefixes, text.length)) {
      for (let start = 0; start + minWordLength <= text.length; start++) tryAt(start);
      return spans;
    }
    for (const needle of needles)
      for (let start = text.indexOf(needle); start >= 0; start = text.indexOf(needle, start + 1)) tryAt(start);
    return spans;
  };
}

function commonStart([first = "", ...others]: readonly string[]): string {
  let length = 0;
  while (length < Math.min(first.length, maxNeedleLength) && others.every((other) => other[length] === first[length]))
    length++;
  return first.slice(0, length);
}

/** Whether a secret could also be a word of a sentence or an ordinary name. */
export function isPlainWord(secret: string): boolean {
  return /^[A-Za-z][a-z]{0,13}$/.test(secret);
}

/** A short secret or a plain word counts only as a whole word: masking a part of "postgresql" would spell it out. */
function fits(text: string, start: number, end: number): boolean {
  if (end > text.length) return false;
  const neighbours = text.charAt(start - 1) + text.charAt(end);
  if (end - start < minEmbeddedLength) return !/[\p{L}\p{N}]/u.test(neighbours);
  return !/\p{L}/u.test(neighbours) || !isPlainWord(text.slice(start, end));
}
