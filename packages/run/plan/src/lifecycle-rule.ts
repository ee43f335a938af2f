import { type AbsResourceInstance, type AddressPattern, formatInstanceKey, matchesPattern } from "@landform/addrs";
import type { Plan } from "./plan.js";

/** A `lifecycle` block of `landform.hcl`, as it was evaluated for a plan. */
export interface LifecycleRule {
  readonly pattern: AddressPattern;
  readonly ignoreChanges: readonly IgnoredPath[] | "all";
  readonly preventDestroy: boolean;
  readonly createBeforeDestroy: boolean;
  /** Only planning needs it, so a saved plan does not have it. */
  readonly allowSharedDestroy?: boolean;
  /** `rollout` and `rollout_with`. */
  readonly rollout?: { readonly size: number; readonly with: readonly AddressPattern[] };
  /** `takes`: about how long a change of a matching object takes. It only affects the order of an apply. */
  readonly takesMs?: number;
}

/** A part of a resource, such as `rule[*].tags["a"]`. */
export type IgnoredPath = readonly IgnoredStep[];
export type IgnoredStep =
  | { readonly kind: "attribute"; readonly name: string }
  | { readonly kind: "index"; readonly key: string | number }
  | { readonly kind: "splat" };

export function formatIgnoredPath(path: IgnoredPath): string {
  const steps = path.map((step) => {
    if (step.kind === "attribute") return `.${step.name}`;
    return step.kind === "index" ? formatInstanceKey(step.key) : "[*]";
  });
  return steps.join("").slice(1);
}

/** Rules never apply to data sources. */
export function ruleMatches({ pattern }: LifecycleRule, address: AbsResourceInstance): boolean {
  return address.resource.mode === "managed" && matchesPattern(pattern, address);
}

/** The longest `takes` among the rules that match, in milliseconds. Undefined if there is none. */
export function statedDuration(rules: readonly LifecycleRule[], address: AbsResourceInstance): number | undefined {
  let longest: number | undefined;
  for (const rule of rules)
    if (rule.takesMs !== undefined && ruleMatches(rule, address)) longest = Math.max(longest ?? 0, rule.takesMs);
  return longest;
}

/** The settings that are turned on, as in `ignore_changes = [tags], prevent_destroy`. Empty if there are none. */
export function formatRuleSettings({ ignoreChanges, preventDestroy, createBeforeDestroy }: LifecycleRule): string {
  const ignored = ignoreChanges === "all" ? "all" : `[${ignoreChanges.map(formatIgnoredPath).join(", ")}]`;
  return [
    ...(ignoreChanges.length > 0 ? [`ignore_changes = ${ignored}`] : []),
    ...(preventDestroy ? ["prevent_destroy"] : []),
    ...(createBeforeDestroy ? ["create_before_destroy"] : []),
  ].join(", ");
}

/** A sentence for each rule that sets something for an object of the plan. */
export function describeRules({ lifecycleRules = [], changes }: Plan): readonly string[] {
  return lifecycleRules.flatMap((rule) => {
    const settings = formatRuleSettings(rule);
    const count = changes.filter(
      ({ address, deposedKey }) => deposedKey === undefined && ruleMatches(rule, address),
    ).length;
    if (settings === "" || count === 0) return [];
    return `The lifecycle rule ${rule.pattern.text} applies to ${count} ${count === 1 ? "object" : "objects"}: ${settings}.`;
  });
}
