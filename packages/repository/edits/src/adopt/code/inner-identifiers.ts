/** A part of a text that stands for another object. */
export interface InnerIdentifier {
  readonly start: number;
  readonly end: number;
  readonly expression: string;
}

/** Matches the pieces of text that may contain an identifier, such as an ARN, a URL or a path. */
const runs = /[\w@+=.-]+(?:[:/]+[\w@+=.-]+)*/g;
const segments = /[^:/.=]+/g;
/** Keeps the search linear in a long run, such as encoded data. */
const mostSegments = 20;
/** Account-wide settings have the account or the region as their ID, but an ARN or a host name does not refer to them. */
const numberOrRegion = /^(?:[\d.]+|[a-z]{2}(?:-[a-z]+)+-\d)$/;

/** The identifiers inside `text` for which there is an expression, in order. Of two that start together, the longer wins. */
export function* innerIdentifiers(
  text: string,
  expressionFor: (identifier: string) => string | undefined,
): Iterable<InnerIdentifier> {
  let taken = 0;
  for (const { 0: run, index: offset } of text.matchAll(runs)) {
    const parts = Array.from(run.matchAll(segments), ({ 0: { length }, index }) => ({
      start: offset + index,
      end: offset + index + length,
    }));
    for (const [at, { start }] of parts.entries()) {
      // Do not interpolate right after a dollar sign, which would turn `${` into an escape.
      if (start < taken || text[start - 1] === "$") continue;
      for (const { end } of parts.slice(at, at + mostSegments).reverse()) {
        const candidate = text.slice(start, end);
        const isField = start > offset || text[end] === ".";
        if (candidate === text || (isField && numberOrRegion.test(candidate))) continue;
        const expression = expressionFor(candidate);
        if (expression === undefined) continue;
        yield { start, end, expression };
        taken = end;
        break;
      }
    }
  }
}
