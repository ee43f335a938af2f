// Checks for functions whose result can take much more memory than their arguments. Each measures the result without
// building it, and throws a `RangeError`, which `callFunction` turns into an error for the user.
import { asList, asMap, asString, checkLength, checkSize, type Value } from "@landform/cty";
import { limits } from "@landform/diagnostics";

/** Check the number of parts that `separator` cuts `text` into. An empty one cuts between all characters. */
export function checkSplit(text: string, separator: string): void {
  if (text.length >= limits.valueElements) checkSize(occurrences(text, separator) + (separator === "" ? -1 : 1));
}

/** Check the length of `text` with each `wanted` replaced by a string of `length`. */
export function checkReplacement(text: string, wanted: string, length: number): void {
  const mayBeTooLong = text.length + (text.length + 1) * length > limits.stringLength;
  if (mayBeTooLong) checkLength(text.length + occurrences(text, wanted) * (length - wanted.length));
}

/** Check the elements of a JSON document. It has more of them than it has commas outside of strings. */
export function checkJsonElements(text: string): void {
  if (text.length <= limits.valueElements) return;
  let commas = 0;
  let isInString = false;
  for (let index = 0; index < text.length; index++) {
    const character = text[index];
    if (character === "\\") index++;
    else if (character === '"') isInString = !isInString;
    else if (character === "," && !isInString) checkSize(++commas);
  }
}

export function checkEncodedLength(length: number): void {
  if (length > limits.encodedLength) throw new RangeError("The encoded text is too long.");
}

/** The total length of the strings and keys in an unmarked value. One that is shared counts each time it occurs. */
export function textLengthOf(value: Value): number {
  if (value.kind !== "known") return 0;
  const { kind } = value.type;
  if (kind === "string") return asString(value).length;
  let length = 0;
  if (kind === "map" || kind === "object")
    for (const [key, element] of asMap(value)) length += key.length + textLengthOf(element);
  else if (kind === "list" || kind === "set" || kind === "tuple")
    for (const element of asList(value)) length += textLengthOf(element);
  return length;
}

/** The empty string occurs before every character and at the end. */
function occurrences(text: string, wanted: string): number {
  let count = 0;
  if (wanted === "") {
    for (const _ of text) count++;
    return count + 1;
  }
  for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + wanted.length)) count++;
  return count;
}
