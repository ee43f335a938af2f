import type { ResourceInstanceChange } from "./plan.js";

/** When the apply makes a conditional change, such as "only if zone changes". Undefined for other changes. */
export function formatCondition({ condition, requiredReplace }: ResourceInstanceChange): string | undefined {
  if (condition === undefined) return undefined;
  if (condition === "objectIsGone") return "only if it is really gone";
  // The keys further down a path may be secret.
  const names = new Set(requiredReplace.flatMap(([step]) => (step?.kind === "attribute" ? [step.name] : [])));
  return `only if ${[...names].sort().join(" or ")} changes`;
}
