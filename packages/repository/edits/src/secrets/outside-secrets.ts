// Finds likely secrets among the drifted values that a plan's refresh has read.

import { type Value, withoutMarksDeep } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { looksSecret, stringsWithKeyNames } from "@landform/lint/secrets";
import type { Plan } from "@landform/plan";
import { identifierNames, textAt, toPlainObject } from "../plain/data.js";

/** The strings that were added to objects outside Terraform, and that look like secrets. */
export function secretsInDriftedValues(plan: Plan): readonly string[] {
  const textsOf = (object: Value) => stringsWithKeyNames(toPlainObject(withoutMarksDeep(object).value));
  return plan.drift.flatMap(({ change: { before, after } }) => {
    const stored = new Set(textsOf(before).map(({ text }) => text));
    return textsOf(after)
      .filter(({ name, text }) => !stored.has(text) && looksSecret(text, name, knownIdsOf(plan)))
      .map(({ text }) => text);
  });
}

/** Returns a function that tells whether a word identifies one of the plan's objects. */
export const knownIdsOf = memoize((plan: Plan): ((word: string) => boolean) => {
  // Leave out the `random` provider's objects, whose ID is the generated secret itself.
  const objects = plan.changes.filter(({ provider }) => provider.provider.type !== "random");
  const ids = objects.flatMap(({ change }) => {
    const data = toPlainObject(withoutMarksDeep(change.before).value);
    return [...identifierNames, "name"].flatMap((name) => textAt(data, name) ?? []);
  });
  const known = new Set(ids);
  return (word) => known.has(word);
});
