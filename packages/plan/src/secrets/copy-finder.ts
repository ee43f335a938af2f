import { isPlainWord, minWordLength, secretFinder } from "./find-secrets.js";
import { documentTexts, type SecretTexts } from "./secret-texts.js";
import { spellingsOf } from "./spellings.js";

/** Unlike a name, an address or an ID. */
const documentOrProse = /^[[{]|\s/;

/**
 * A function that says whether a text holds a copy of one of these secrets. A secret string is found inside any text. A
 * secret collection or document also has ordinary values, such as a region. So one of them counts only if it is the whole
 * text, or if the text is a document, or has all the others too. Those that the object has in `openTexts` do not count.
 */
export function copyFinder(
  texts: readonly SecretTexts[],
  openTexts: ReadonlySet<string> = new Set(),
): (text: string) => boolean {
  const secrets = texts.flatMap((each) => each.secrets);
  const strings = [...secrets.filter(({ length }) => length === 1).flat(), ...texts.flatMap((each) => each.derived)];
  const collections = [
    ...secrets.filter(({ length }) => length > 1),
    ...[...new Set(secrets.flat())].map(documentTexts),
  ]
    .map((members) => members.filter((text) => isSearchable(text) && !openTexts.has(text)))
    .filter(({ length }) => length > 0);
  const members = new Set(collections.flat());
  const findString = secretFinder(strings.filter(isSearchable));
  const findMember = secretFinder(members);
  const hasCollection = (text: string): boolean =>
    collections.some((all) => all.every((each) => spellingsOf(each).some((spelling) => text.includes(spelling))));
  return (text) =>
    members.has(text) ||
    findString(text).length > 0 ||
    (documentOrProse.test(text) && findMember(text).length > 0) ||
    hasCollection(text);
}

function isSearchable(text: string): boolean {
  return text.length >= minWordLength && !isPlainWord(text);
}
