import type { LifecycleRuleConfig } from "@landform/config";
import { asString } from "@landform/cty";
import { parseDuration } from "@landform/diagnostics/go-time";
import type { LifecycleRule } from "@landform/plan";
import { invalidRule, type RuleScope } from "./rule-scope.js";

const nanosecondsPerMs = 1e6;

/** Validation leaves out what depends on a variable. */
export function evaluateTakes({ takes }: LifecycleRuleConfig, scope: RuleScope): Pick<LifecycleRule, "takesMs"> {
  const value = takes && scope.evaluate(takes, scope.names);
  if (takes === undefined || value === undefined) return {};
  const isText = value.kind === "known" && value.type.kind === "string";
  const nanoseconds = isText ? parseDuration(asString(value)) : undefined;
  if (typeof nanoseconds === "bigint" && nanoseconds >= 0n) return { takesMs: Number(nanoseconds) / nanosecondsPerMs };
  const detail =
    '"takes" estimates how long a change of the object lasts. Write a positive duration with a unit, such as "45s", "9m" or "1h30m".';
  scope.diags.add(invalidRule(takes.range, detail));
  return {};
}
