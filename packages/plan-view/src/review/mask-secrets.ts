import { groupBy } from "@landform/diagnostics";
import { isJsonArray, isJsonObject, type Json } from "@landform/json-output";

export type SecretMasker = (value: Json) => Json;

/** Shorter texts and single words occur in other values by chance. */
const shortestSecret = 8;
const singleWord = /^[A-Za-z]{1,15}$/;

/**
 * A function that replaces `secrets` wherever they occur in a value's strings. It catches copies that lost their mark by
 * passing through a provider. The placeholders are numbered, so that a change from one secret to another is still a change.
 */
export function secretMasker(secrets: readonly string[]): SecretMasker {
  const distinctive = secrets.filter((secret) => secret.length >= shortestSecret && !singleWord.test(secret));
  if (distinctive.length === 0) return (value) => value;
  const placeholderAt = placeholderFinder(distinctive);
  const maskText = (text: string): string => {
    let [masked, copied] = ["", 0];
    for (let index = 0; index + shortestSecret <= text.length; index++) {
      const found = placeholderAt(text, index);
      // A secret can start inside another one and end after it.
      if (found === undefined || found.end <= copied) continue;
      masked += `${text.slice(copied, index)}${found.placeholder}`;
      copied = found.end;
    }
    return `${masked}${text.slice(copied)}`;
  };
  const mask: SecretMasker = (value) => {
    if (typeof value === "string") return maskText(value);
    if (isJsonArray(value)) return value.map(mask);
    if (!isJsonObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, mask(member)]));
  };
  return mask;
}

interface Match {
  readonly placeholder: string;
  readonly end: number;
}

/** Finds the longest secret that starts at an index, in a time that does not depend on the number of secrets. */
function placeholderFinder(secrets: readonly string[]): (text: string, index: number) => Match | undefined {
  const placeholders = new Map(secrets.map((secret, index) => [secret, `(sensitive value ${index + 1})`]));
  const lengthsByPrefix = new Map(
    Array.from(
      groupBy(secrets, (secret) => secret.slice(0, shortestSecret)),
      ([prefix, alike]) => [prefix, [...new Set(alike.map(({ length }) => length))].sort((a, b) => b - a)],
    ),
  );
  return (text, index) => {
    for (const length of lengthsByPrefix.get(text.slice(index, index + shortestSecret)) ?? []) {
      const candidate = text.slice(index, index + length);
      const placeholder = placeholders.get(candidate);
      if (placeholder !== undefined) return { placeholder, end: index + candidate.length };
    }
    return undefined;
  };
}
