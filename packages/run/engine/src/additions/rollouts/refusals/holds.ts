// After a failed update or deletion, a cluster member may be down while the next plan has neither a change nor a health
// check for it. Such a member is "stuck", and the rollout must not take further members down.

import { formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import { abridge, type Diagnostic, memoize } from "@landform/diagnostics";
import { commandFor, shellWord } from "@landform/dialect";
import { type HealthRecord, isNamedByTarget, type Plan, readHealthRecords } from "@landform/plan";
import { declaredBlocks } from "../../../declared-blocks.js";
import { errorAt } from "../../../diagnostics.js";
import type { OperationContext } from "../../../operation.js";
import { blockNameOf } from "../../common/changed-blocks.js";
import { type AssessedFleet, type AssessedMember, isDisturbed, isInterrupted } from "../members/assess-fleets.js";
import { mayHaveTakenEffect } from "../members/failed-updates.js";
import type { Part } from "../members/fleets.js";
import { recordsOf } from "../members/records-of.js";
import { changesAtOnce } from "../members/waves.js";
import { unreadBlocks } from "./unread-checks.js";

/**
 * An object whose last change failed and may have taken its cluster member out of service. The plan neither retries the
 * change nor checks the member.
 */
export interface StuckPart {
  readonly member: AssessedMember;
  readonly part: Part;
}

type Context = Pick<OperationContext, "config" | "dialect">;

/**
 * Report the members that may be down after a failed change. The result is an error if the plan would change other
 * existing members. Otherwise it is a warning, until the user confirms with `-target` that the member works.
 */
export function findHold(fleet: AssessedFleet, plan: Plan, context: Context): Diagnostic | undefined {
  const all = stuckParts(fleet, plan, context.config);
  const isNamed = ({ change }: Part) => isNamedByTarget(change.address, plan);
  const unconfirmed = all.filter(({ part }) => !isNamed(part));
  const others = changesAtOnce(fleet) ? [] : fleet.members.filter((each) => isDisturbed(each) && !isInterrupted(each));
  // Only a `-target` that names the failed object and no other changing member confirms that it works. Such a target
  // may also pull in a dependency, like a seed node, which is allowed because the target does not name it.
  const isHeld = unconfirmed.length > 0 ? others.length > 0 : others.some(({ parts }) => parts.some(isNamed));
  if (isHeld && all.length > 0)
    return errorAt(undefined, `Rollout of ${fleet.rule.pattern.text} is held`, describeStuck(all, context));
  const error = unconfirmedMembers(fleet, plan, context);
  return error && { ...error, severity: "warning" };
}

/**
 * The error that ends an apply while a member may still be down after an earlier failed change. Without it, a retry
 * that does nothing for the member would look like a success.
 */
export function unconfirmedMembers(fleet: AssessedFleet, plan: Plan, context: Context): Diagnostic | undefined {
  const stuck = stuckParts(fleet, plan, context.config).filter(
    ({ part }) => !isNamedByTarget(part.change.address, plan),
  );
  if (stuck.length === 0) return undefined;
  return errorAt(undefined, `A member of ${fleet.rule.pattern.text} may be down`, describeStuck(stuck, context));
}

function describeStuck(stuck: readonly StuckPart[], { dialect }: Context): string {
  const names = abridge(
    stuck.map(({ part }) => formatAbsResourceInstance(part.change.address)),
    10,
  ).join(", ");
  const targets = [...new Set(stuck.flatMap(targetsFor))].map((address) => `-target=${shellWord(address)}`);
  return `The last change of ${names} has failed, and may have taken that member out of service. This plan would not try it again, and no health check shows whether it works.\n\nRevert or correct its configuration, and the next rollout starts with it. If it works by now, confirm that with:\n\n  ${commandFor(dialect.target)} apply ${targets.join(" ")}`;
}

export function stuckParts(fleet: AssessedFleet, plan: Plan, root: ModuleNode): readonly StuckPart[] {
  const records = readHealthRecords(plan.previousRunState);
  if (records.size === 0 || fleet.checks.length > 0 || hasPassedChecks(fleet, plan, root)) return [];
  const blockOf = ({ change }: Part) => blocksByName(root).get(blockNameOf(change));
  const isStuck = (part: Part) =>
    part.change.change.action === "no-op" &&
    recordsOf(part.change, records).some((record) => mayHaveStopped(record, part, blockOf(part)));
  return fleet.members
    .filter(({ parts }) => !parts.some((part) => isPendingCheck(part, blockOf(part))))
    .flatMap((member) => member.parts.filter(isStuck).map((part) => ({ member, part })));
}

/** Whether a data source in `rollout_with` was read successfully during planning, which shows that the members work. */
function hasPassedChecks(fleet: AssessedFleet, plan: Plan, root: ModuleNode): boolean {
  return plan.targets.length + plan.excludes.length === 0 && unreadBlocks(fleet, plan, root).length > 0;
}

function mayHaveStopped(record: HealthRecord, { change }: Part, block: ResourceConfig | undefined): boolean {
  if (record.kind === "failedUpdate") return mayHaveTakenEffect(record, change.change.before);
  // A refresh shows whether the object survived a failed deletion. It does not show whether a destroy-time provisioner
  // has stopped a service that a creation-time provisioner had started.
  return record.kind === "failedDeletion" && hasProvisioner(block, "create") && hasProvisioner(block, "destroy");
}

/**
 * Whether applying this change shows that its member works: it reads a data source, checks a postcondition, or runs a
 * creation-time provisioner. Merely creating an object, such as a local file, shows nothing.
 */
function isPendingCheck({ change: { change } }: Part, block: ResourceConfig | undefined): boolean {
  if (change.action === "read") return true;
  if (block === undefined || change.action === "no-op") return false;
  return block.postconditions.length > 0 || (change.action !== "update" && hasProvisioner(block, "create"));
}

function hasProvisioner(block: ResourceConfig | undefined, when: "create" | "destroy"): boolean {
  return block?.provisioners.some((provisioner) => provisioner.when === when) === true;
}

/**
 * The `-target` addresses with which the user confirms that a member works. They include the member's own address,
 * because targeting only its `rollout_with` object would select all instances of the blocks that this object depends
 * on.
 */
function targetsFor({ member, part }: StuckPart): readonly string[] {
  const siblings = part.isSibling ? member.parts.filter(({ isSibling }) => isSibling) : [];
  return [member.address, ...siblings.map(({ change }) => formatAbsResourceInstance(change.address))];
}

const blocksByName = memoize(
  (root: ModuleNode): ReadonlyMap<string, ResourceConfig> =>
    new Map(declaredBlocks(root).map(({ address, config }) => [formatConfigResource(address), config])),
);
