import type { Type, Value } from "@landform/cty";
import { withoutChanges } from "./changed-arguments.js";
import type { Report } from "./report.js";
import { withoutWriteOnly, writtenAs } from "./resource/plan-object.js";
import type { Likeness, Model } from "./schema/model.js";
import type { SchemaDefinition } from "./schema/view.js";

/**
 * The value to store for a hook's result, written as in `like` where it means the same. `completed` is the result with
 * the omitted attributes that are kept. Reports a result that does not match the schema, and returns undefined.
 */
export function encodeResult<S extends SchemaDefinition>(
  model: Model<S>,
  result: unknown,
  report: Report,
  like?: Likeness,
  completed: unknown = result,
): Value | undefined {
  const encoded = model.encode(completed, like && withoutChanges(model, like, Object(result), report));
  if (encoded.kind !== "encodeProblem") {
    warnOfOtherSpellings(Object(result), model.type, report);
    warnOfWrapper(Object(result), model.type, report);
    const stored = withoutWriteOnly(model.planShape, encoded);
    return like === undefined ? stored : writtenAs(model.planShape, stored, like.value);
  }
  const place = encoded.path.length === 0 ? "The object" : `"${encoded.path.join(".")}"`;
  return report.error(
    "Invalid provider result",
    `${place} is not what its schema says: ${encoded.message}. This is a bug in the provider.`,
  );
}

/** Warn of the computed attributes that a result omits, and whose stored values could not be kept. */
export function warnOfLost(names: Iterable<string>, report: Report): void {
  for (const name of names)
    report.warning(
      "Incomplete provider result",
      `The result omits "${name}", so its stored value is cleared. The provider should return the prior value to keep it, or null to clear it.`,
    );
}

/** The schema selects what is stored, so that a hook can return a service's answer. A member such as `createdAt` was meant to be kept. */
function warnOfOtherSpellings(result: Readonly<Record<string, unknown>>, type: Type, report: Report): void {
  if (type.kind !== "object") return;
  for (const key of Object.keys(result)) {
    if (type.attributes.has(key) || result[key] === undefined) continue;
    const name = key.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, "_").toLowerCase();
    if (type.attributes.has(name) && result[name] === undefined)
      report.warning(
        "Incomplete provider result",
        `The result has "${key}" but no "${name}", which is therefore not set. This is a bug in the provider.`,
      );
  }
}

/** The members in which HTTP clients and other tools' providers put the object itself. */
const wrappers = ["body", "data", "outs", "props", "result"];

function warnOfWrapper(result: Readonly<Record<string, unknown>>, type: Type, report: Report): void {
  if (type.kind !== "object") return;
  const missing = [...type.attributes.keys()].filter((name) => result[name] === undefined);
  const wrapper = wrappers.find(
    (key) =>
      !type.attributes.has(key) &&
      typeof result[key] === "object" &&
      missing.some((name) => result[key] instanceof ReadableStream || Object.hasOwn(Object(result[key]), name)),
  );
  if (wrapper === undefined) return;
  report.warning(
    "Incomplete provider result",
    `The result has attributes inside of "${wrapper}", which are therefore not set. Return the object itself. This is a bug in the provider.`,
  );
}
