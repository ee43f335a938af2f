// What an apply has found out about the members of a rollout.

import { type AbsResourceInstance, formatAbsResourceInstance, matchedSteps, parsePattern } from "@landform/addrs";
import { type HealthRecord, isHealthRecord, type State, type StateRecords } from "@landform/state";
import type { Plan } from "./plan.js";

export type { FailedUpdate, HealthRecord } from "@landform/state";

export type HealthRecords = StateRecords<HealthRecord>;

/** The health records of `state`. A resource whose check result is a failure counts as having a failed condition. */
export function readHealthRecords({ records, checkResults = [] }: State): HealthRecords {
  const health = new Map(Array.from(records ?? [], ([address, own]) => [address, own.filter(isHealthRecord)]));
  const checked = checkResults.flatMap(({ objectKind, objects = [] }) => (objectKind === "resource" ? objects : []));
  for (const { address, status } of checked) {
    if (status !== "fail" && status !== "error") continue;
    const others = health.get(address)?.filter(({ kind }) => kind !== "failedCondition") ?? [];
    health.set(address, [...others, { kind: "failedCondition" }]);
  }
  return new Map([...health].filter(([, own]) => own.length > 0));
}

/** Whether a `-target` of the plan names the object itself. That is how a person confirms that a failed member works. */
export function isNamedByTarget(address: AbsResourceInstance, { targets }: Pick<Plan, "targets">): boolean {
  return targets.some((text) => {
    const pattern = parsePattern(text);
    return pattern !== undefined && matchedSteps(pattern, address) > 0;
  });
}

/** Whether applying `plan` ends the record of a failed update or deletion, although the object has no change. */
export function confirmsMember(plan: Plan): boolean {
  if (plan.mode !== "normal" || plan.targets.length === 0 || plan.lifecycleRules === undefined) return false;
  const records = readHealthRecords(plan.previousRunState);
  const isFailedChange = ({ kind }: HealthRecord) => kind === "failedUpdate" || kind === "failedDeletion";
  return plan.changes.some(
    ({ address }) =>
      records.get(formatAbsResourceInstance(address))?.some(isFailedChange) && isNamedByTarget(address, plan),
  );
}
