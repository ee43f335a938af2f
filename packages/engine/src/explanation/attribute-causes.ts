import { containsMark, hasMark, isWhollyKnown, type Path, type Value } from "@landform/cty";
import { type AttributeCause, type Cause, isReplace, type Written } from "@landform/plan";
import { attributeAtPath, markSensitive } from "@landform/schema";
import { writtenAt } from "../evaluate/written-argument.js";
import { valueAt } from "../resource/value-at.js";
import { differingPaths, overlap } from "./differing-paths.js";
import type { Explaining } from "./explaining.js";
import { findOrigins, traceExpression } from "./find-origins.js";

/**
 * Why an object gets other values: the attributes that the configuration speaks of, that somebody else changed, or that
 * the provider can't change, and arguments that get a default. What only follows from that is told as a whole, and not at
 * all when all of it is new.
 */
export function attributeCauses(explaining: Explaining): readonly Cause[] {
  const { change } = explaining.change;
  const { schema, changes } = explaining;
  // The keys of a sensitive map are secret too, and a saved plan need not have the marks of the schema.
  const paths = differingPaths(change.before, schema ? markSensitive(change.after, schema) : change.after);
  const outside = changes.driftOf(explaining.change)?.change;
  const drifted = outside === undefined ? [] : differingPaths(outside.before, outside.after);
  const forcing = explaining.change.requiredReplace.filter((path) => !paths.some((other) => overlap(path, other)));
  const all = [...paths, ...forcing].map((path) => attributeCause(path, drifted, explaining));
  const isNew = isReplace(change.action);
  const isCause = ({ path, written, forcesReplacement, changedOutside }: AttributeCause) =>
    written !== undefined ||
    forcesReplacement ||
    (!isNew && (changedOutside || valueAt(change.after, path)?.kind === "null"));
  const evident = all.filter(isCause);
  const defaulted = isNew ? [] : all.filter((cause) => !isCause(cause) && isDefault(cause, explaining));
  const direct = new Set([...evident, ...defaulted]);
  const causes: Cause[] = [...direct].sort((a, b) => Number(b.forcesReplacement) - Number(a.forcesReplacement));
  const computed = all.filter((cause) => !direct.has(cause)).map(({ path }) => path);
  if (computed.length > 0 && !isNew) causes.push({ kind: "computed", paths: computed });
  return causes.length === 0 && !isNew ? [{ kind: "sensitivity" }] : causes;
}

/**
 * Does an argument that is not written get a known value? A plan does not have the previous configuration, so a deleted
 * argument that falls back to its default looks like one that follows others, as `tags_all` follows `tags`.
 */
function isDefault({ path, isUnknown }: AttributeCause, { schema }: Explaining): boolean {
  const enclosing = path.map((_, index) => schema && attributeAtPath(schema, path.slice(0, index + 1)));
  return !isUnknown && enclosing.findLast((attribute) => attribute !== undefined)?.optional === true;
}

function attributeCause(path: Path, drifted: readonly Path[], explaining: Explaining): AttributeCause {
  const { change } = explaining;
  const written = traceAttribute(path, explaining);
  return {
    kind: "attribute",
    path,
    isSensitive:
      isSecretInSchema(path, explaining) ||
      isSecretAt(change.change.before, path) ||
      isSecretAt(change.change.after, path),
    forcesReplacement: change.requiredReplace.some((other) => overlap(path, other)),
    isUnknown: isUnknownAt(change.change.after, path),
    changedOutside: drifted.some((other) => overlap(path, other)),
    ...(written && { written }),
  };
}

function traceAttribute(path: Path, explaining: Explaining): Written | undefined {
  const { change, place, sources, schema } = explaining;
  const attribute = schema && attributeAtPath(schema, path);
  if (attribute?.computed === true && attribute.optional !== true) return undefined;
  const [first] = path;
  const found = place && writtenAt(place.block.body, path);
  if (place === undefined || found === undefined || first?.kind !== "attribute") return undefined;
  if (found.part !== undefined) return traceExpression(found.part, place, explaining);
  const references = sources.ofResource(place, change.address.resource, first.name);
  return { range: found.range, origins: findOrigins(references, explaining) };
}

/** A write-only argument has no value in a plan that could be marked. */
function isSecretInSchema(path: Path, { schema }: Explaining): boolean {
  return path.some((_, index) => {
    const attribute = schema && attributeAtPath(schema, path.slice(0, index + 1));
    return attribute?.sensitive === true || attribute?.writeOnly === true;
  });
}

/** Is any of it marked, or what it is a part of? */
function isSecretAt(value: Value, path: Path): boolean {
  const isMarked = path.some((_, length) => {
    const outer = valueAt(value, path.slice(0, length));
    return outer !== undefined && hasMark(outer, "sensitive");
  });
  const found = valueAt(value, path);
  return isMarked || (found !== undefined && containsMark(found, "sensitive"));
}

function isUnknownAt(value: Value, path: Path): boolean {
  const found = valueAt(value, path);
  return found !== undefined && !isWhollyKnown(found);
}
