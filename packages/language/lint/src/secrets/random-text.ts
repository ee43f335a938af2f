// Recognizes randomly generated text, which switches between upper case, lower case and digits more often than words
// do.

const uuid = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/gi;

/** Forms of text that look random but are public. */
const publicForms = {
  certificateOrPublicKey: /-----BEGIN [A-Z ]*(?:CERTIFICATE|PUBLIC KEY)[A-Z ]*-----[^-]*/g,
  sshPublicKey: /\b(?:ssh|ecdsa)-[\w-]{1,20} AAAA\S+/g,
  arn: /\barn:[^\s"']+/g,
  azureResourceId: /\/subscriptions\/[^\s"']+/gi,
  uuid,
  digest: /\bsha\d{1,3}[:-][\w+/]+/g,
  namedChecksum: /(?:hash|sha\d{1,3}|checksum|digest)\w{0,20}["']? ?[=:] ?["']?[\w+/]+/gi,
  hostName: /(?<![\w.-])(?:[a-z\d_-]+\.)+[a-z]{2,8}(?![\w-])/g,
};

/** Whether `text` has a UUID that is no part of an ARN or of an Azure resource's ID. */
export function hasLoneUuid(text: string): boolean {
  return text.replace(publicForms.arn, " ").replace(publicForms.azureResourceId, " ").search(uuid) >= 0;
}

/** How many random characters make a word long enough for a key. */
const leastRandomLength = 16;

/** The words of `text` that have a long random part. */
export function randomWords(text: string): readonly string[] {
  const rest = Object.values(publicForms).reduce((remainder, form) => remainder.replace(form, " "), text);
  return rest.split(/[\s"',;=&]+/).filter((word) => {
    const random = (word.match(/[a-z\d]{5,}/gi) ?? []).filter(looksLikeRandomCharacters).join("");
    // Hexadecimal text must be longer, because EC2's IDs have 17 such digits.
    return random.length >= (/^[\da-f]*$/.test(random) ? 24 : leastRandomLength);
  });
}

/**
 * Whether `run`, split where the case changes or digits begin, has several pieces that are mostly unreadable.
 * `ReadOnlyAccess2` has four readable pieces.
 */
function looksLikeRandomCharacters(run: string): boolean {
  const pieces = run.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? [];
  const readable = pieces.filter(isPronounceableOrNumber).join("");
  return pieces.length >= 3 && readable.length < run.length * 0.6;
}

/** A word that can be pronounced, or a long number such as a date. */
function isPronounceableOrNumber(piece: string): boolean {
  if (/^\d/.test(piece)) return piece.length >= 8;
  if (/^[A-Z][a-z]{6}/.test(piece)) return true;
  const hasVowels = /[aeiouy]/i.test(piece) && !/[^aeiouy]{4}/i.test(piece);
  return hasVowels && piece.length >= (/^[A-Z][a-z]/.test(piece) ? 3 : 4);
}
