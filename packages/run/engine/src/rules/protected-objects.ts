import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { isForgettingReplace, isReplace, type ResourceInstanceChange, ruleMatches } from "@landform/plan";
import { errorAt, warningAt } from "../diagnostics.js";
import type { EvaluatedRule } from "./evaluate-rules.js";

/**
 * An error for each change that destroys an object which a rule protects, at its old or new address. The finished list of
 * changes is checked, so the reason for the destruction cannot matter. A deposed object has been replaced already.
 */
export function protectedObjects(
  rules: readonly EvaluatedRule[],
  changes: readonly ResourceInstanceChange[],
  dialect: Dialect,
): readonly Diagnostic[] {
  const protecting = rules.filter(({ preventDestroy }) => preventDestroy);
  if (protecting.length === 0) return [];
  const summary = hasFeature(dialect, "rewordedLifecycleSummaries")
    ? "Resource instance cannot be destroyed"
    : "Instance cannot be destroyed";
  return changes.flatMap(({ address, previousAddress, deposedKey, change: { action } }) => {
    if (deposedKey !== undefined) return [];
    const now = protecting.find((rule) => ruleMatches(rule, address));
    const rule = now ?? protecting.find((each) => ruleMatches(each, previousAddress));
    if (rule === undefined) return [];
    const name = formatAbsResourceInstance(address);
    if (action === "delete" || (isReplace(action) && !isForgettingReplace(action))) {
      const detail = `This plan would destroy ${name}, which the lifecycle rule ${rule.pattern.text} protects. Undo the change that removes or replaces it, leave it out of the plan with -exclude, or change the rule if the object should go.`;
      return [errorAt(rule.config.range, summary, detail)];
    }
    if (now !== undefined) return [];
    const detail = `${formatAbsResourceInstance(previousAddress)} moves to ${name}, where no rule protects it. Change the pattern to keep it protected.`;
    return [warningAt(rule.config.range, "Object moves out of a lifecycle rule", detail)];
  });
}
