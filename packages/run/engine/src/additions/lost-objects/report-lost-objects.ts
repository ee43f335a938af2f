import { abridge, type Diagnostic } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import { formatObject, type ResourceInstanceChange } from "@landform/plan";
import { errorAt, warningAt } from "../../diagnostics.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { type Damage, formatDamage } from "../common/find-damage.js";
import { acceptAdvice } from "../common/list-unconfirmed.js";

export interface LostObject {
  readonly change: ResourceInstanceChange;
  /** The replaced or vanished object that the lost object refers to. */
  readonly parent: ResourceInstanceChange;
  readonly damage: Damage;
}

const mostLines = 50;

/**
 * Report the objects that are gone or changed after a replacement. This is an error, or a warning if the plan has
 * `exact = true` or its next round will restore them.
 *
 * A read shows neither why an object vanished nor whether it holds data. So the message claims no cause, and does not
 * suggest a `replace_triggered_by`.
 */
export function reportLostObjects(
  lost: readonly LostObject[],
  run: ApplyRun,
  hasFailed: boolean,
): readonly Diagnostic[] {
  if (lost.length === 0) return [];
  const { plan, context } = run;
  const isRound = plan.deferred.length > 0;
  // The next round restores the objects only if it refreshes them all, and it uses the same refresh options as this
  // one.
  const isRestoredNext = isRound && plan.isLastRound !== true && hasReadAll(run) && !hasFailed && !run.isStopping();
  const command = `${commandFor(context.dialect.target)} apply${isRound ? " -rounds" : ""}`;
  const addresses = lost.map(({ change }) => formatObject(change));
  const parents = new Set(lost.map(({ parent }) => formatObject(parent)));
  for (const address of addresses) parents.delete(address);
  const detail = [
    `After the replacement of ${abridge([...parents], 5).join(", ")}, a refresh of the dependent objects shows:`,
    abridge(
      lost.map(({ change, damage }) => formatDamage(formatObject(change), damage)),
      mostLines,
    ).join("\n"),
    isRestoredNext
      ? "The next round plans to make them match the configuration."
      : `To make them match the configuration, apply again with the same variables${hasReadAll(run) ? "" : ", and with a full refresh"}:\n\n  ${command}\n\n${acceptAdvice(addresses, run)}`,
    'If this happens with every replacement, see "Objects that vanish with a replaced parent" in the guide docs/guides/protecting-resources.md.',
  ].join("\n\n");
  const isAnyGone = lost.some(({ damage }) => damage.kind === "gone");
  const summary = isAnyGone ? "Objects were lost with a replaced object" : "Objects differ after a replacement";
  const diagnosticAt = plan.exact === true || isRestoredNext ? warningAt : errorAt;
  return [{ ...diagnosticAt(undefined, summary, detail), extra: { kind: "lost-objects", addresses } }];
}

export function hasReadAll({ plan }: ApplyRun): boolean {
  return plan.skippedRefresh !== true && plan.unreadObjects === undefined;
}
