// Further marks for a finished plan. It can still be saved and applied.

import { concealingMarks, markAtPaths, type Path, type Value, walkValue } from "@landform/cty";
import type { Change, OutputChange, Plan } from "../plan.js";
import { isPlainWord, secretFinder } from "./find-secrets.js";
import { withChanges } from "./hide-concealed.js";
import { createSecretMasker } from "./secret-masker.js";
import { minEmbeddedLength } from "./spellings.js";
import { keysOf, textOf } from "./value-texts.js";

/** The label of the values that contain a text which the caller has declared secret. */
export const givenSecret = "a secret of this run";

/** The secrets that are already concealed in a change. A run and each of its views ask for the same ones. */
const concealedSecrets = new WeakMap<Change, string>();

/** Conceal the values that contain one of the caller's `secrets`, or the value that one of them replaces. */
export function concealSecrets<P extends Plan>(plan: P, secrets: readonly string[]): P {
  if (secrets.length === 0) return plan;
  const searched = withReplacedSecrets(plan, secrets);
  const searchKey = JSON.stringify([secrets, searched]);
  const pathsIn = secretPaths(searched);
  const concealIn = (value: Value): Value => concealAt(value, pathsIn(value, 1), givenSecret);
  const { hasSecret } = createSecretMasker(secrets);
  const concealChange = (change: Change): Change => {
    if (concealedSecrets.get(change) === searchKey) return change;
    const { id = "", identity } = change.importing ?? {};
    const isSecretImport = hasSecret(id) || (identity !== undefined && pathsIn(identity).length > 0);
    const before = concealIn(change.before);
    const concealed: Change = {
      ...change,
      before,
      after: change.after === change.before ? before : concealIn(change.after),
      ...(isSecretImport && { importing: { ...change.importing, concealed: true } }),
    };
    concealedSecrets.set(concealed, searchKey);
    return concealed;
  };
  return {
    ...withChanges(plan, concealChange),
    invocations: plan.invocations.map((each) => ({ ...each, config: concealIn(each.config) })),
    outputChanges: plan.outputChanges.map((each) =>
      [each.before, each.after].some((value) => pathsIn(value).length > 0) ? concealOutput(each, givenSecret) : each,
    ),
  };
}

/** A function that lists the places where a value has one of `secrets`, in a text or in a key, from a depth on. */
export function secretPaths(secrets: readonly string[]): (value: Value, depth?: number) => readonly Path[] {
  const { hasSecret } = createSecretMasker(secrets);
  const inKeys = createSecretMasker(
    secrets.filter((secret) => secret.length >= minEmbeddedLength && !isPlainWord(secret)),
  );
  return (value, depth = 0) =>
    outermost(
      value,
      (path, part) => path.length >= depth && (hasSecret(textOf(part)) || keysOf(part).some(inKeys.hasSecret)),
    );
}

/** `secrets` and the texts that `plan` replaces with them. After a rotation, the caller knows only the new value. */
export function withReplacedSecrets(plan: Plan, secrets: readonly string[]): readonly string[] {
  const find = secretFinder(secrets);
  const replaced: string[] = [];
  const compare = (before: Value, after: Value): void => {
    if (before === after) return;
    const earlier = elementsOf(before);
    for (const [key, element] of elementsOf(after)) compare(earlier.get(key) ?? element, element);
    const [old, text] = [textOf(before), textOf(after)];
    const spans = old === "" || old === text ? [] : find(text);
    if (spans.length === 0 || find(old).length > 0) return;
    const [prefix, suffix] = [text.slice(0, spans[0]?.start), text.slice(spans.at(-1)?.end)];
    const isInSameText = old.startsWith(prefix) && old.endsWith(suffix);
    replaced.push(isInSameText ? old.slice(prefix.length, old.length - suffix.length) : old);
  };
  for (const { before, after } of [...plan.changes.map(({ change }) => change), ...plan.outputChanges])
    compare(before, after);
  return [...secrets, ...replaced];
}

function concealOutput(output: OutputChange, secretLabel: string): OutputChange {
  return output.sensitive || output.concealed ? output : { ...output, concealed: true, secretLabels: [secretLabel] };
}

function concealAt(value: Value, paths: readonly Path[], secretLabel: string): Value {
  const marks = concealingMarks(secretLabel);
  return markAtPaths(
    value,
    paths.map((path) => ({ path, marks })),
  );
}

export function outermost(value: Value, test: (path: Path, part: Value) => boolean): readonly Path[] {
  const paths: Path[] = [];
  walkValue(value, (path, part) => {
    const isFound = test(path, part);
    if (isFound) paths.push(path);
    return !isFound;
  });
  return paths;
}

/** By key or position, whatever the marks. */
export function elementsOf(value: Value): ReadonlyMap<string | number, Value> {
  if (value.kind !== "known") return new Map();
  return value.raw instanceof Map ? value.raw : new Map(Array.isArray(value.raw) ? value.raw.entries() : []);
}
