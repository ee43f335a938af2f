import { formatAbsResourceInstance } from "@landform/addrs";
import { type AddressMove, movesOutOfRules, unprotectedMoveError } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import { isForgettingReplace, isReplace, type ResourceInstanceChange, ruleMatches } from "@landform/plan";
import { errorAt } from "../diagnostics.js";
import type { EvaluatedRule } from "./evaluate-rules.js";
import { findReimports, moveOf } from "./reimported-objects.js";

/**
 * An error for each change that destroys an object which a rule protects, at its old or new address. The finished list of
 * changes is checked, so the reason for the destruction cannot matter.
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
  return changes.filter(destroysObject).flatMap(({ address, previousAddress }) => {
    const rule =
      protecting.find((each) => ruleMatches(each, address)) ??
      protecting.find((each) => ruleMatches(each, previousAddress));
    if (rule === undefined) return [];
    const detail = `This plan would destroy ${formatAbsResourceInstance(address)}, which the lifecycle rule ${rule.pattern.text} protects. Undo the change that removes or replaces it, leave it out of the plan with -exclude, or change the rule if the object should go.`;
    return errorAt(rule.config.range, summary, detail);
  });
}

/**
 * An error for each rule that `moves` take objects out of, or `changes` that forget an object and import it again. The state
 * records a move even if the plan has no change for the object, as with `-refresh-only`. Only forgetting an object is
 * allowed, and `protectedObjects` reports destroying it.
 */
export function unprotectedMoves(
  rules: readonly EvaluatedRule[],
  moves: readonly AddressMove[],
  changes: readonly ResourceInstanceChange[],
): readonly Diagnostic[] {
  const protecting = rules.filter(({ preventDestroy }) => preventDestroy).map(({ config }) => config);
  if (protecting.length === 0) return [];
  const renames = [...moves, ...findReimports(changes).map(moveOf)];
  if (renames.length === 0) return [];
  const ending = changes.filter((each) => destroysObject(each) || each.change.action === "forget");
  const gone = new Set(ending.map(({ address }) => formatAbsResourceInstance(address)));
  const kept = renames.filter(({ to }) => !gone.has(formatAbsResourceInstance(to)));
  return Array.from(movesOutOfRules(kept, protecting, protecting), ([rule, own]) => unprotectedMoveError(rule, own));
}

/**
 * `changes` with the addresses that their objects have in the stored state. A destroy plan's changes do not show moves, nor
 * does the import of an object that the plan forgets.
 */
export function withStoredAddresses(
  changes: readonly ResourceInstanceChange[],
  moved: readonly AddressMove[],
): readonly ResourceInstanceChange[] {
  const renames = [...moved, ...findReimports(changes).map(moveOf)];
  if (renames.length === 0) return changes;
  const oldAddresses = new Map(renames.map(({ from, to }) => [formatAbsResourceInstance(to), from]));
  return changes.map((change) => {
    const previousAddress = oldAddresses.get(formatAbsResourceInstance(change.address));
    return previousAddress === undefined ? change : { ...change, previousAddress };
  });
}

/** Whether a change destroys the current object of a managed resource. A deposed object has been replaced already. */
export function destroysObject({ address, deposedKey, change: { action } }: ResourceInstanceChange): boolean {
  if (address.resource.mode !== "managed" || deposedKey !== undefined) return false;
  return action === "delete" || (isReplace(action) && !isForgettingReplace(action));
}
