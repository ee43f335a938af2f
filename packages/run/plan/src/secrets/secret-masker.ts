import { isPlainWord, type Span, secretFinder } from "./find-secrets.js";
import { partsOf } from "./spellings.js";

/** Finds secrets by their text, in values that have no mark. The rules are in `docs/contributing/design/secrets.md`. */
export interface SecretMasker {
  readonly hasSecret: (text: string) => boolean;
  /** Mask a diagnostic or a log, except for the addresses, types and keys in it. */
  readonly maskMessage: (text: string) => string;
}

/** `addresses`, which may include types, are kept wherever a message has them. Other addresses are recognized by their place in a line. */
export function createSecretMasker(secrets: Iterable<string>, addresses: Iterable<string> = []): SecretMasker {
  const find = secretFinder(
    [...secrets].flatMap((each) => [each, ...partsOf(each).filter((part) => !isPlainWord(part))]),
  );
  const known = new Set(addresses);
  return {
    hasSecret: (text) => find(text).length > 0,
    maskMessage(text) {
      const spans = find(text);
      return spans.length === 0 ? text : replaceSpans(text, outsideNames(text, spans, known));
    },
  };
}

function replaceSpans(text: string, spans: readonly Span[]): string {
  let [masked, copied] = ["", 0];
  for (const { start, end } of spans) {
    // A secret can start inside another one and end after it.
    if (end <= copied) continue;
    masked += `${text.slice(copied, start)}(sensitive value)`;
    copied = end;
  }
  return masked + text.slice(copied);
}

const quotedText = String.raw`"(?:[^"\\\n]|\\.)*"`;
const step = String.raw`[\w-]+(?:\[(?:\d+|${quotedText})\])?`;
const address = String.raw`(?<![\w.-])${step}(?:\.${step})+`;

/** Advice quotes an address for the shell, as in `-replace="a.b[\"key\"]"`. */
const anyKey = String.raw`\[(?:\d+|${quotedText}|\\"[^"\n]*\\")\]`;
const references = new RegExp(String.raw`(?<![\w.-])[\w-]+(?:\.[\w-]+(?:${anyKey})?)+`, "g");
const referenceParts = new RegExp(String.raw`${anyKey}|[\w-]+`, "g");

/** The lines of plans, progress and diagnostics that start with names. The first group that matches holds the names. */
const namedLines = new RegExp(
  [
    String.raw`^ *# (${address}) (?:will|must|has|is|\(deposed) `,
    String.raw`^ *# \((?:moved from|because) (${address})`,
    String.raw`^(${address})(?: \([\w -]+\))?: `,
    `^ +with (${address}),$`,
    String.raw`^(?:[-+~/<=. ]*| +\d+: +)(?:resource|data|action) ("[\w-]+" "[\w-]+") \{`,
    String.raw`^ +on \S+ line \d+, in (?:resource|data|action) ("[\w-]+" "[\w-]+"):$`,
    String.raw`^ +(?:[-+~] )?([\w-]+|${quotedText}) +(?:= |\{$)`,
  ].join("|"),
  "dgm",
);

/** The ways in which our messages introduce a name of the code. */
const introducedNames =
  /(?<intro>\b(?:variable|local value|output|module|module call)(?: named| called)? "|(?<![\w.-])(?:var|local|module)\.|\bTF_VAR_)(?<name>[\w-]+)/g;

/** Drop the spans that lie wholly within a name. */
function outsideNames(text: string, spans: readonly Span[], addresses: ReadonlySet<string>): readonly Span[] {
  const isName = new Uint8Array(text.length);
  for (const { indices } of text.matchAll(namedLines)) {
    const names = indices?.slice(1).find((range) => range !== undefined);
    if (names !== undefined) isName.fill(1, ...names);
  }
  for (const { 0: found, index } of text.matchAll(references))
    isName.fill(1, index, index + knownLength(found, addresses));
  for (const { 0: type, index } of text.matchAll(/[\w-]+/g))
    if (type.includes("_") && addresses.has(type)) isName.fill(1, index, index + type.length);
  for (const [start, end] of namesOfCode(text, spans, addresses)) isName.fill(1, start, end);
  return spans.filter(({ start, end }) => isName.subarray(start, end).includes(0));
}

/**
 * The ranges of the names that a message gives without an address. A mask in one would tell the secret to whoever reads the
 * code. A word that is a secret as a whole could also be a value, so it counts only as the name of a variable, or if it is declared.
 */
function namesOfCode(
  text: string,
  spans: readonly Span[],
  addresses: ReadonlySet<string>,
): readonly (readonly [number, number])[] {
  const declared = new Set(Array.from(addresses, (each) => each.slice(each.lastIndexOf(".") + 1)));
  const isSecret = (from: number, to: number): boolean => spans.some(({ start, end }) => start <= from && end >= to);
  const introduced = Array.from(text.matchAll(introducedNames), ({ groups, index }) => {
    const { intro = "", name = "" } = groups ?? {};
    const [start, end] = [index + intro.length, index + intro.length + name.length];
    return { start, end, isName: /^(?:variable|TF_VAR_)/.test(intro) || declared.has(name) || !isSecret(start, end) };
  });
  const bare = Array.from(text.matchAll(/[\w-]+/g), ({ 0: word, index: start }) => {
    const end = start + word.length;
    return { start, end, isName: declared.has(word) && !isSecret(start, end) };
  });
  return [...introduced, ...bare].filter(({ isName }) => isName).map(({ start, end }) => [start, end]);
}

/** The length of the longest of `addresses` that `reference` starts with, or 0. */
function knownLength(reference: string, addresses: ReadonlySet<string>): number {
  const ends = Array.from(reference.matchAll(referenceParts), ({ 0: part, index }) => index + part.length);
  return ends.findLast((end) => addresses.has(reference.slice(0, end).replace(/\[\\"(.*?)\\"\]/g, '["$1"]'))) ?? 0;
}
