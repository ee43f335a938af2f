// An explanation has no values. A copy of a secret can still be a key in its paths and names, or be written in its source text.

import { attributeStep, markAtPaths, type Path, type Value, walkValue } from "@landform/cty";
import type { SourceLookup, SourceRange } from "@landform/diagnostics";
import type { Explainer } from "@landform/engine";
import {
  type Cause,
  createSecretMasker,
  isPlainWord,
  type Origin,
  type ResourceInstanceChange,
  type SecretMasker,
  showsSecretKey,
  type Written,
} from "@landform/plan";

/** An explainer that names no key with one of `secrets`, except in `addresses`, and lets no source text with one be quoted. */
export function withoutSecrets(
  explainer: Explainer,
  secrets: readonly string[],
  addresses: readonly string[],
  sources: SourceLookup,
): Explainer {
  const masker = createSecretMasker(secrets);
  const inNames = createSecretMasker(
    secrets.filter((secret) => !isPlainWord(secret)),
    addresses,
  );
  const origin = (each: Origin): Origin => ({
    ...each,
    name: beforeSecretKey(each.name, inNames),
    from: each.from.map(origin),
  });
  const written = (each: Written): Written => ({
    ...each,
    origins: each.origins.map(origin),
    ...(masker.hasSecret(firstLineOf(each.range, sources)) && { mayBeSecret: true }),
  });
  const cause = (each: Cause): Cause => {
    switch (each.kind) {
      case "new":
        return each.repetition ? { ...each, repetition: written(each.repetition) } : each;
      case "triggered":
        return { ...each, trigger: written(each.trigger) };
      case "attribute":
      case "noPlace":
        return each.written ? { ...each, written: written(each.written) } : each;
      case "readLater":
        return { ...each, waitsFor: each.waitsFor.map(origin) };
      default:
        return each;
    }
  };
  return {
    resource: (change) => ({ change, causes: explainer.resource(markSecretKeys(change, masker)).causes.map(cause) }),
    output(change) {
      const explanation = explainer.output(change);
      return explanation.written ? { ...explanation, written: written(explanation.written) } : explanation;
    },
  };
}

const sensitive: ReadonlySet<string> = new Set(["sensitive"]);

/** As in a plan's text, an attribute with a secret key on one side is sensitive on both: the other has the previous secret. */
function markSecretKeys(resource: ResourceInstanceChange, masker: SecretMasker): ResourceInstanceChange {
  const { change } = resource;
  const names = [change.before, change.after].flatMap((object) => attributesWithSecretKeys(object, masker));
  if (names.length === 0) return resource;
  const paths = names.map((name) => ({ path: [attributeStep(name)], marks: sensitive }));
  const isOutside = ([first]: Path): boolean => first?.kind !== "attribute" || !names.includes(first.name);
  return {
    ...resource,
    requiredReplace: resource.requiredReplace.map((path) => (isOutside(path) ? path : path.slice(0, 1))),
    change: { ...change, before: markAtPaths(change.before, paths), after: markAtPaths(change.after, paths) },
  };
}

function attributesWithSecretKeys(object: Value, masker: SecretMasker): readonly string[] {
  const names: string[] = [];
  walkValue(object, ([first], part) => {
    if (first?.kind === "attribute" && showsSecretKey(part, masker)) names.push(first.name);
    return first === undefined;
  });
  return names;
}

/** `local.passwords` for `local.passwords["a secret"].user`. */
function beforeSecretKey(name: string, { maskMessage }: SecretMasker): string {
  const masked = maskMessage(name);
  if (masked === name) return name;
  return masked.slice(0, masked.indexOf("(sensitive value)")).replace(/\.[\w-]*$|\[(?:"(?:[^"\\]|\\.)*|\d*)$/, "");
}

/** The part of `range` that a view quotes. */
function firstLineOf({ filename, start, end }: SourceRange, sources: SourceLookup): string {
  const line = sources.source(filename)?.linesAround(start.byte, start.byte);
  return line ? Buffer.from(line.code).toString("utf8", start.byte - line.startByte, end.byte - line.startByte) : "";
}
