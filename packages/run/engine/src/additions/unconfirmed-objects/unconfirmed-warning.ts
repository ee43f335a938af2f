import { abridge, type Diagnostic } from "@landform/diagnostics";
import { formatObject, type Plan, unconfirmedChanges } from "@landform/plan";
import { unconfirmedObjects } from "@landform/state";
import { warningAt } from "../../diagnostics.js";

const mostLines = 50;

/**
 * A plan's warning about the objects that an earlier apply found missing or different from their configuration. Without
 * it they could go unnoticed, because the plan may show no change for them.
 */
export function unconfirmedWarning(plan: Plan): Diagnostic {
  const covered = new Set(unconfirmedChanges(plan).map(formatObject));
  const lines = Array.from(unconfirmedObjects(plan.previousRunState), ([address, { attributes }]) => {
    const finding = attributes.length === 0 ? "was gone" : `differed in ${attributes.join(", ")}`;
    return `  ${address}: ${finding}`;
  });
  const outcome = plan.exact === true ? "warns" : "fails";
  const detail = [
    "An earlier apply found that these objects were missing or did not match their configuration:",
    abridge(lines, mostLines).join("\n"),
    covered.size === 0
      ? "This plan does not check them. An apply that includes them does."
      : `An apply that does not destroy them refreshes them at its end, and ${outcome} unless they match their configuration.`,
  ].join("\n\n");
  const extra = { kind: "unconfirmedObjects", checksAll: covered.size === lines.length } as const;
  return { ...warningAt(undefined, "Objects are unconfirmed", detail), extra };
}
