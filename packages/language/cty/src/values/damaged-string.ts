// A string is damaged if it has bytes that are not UTF-8; see `text-bytes.ts`. It can be read and hashed, but a state stores
// U+FFFD for those bytes, so it must not be sent to an object.
import { transformValue, walkValue } from "../paths/walk-value.js";
import { stringValue } from "./construct.js";
import { replaceStrayBytes, textFromBytes } from "./text-bytes.js";
import { containsDamage, type KnownValue, type Path, type Value } from "./value.js";

/** The text of `bytes`, which is damaged unless they are UTF-8. A byte order mark stays. */
export function stringFromBytes(bytes: Uint8Array): KnownValue {
  return stringValue(textFromBytes(bytes));
}

/** Whether `value` is a damaged string, or has one at any depth, also as a key. */
export function hasDamagedString(value: Value): boolean {
  return value.kind === "known" && (value.inner & containsDamage) !== 0;
}

/** The paths of the damaged strings in `value`, and of the maps and objects that have one as a key. */
export function damagedPaths(value: Value): readonly Path[] {
  const paths: Path[] = [];
  walkValue(value, (path, part) => {
    if (part.kind !== "known" || !hasDamagedString(part)) return false;
    const { raw } = part;
    const hasDamagedKey = raw instanceof Map && [...raw.keys()].some((key: string) => !key.isWellFormed());
    if (typeof raw === "string" || hasDamagedKey) paths.push(path);
    return !hasDamagedKey;
  });
  return paths;
}

/** `value` with strings whose hashes cover U+FFFD in place of each stray byte. They are still damaged. */
export function withStrayBytesReplaced(value: Value): Value {
  return changeDamaged(value, replaceStrayBytes);
}

/** `value` with its strings as a state stores them, which are no longer damaged. */
export function withStoredStrings(value: Value): Value {
  return changeDamaged(value, (text) => text.toWellFormed());
}

function changeDamaged(value: Value, change: (text: string) => string): Value {
  if (!hasDamagedString(value)) return value;
  return transformValue(value, (_, part) =>
    part.kind === "known" && typeof part.raw === "string" && hasDamagedString(part)
      ? { ...part, ...stringValue(change(part.raw)), marks: part.marks }
      : part,
  );
}
