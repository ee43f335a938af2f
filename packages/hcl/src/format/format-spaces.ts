import { TokenKind as T, type TokenKind } from "../scan/token.js";

/** Does one more bracket (1) or one less (-1) stay open after a token of this kind? */
export function bracketChange(kind: TokenKind): number {
  switch (kind) {
    case T.openBrace:
    case T.openBracket:
    case T.openParen:
    case T.interpolation:
    case T.directive:
      return 1;
    case T.closeBrace:
    case T.closeBracket:
    case T.closeParen:
    case T.templateEnd:
      return -1;
    default:
      return 0;
  }
}

function weights(...rows: (readonly [weight: number, ...kinds: TokenKind[]])[]): ReadonlyMap<TokenKind, number> {
  return new Map(rows.flatMap(([weight, ...kinds]) => kinds.map((kind) => [kind, weight] as const)));
}

// Each token has a weight on either side: positive asks for a space, negative for none. The heavier of two neighbours decides.
const weightAfter = weights(
  [-8, T.dot],
  [7, T.comma],
  [-6, T.quotedText, T.plainText, T.openQuote, T.openHeredoc],
  [-3, T.not],
  [2, T.openBrace],
  [-1, T.openBracket, T.openParen, T.interpolation, T.directive],
);
const weightBefore = weights(
  [-8, T.newline, T.dot, T.comma, T.ellipsis],
  [-6, T.quotedText, T.plainText, T.closeQuote, T.closeHeredoc],
  [2, T.closeBrace],
  [-1, T.closeBracket, T.closeParen, T.templateEnd],
);
const afterKeywordIn = 5;
const beforeIndex = -4;
const afterSubtraction = 3;
const afterNegation = -3;

/** Pairs for which the weights give the wrong answer: by left token, the right tokens. */
const exceptions = new Map<TokenKind, readonly TokenKind[]>([
  [T.identifier, [T.openParen, T.doubleColon]],
  [T.doubleColon, [T.identifier]],
  [T.openBrace, [T.closeBrace]],
  [T.closeBrace, [T.templateEnd]],
  [T.interpolation, [T.openBrace]],
  [T.directive, [T.openBrace]],
  [T.templateEnd, [T.interpolation, T.directive]],
]);

/** Tokens after which a minus is a sign. The formatter has no syntax tree, so this is a heuristic. */
const beforeOperand = new Set<TokenKind | undefined>([
  ...[undefined, T.openParen, T.openBrace, T.openBracket, T.equal, T.colon, T.comma, T.question],
  ...[T.plus, T.minus, T.star, T.slash, T.percent, T.and, T.or, T.not],
  ...[T.equalTo, T.notEqualTo, T.greater, T.greaterOrEqual, T.less, T.lessOrEqual],
]);

/**
 * Whether a space separates two neighbours in a line. `before` precedes `left`, and is undefined at the start of the line.
 * `leftIsIn` says that `left` is the word `in`.
 */
export function isSpaceBetween(
  before: TokenKind | undefined,
  left: TokenKind,
  right: TokenKind,
  leftIsIn: boolean,
): boolean {
  const isIndex = right === T.openBracket && (left === T.identifier || left === T.number || bracketChange(left) < 0);
  const weight = leftWeight(before, left, leftIsIn) + (isIndex ? beforeIndex : (weightBefore.get(right) ?? 0));
  return exceptions.get(left)?.includes(right) ? weight < 0 : weight >= 0;
}

function leftWeight(before: TokenKind | undefined, left: TokenKind, leftIsIn: boolean): number {
  if (left === T.minus) return beforeOperand.has(before) ? afterNegation : afterSubtraction;
  // The keyword of `for x in [a]`, not a variable named "in".
  return leftIsIn && before === T.identifier ? afterKeywordIn : (weightAfter.get(left) ?? 0);
}
