// `import()` and `require` give `undefined` for a missing export. That is right for an optional one, so it is no error.
import { didYouMean } from "@landform/hcl";
import { shared } from "../api/shared.js";

/** Warn if `object` is the exports of one of the user's modules and lacks `key`, which `isRequired` or is nearly a name there. */
export function warnOfMissingExport(object: unknown, key: unknown, isRequired: boolean): void {
  if (typeof object !== "object" || object === null || typeof key !== "string") return;
  if (!Object.hasOwn(object, "__esModule") || key in object || key === "then") return;
  const suggestion = didYouMean(key, Object.keys(object));
  if (!isRequired && suggestion === "") return;
  shared.scopes
    .getStore()
    ?.collector.warn(
      "Export not found",
      `The module has no export named "${key}", so this is undefined.${suggestion} If it is optional, give it a default in a pattern, or test for it with "in".`,
    );
}
