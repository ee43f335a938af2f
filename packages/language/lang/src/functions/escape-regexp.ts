/** A pattern that matches exactly `text`, in a character class or outside. ES2023, the target for browsers, has no `RegExp.escape`. */
export function escapeRegExp(text: string): string {
  // A backslash before a hyphen is valid only in a class under the `u` flag, so punctuation is written by its code.
  return text.replaceAll(/[!-/:-@[-^`{-~]/g, (character) => `\\x${character.charCodeAt(0).toString(16)}`);
}
