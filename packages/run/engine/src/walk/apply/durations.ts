import { type Plan, type ResourceInstanceChange, statedDuration } from "@landform/plan";
import type { OperationContext } from "../../operation.js";
import { providerFacts } from "../../providers/provider-facts.js";

/** About how long a change takes, in milliseconds. Zero if nothing says so. */
export type DurationOf = (change: ResourceInstanceChange) => number;

/** The `takes` of the user's rules, or else the built-in one of the type. */
export function expectedDurations(
  { lifecycleRules = [] }: Plan,
  { exact, parallelism }: Pick<OperationContext, "exact" | "parallelism">,
): DurationOf {
  const rules = lifecycleRules.filter(({ takesMs }) => takesMs !== undefined);
  // With one place, no order is faster than another.
  const usesBuiltIn = exact !== true && parallelism > 1;
  return (change) => statedDuration(rules, change.address) ?? (usesBuiltIn ? builtInDuration(change) : 0);
}

function builtInDuration({ address: { resource }, provider }: ResourceInstanceChange): number {
  const minutes = providerFacts(provider.provider)?.takesMinutes?.[resource.type];
  return typeof minutes === "number" ? minutes * 60_000 : 0;
}
