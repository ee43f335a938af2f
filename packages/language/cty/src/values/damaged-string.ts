// Providers and functions can yield strings that are not UTF-8. A state cannot store their bytes, so such a string has U+FFFD
// in their place, and is flagged as damaged. It can be stored beside other attributes, and whatever uses it fails.
import { stringValue } from "./construct.js";
import { containsDamage, type KnownValue, type Value } from "./value.js";

const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const strictDecoder = new TextDecoder("utf-8", { ignoreBOM: true, fatal: true });

/** The text of `bytes`, which is damaged unless they are UTF-8. A byte order mark stays. */
export function stringFromBytes(bytes: Uint8Array): KnownValue {
  try {
    return stringValue(strictDecoder.decode(bytes));
  } catch {
    return damagedString(decoder.decode(bytes));
  }
}

/** `text` has U+FFFD in place of what has been lost. */
export function damagedString(text: string): KnownValue {
  return { ...stringValue(text), inner: containsDamage };
}

export function isDamagedString(value: Value): boolean {
  return value.kind === "known" && value.inner === containsDamage;
}

/** Whether `value` is a damaged string, or has one at any depth. */
export function hasDamagedString(value: Value): boolean {
  return value.kind === "known" && (value.inner & containsDamage) !== 0;
}
