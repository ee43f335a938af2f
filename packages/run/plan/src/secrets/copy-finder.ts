import { isPlainWord, minWordLength, secretFinder } from "./find-secrets.js";
import { documentTexts, type SecretTexts } from "./secret-texts.js";
import { spellingsOf } from "./spellings.js";

/** Unlike a name, an address or an ID. */
const documentOrProse = /^[[{]|\s/;

/**
 * A function that says whether a text holds a copy of one of these secrets. A secret string is found inside any text. A
 * secret collection or document also has ordinary values, such as a region. So one of them counts only if it is the whole
 * text, or if the text is a document, or has all the others too. Those that the object has in `openTexts` do not count.
 * Neither does any text that is part of one of its `names`.
 */
export function copyFinder(
  texts: readonly SecretTexts[],
  openTexts: ReadonlySet<string> = new Set(),
  names: readonly string[] = [],
): (text: string) => boolean {
  const isSecret = (text: string): boolean => isSearchable(text) && !names.some((name) => name.includes(text));
  const secrets = texts.flatMap((each) => each.secrets);
  const whole = [...secrets.filter(({ length }) => length === 1).flat(), ...texts.flatMap((each) => each.derived)];
  const strings = new Set(whole.filter(isSecret));
  // Many objects have no result that needs the search, so it is prepared on first use.
  let findString: ReturnType<typeof secretFinder> | undefined;
  let hasMember: ((text: string) => boolean) | undefined;
  return (text) => {
    if (text.length < minWordLength) return false;
    if (strings.has(text)) return true;
    findString ??= secretFinder(strings);
    if (findString(text).length > 0) return true;
    hasMember ??= memberFinder(secrets, (member) => isSecret(member) && !openTexts.has(member));
    return hasMember(text);
  };
}

function memberFinder(secrets: SecretTexts["secrets"], counts: (text: string) => boolean): (text: string) => boolean {
  const documents = [...new Set(secrets.flat())].map(documentTexts);
  const collections = [...secrets.filter(({ length }) => length > 1), ...documents]
    .map((members) => members.filter(counts))
    .filter(({ length }) => length > 0);
  const members = new Set(collections.flat());
  let find: ReturnType<typeof secretFinder> | undefined;
  const hasAll = (text: string): boolean =>
    collections.some((all) => all.every((each) => spellingsOf(each).some((spelling) => text.includes(spelling))));
  return (text) => {
    if (members.has(text) || hasAll(text)) return true;
    if (!documentOrProse.test(text)) return false;
    find ??= secretFinder(members);
    return find(text).length > 0;
  };
}

/** A short text or a plain word occurs by chance. */
export function isSearchable(text: string): boolean {
  return text.length >= minWordLength && !isPlainWord(text);
}
