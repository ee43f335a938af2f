import { formatAbsResourceInstance } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import {
  type HealthRecord,
  type HealthRecords,
  isNamedByTarget,
  type Plan,
  type ResourceInstanceChange,
  readHealthRecords,
} from "@landform/plan";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import type { Vertex } from "../../../graph/vertex.js";
import type { Findings } from "../../../resource/findings.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import type { Executor } from "../../../walk/apply/apply-vertex.js";
import { type ChangeStep, isChange } from "../../../walk/apply/change-tally.js";
import {
  type AssessedFleet,
  type AssessedMember,
  isDisturbed,
  isInterrupted,
  isServing,
} from "../members/assess-fleets.js";
import { describeFailedUpdate } from "../members/failed-updates.js";
import { disturbsObject, type Part, pendingReads } from "../members/fleets.js";
import { isComplete, partlySelected } from "../members/left-out.js";
import { lostByLeavingMembers } from "../members/lost-by-leaving.js";
import { isMissing } from "../members/missing-parts.js";
import { hasRecord, recordsOf } from "../members/records-of.js";
import { needsGuard, type Wave } from "../members/waves.js";
import { stuckParts } from "../refusals/holds.js";
import { evaluateArguments } from "./evaluate-arguments.js";

/**
 * Tracks, during one apply, which changes and health checks of the cluster members have begun, failed or succeeded.
 * These records are stored in the state, and the next plan computes each member's health from them.
 */
export class HealthLog {
  /** The cluster members for which an update or a deletion has failed in this apply. */
  readonly failedChanges = new Set<AssessedMember>();
  readonly #fleets: readonly AssessedFleet[];
  readonly #plan: Plan;
  readonly #records = new Map<string, readonly HealthRecord[]>();
  readonly #memberOf = new Map<ResourceInstanceChange, AssessedMember>();
  /** For each cluster member, its steps that have not succeeded yet. */
  readonly #open = new Map<AssessedMember, Set<ChangeStep>>();

  constructor(fleets: readonly AssessedFleet[], plan: Plan) {
    this.#fleets = fleets;
    this.#plan = plan;
    const members = fleets.flatMap((fleet) => fleet.members);
    for (const member of members) for (const { change } of member.parts) this.#memberOf.set(change, member);
    this.#takeOver([...this.#memberOf.keys(), ...fleets.flatMap(({ checks }) => checks)]);
    // Record the objects that all members have lost. If the apply stops after creating them for some members, the next
    // plan would otherwise conclude that the other members are partly changed.
    for (const [{ change }, absence] of fleets.flatMap(({ absences }) => [...absences]))
      if (absence === "lostByAll") this.#add(change, { kind: "lostByAll" });
    for (const address of fleets.flatMap((fleet) => lostByLeavingMembers(fleet, plan)))
      this.#records.set(address, [{ kind: "lostByAll" }]);
    for (const member of members.filter(needsGuard)) this.recordServing(member);
  }

  /**
   * The health records to store in the state now. `starting` is the wave that is about to start. Its changes are
   * recorded as `begun`, and the checks of its new members as `unread`, in case the process is killed during the wave.
   */
  results(starting: Wave = []): HealthRecords {
    const records = new Map(this.#records);
    for (const { change } of starting.filter(isDisturbed).flatMap(({ parts }) => parts)) {
      if (disturbsObject(change)) records.set(nameOf(change), [...this.#get(change), { kind: "begun" }]);
    }
    for (const read of starting.filter(isBeingBuilt).flatMap(pendingReads))
      records.set(nameOf(read), [...this.#get(read), { kind: "unread" }]);
    return records;
  }

  /**
   * Wrap `execute` so that the success or failure of each member's steps is recorded. Use the result only for the final
   * run of a step, and not for the repeated reads between waves.
   */
  watch(
    execute: Executor,
    vertices: readonly Vertex[],
    run: ApplyRun,
    earlyCreations?: ReadonlySet<ResourceInstanceChange>,
  ): Executor {
    const checks = new Set(this.#fleets.flatMap((fleet) => fleet.checks));
    for (const step of vertices.filter(isChange)) {
      const member = this.#memberOf.get(step.change);
      if (member !== undefined) this.#open.set(member, (this.#open.get(member) ?? new Set()).add(step));
    }
    const watched = async (step: ChangeStep): Promise<Findings> => {
      const findings = await execute(step);
      if (earlyCreations?.has(step.change)) this.#recordEarlyCreation(step, findings, run);
      else await this.#recordStep(step, findings, run);
      return findings;
    };
    const isWatched = ({ change }: ChangeStep) => this.#memberOf.has(change) || checks.has(change);
    return (vertex) => (isChange(vertex) && isWatched(vertex) ? watched(vertex) : execute(vertex));
  }

  recordRead(read: ResourceInstanceChange, hasPassed: boolean): void {
    if (hasPassed) this.#keepOnly(read, ({ kind }) => kind === "serving");
    else this.#addFailure(read, { kind: "failedRead" });
  }

  /**
   * Record that the member is in service, even though the state shows a problem with it, such as a tainted or missing
   * object.
   */
  recordServing({ parts }: AssessedMember): void {
    for (const { change } of parts) this.#keepOnly(change, ({ kind }) => kind !== "begun");
    const isFlawed = (part: Part) =>
      isMissing(part, this.#plan) ||
      part.change.deposedKey !== undefined ||
      this.#get(part.change).some(({ kind }) => kind !== "changedAlone") ||
      objectBefore(this.#plan.priorState, part.change)?.status === "tainted";
    for (const { change } of parts.filter(isFlawed)) this.#add(change, { kind: "serving" });
  }

  /**
   * Write the health records to the state at the end of the apply. A successful apply clears the records of the members
   * that it covers, unless it changed only some of a member's objects, or did not retry a member's failed change.
   */
  close(run: ApplyRun, hasSucceeded: boolean): void {
    const { plan, context } = run;
    if (hasSucceeded && isComplete(plan)) this.#records.clear();
    else if (hasSucceeded) for (const member of this.#memberOf.values()) this.#clear(member);
    const earlier = readHealthRecords(plan.previousRunState);
    for (const { change } of this.#fleets.flatMap((fleet) => partlySelected(fleet, plan)).flatMap(({ parts }) => parts))
      if (disturbsObject(change) || hasRecord(change, "changedAlone", earlier))
        this.#add(change, { kind: "changedAlone" });
    for (const { part } of this.#fleets.flatMap((fleet) => stuckParts(fleet, plan, context.config))) {
      const { change } = part;
      if (!isNamedByTarget(change.address, plan)) this.#records.set(nameOf(change), recordsOf(change, earlier));
    }
    run.working.setHealthRecords(this.results());
  }

  /**
   * Copy the records of `changes` from the previous state. Records of other objects are kept only if `-target` or
   * `-exclude` is used, because otherwise those objects are no longer members.
   */
  #takeOver(changes: readonly ResourceInstanceChange[]): void {
    const earlier = readHealthRecords(this.#plan.previousRunState);
    if (!isComplete(this.#plan)) {
      for (const [address, records] of earlier)
        this.#records.set(
          address,
          records.filter(({ kind }) => kind !== "failedCondition"),
        );
    }
    for (const { previousAddress } of changes) this.#records.delete(formatAbsResourceInstance(previousAddress));
    for (const change of changes) {
      // Drop the record of a failed condition if the object has no change, because the plan has evaluated its
      // conditions again.
      const isCurrent = ({ kind }: HealthRecord) => kind !== "failedCondition" || change.change.action !== "no-op";
      for (const record of recordsOf(change, earlier).filter(isCurrent)) this.#add(change, record);
    }
  }

  async #recordStep(step: ChangeStep, findings: Findings, run: ApplyRun): Promise<void> {
    const { change } = step;
    const member = this.#memberOf.get(change);
    const hasFailed = hasErrors(findings.diagnostics);
    // The step did not run because the apply was interrupted, so there is nothing to record.
    if (!hasFailed && !hasRun(step, findings, run)) return;
    if (change.change.action === "read") this.recordRead(change, !hasFailed);
    if (member === undefined) return;
    if (isDisturbed(member) && change.address.resource.mode === "managed") this.#add(change, { kind: "begun" });
    const failure = hasFailed ? await failedChange(step, findings, run) : undefined;
    if (failure !== undefined) {
      this.#addFailure(change, failure);
      if (failure.kind !== "failedCreation") this.failedChanges.add(member);
    }
    if (hasFailed) return;
    // The step has succeeded, so drop the records of the object's earlier failures.
    this.#keepOnly(change, ({ kind }) => kind === "begun");
    const open = this.#open.get(member);
    open?.delete(step);
    if (open?.size === 0) this.#finish(member);
    if (!isBeingBuilt(member) || change.change.action === "read") return;
    for (const { change: read } of open ?? []) if (read.change.action === "read") this.#add(read, { kind: "unread" });
  }

  /**
   * End the records of a member whose steps have all succeeded.
   *
   * If it was part of a killed wave, that wave's members with no steps left end too, as they would have without the
   * kill. Otherwise they would be the only suspects if the cluster-wide check fails for `member`, and the next apply
   * would take them down without reading it.
   */
  #finish(member: AssessedMember): void {
    this.#clear(member);
    if (!isInterrupted(member) || !isComplete(this.#plan)) return;
    const checked = this.#fleets.find(({ members, checks }) => checks.length > 0 && members.includes(member));
    for (const other of checked?.members ?? [])
      if (isInterrupted(other) && other.health.kind !== "damaged" && hasNoSteps(other))
        for (const { change } of other.parts) this.#keepOnly(change, ({ kind }) => kind !== "begun");
  }

  /**
   * Record an object that was created in the first wave, ahead of its member's own wave. The member still counts as in
   * service. If the apply stops, the next one changes this member before the untouched ones.
   */
  #recordEarlyCreation(step: ChangeStep, findings: Findings, run: ApplyRun): void {
    const member = this.#memberOf.get(step.change);
    if (member === undefined || hasErrors(findings.diagnostics) || !hasRun(step, findings, run)) return;
    this.#records.set(nameOf(step.change), [{ kind: "changedAlone" }]);
    const open = this.#open.get(member);
    open?.delete(step);
    if (open?.size === 0) this.#clear(member);
  }

  #addFailure(change: ResourceInstanceChange, failure: HealthRecord): void {
    this.#keepOnly(change, ({ kind }) => kind !== "serving");
    this.#add(change, failure);
  }

  #keepOnly(change: ResourceInstanceChange, isKept: (record: HealthRecord) => boolean): void {
    this.#records.set(nameOf(change), this.#get(change).filter(isKept));
  }

  #clear({ parts }: AssessedMember): void {
    for (const { change } of parts) this.#records.delete(nameOf(change));
  }

  #get(change: ResourceInstanceChange): readonly HealthRecord[] {
    return this.#records.get(nameOf(change)) ?? [];
  }

  #add(change: ResourceInstanceChange, record: HealthRecord): void {
    this.#records.set(nameOf(change), [...this.#get(change), record]);
  }
}

/** Whether the member is out of service until the apply has created its missing objects. */
function isBeingBuilt(member: AssessedMember): boolean {
  return member.work === "builds" && !isServing(member);
}

function hasNoSteps(member: AssessedMember): boolean {
  return member.work === "nothing" && pendingReads(member).length === 0;
}

function nameOf({ address }: ResourceInstanceChange): string {
  return formatAbsResourceInstance(address);
}

function hasRun(step: ChangeStep, { effects }: Findings, run: ApplyRun): boolean {
  if (step.kind === "apply") return effects.some(({ kind }) => kind === "instanceValue");
  return effects.length > 0 || !run.isStopping();
}

/**
 * The health record for a failed step. Undefined if none is needed: for a read, for a deposed object, and for a failed
 * condition, which the state's check results already record.
 */
async function failedChange(step: ChangeStep, { effects }: Findings, run: ApplyRun): Promise<HealthRecord | undefined> {
  if (step.kind === "destroy") return step.deposedKey === undefined ? { kind: "failedDeletion" } : undefined;
  if (step.kind !== "apply" || step.change.change.action === "read") return undefined;
  if (effects.some((effect) => effect.kind === "check" && effect.check.result.status === "fail")) return undefined;
  if (step.change.change.action !== "update") return { kind: "failedCreation" };
  return describeFailedUpdate(step.change.change, (await evaluateArguments(step, run))?.config);
}
