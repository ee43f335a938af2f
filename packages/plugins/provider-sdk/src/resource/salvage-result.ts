import type { Value } from "@landform/cty";
import { hasMembers } from "../schema/collection-types.js";
import type { Model } from "../schema/model.js";
import { holdsUnknown } from "../schema/plain.js";
import type { EncodeProblem } from "../schema/value-type.js";
import type { SchemaDefinition } from "../schema/view.js";
import { withoutWriteOnly } from "./plan-object.js";

/**
 * What can be stored of a result that does not match the schema, so that the object is not forgotten. A wrong part is
 * converted if that is possible, as for a numeric ID. Otherwise it takes its value in `fallback`, or null.
 */
export function salvageResult<S extends SchemaDefinition>(
  model: Model<S>,
  result: unknown,
  fallback: unknown,
): Value | undefined {
  const replacements = new Map<string, unknown[]>();
  let repaired = result;
  for (;;) {
    const encoded = model.encode(repaired);
    if (encoded.kind !== "encodeProblem") return withoutWriteOnly(model.planShape, encoded);
    const { path } = encoded;
    const place = JSON.stringify(path);
    const untried =
      replacements.get(place) ??
      [converted(partAt(repaired, path)), partAt(fallback, path), null].filter(
        (part) => part !== undefined && !holdsUnknown(part),
      );
    if (path.length === 0 || untried.length === 0) return undefined;
    replacements.set(place, untried.slice(1));
    repaired = withPart(repaired, path, untried[0]);
  }
}

function converted(part: unknown): unknown {
  if (typeof part === "string") return String(Number(part)) === part ? Number(part) : undefined;
  return ["number", "bigint", "boolean"].includes(typeof part) ? String(part) : undefined;
}

function partAt(whole: unknown, path: EncodeProblem["path"]): unknown {
  return path.reduce<unknown>((part, step) => Reflect.get(Object(part), step), whole);
}

function withPart(whole: unknown, [step, ...rest]: EncodeProblem["path"], part: unknown): unknown {
  if (step === undefined) return part;
  if (Array.isArray(whole)) return whole.map((item, index) => (index === step ? withPart(item, rest, part) : item));
  return hasMembers(whole) ? { ...whole, [step]: withPart(whole[step], rest, part) } : whole;
}
