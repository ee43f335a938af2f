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
import { type AssessedFleet, type AssessedMember, isDisturbed, isServing } from "../members/assess-fleets.js";
import { describeFailedUpdate } from "../members/failed-updates.js";
import { disturbsObject, type Part, pendingReads } from "../members/fleets.js";
import { isComplete, partlySelected } from "../members/left-out.js";
import { lostByLeavingMembers } from "../members/lost-by-leaving.js";
import { isMissing } from "../members/missing-parts.js";
import { hasRecord, recordsOf } from "../members/records-of.js";
import { needsGuard, type Wave } from "../members/waves.js";
import { stuckParts } from "../refusals/holds.js";
import { evaluateArguments } from "./evaluate-arguments.js";

/** Keeps the health records during one apply. The next plan computes the members' health from them. */
export class HealthLog {
  /** The members whose update or deletion has failed in this apply. */
  readonly failedChanges = new Set<AssessedMember>();
  readonly #fleets: readonly AssessedFleet[];
  readonly #plan: Plan;
  readonly #records = new Map<string, readonly HealthRecord[]>();
  readonly #memberOf = new Map<ResourceInstanceChange, AssessedMember>();
  /** For each member, the steps that have not succeeded yet. */
  readonly #open = new Map<AssessedMember, Set<ChangeStep>>();

  constructor(fleets: readonly AssessedFleet[], plan: Plan) {
    this.#fleets = fleets;
    this.#plan = plan;
    const members = fleets.flatMap((fleet) => fleet.members);
    for (const member of members) for (const { change } of member.parts) this.#memberOf.set(change, member);
    this.#takeOver([...this.#memberOf.keys(), ...fleets.flatMap(({ checks }) => checks)]);
    // Once the first members have a part that all of them lacked, the others must not pass for unfinished.
    for (const [{ change }, absence] of fleets.flatMap(({ absences }) => [...absences]))
      if (absence === "lostByAll") this.#add(change, { kind: "lostByAll" });
    for (const address of fleets.flatMap((fleet) => lostByLeavingMembers(fleet, plan)))
      this.#records.set(address, [{ kind: "lostByAll" }]);
    for (const member of members.filter(needsGuard)) this.recordServing(member);
  }

  /** The records of a state that is stored now. In case of a kill, the members of `starting` count as begun, or as unread. */
  results(starting: Wave = []): HealthRecords {
    const records = new Map(this.#records);
    for (const { change } of starting.filter(isDisturbed).flatMap(({ parts }) => parts)) {
      if (disturbsObject(change)) records.set(nameOf(change), [...this.#get(change), { kind: "begun" }]);
    }
    for (const read of starting.filter(isBeingBuilt).flatMap(pendingReads))
      records.set(nameOf(read), [...this.#get(read), { kind: "unread" }]);
    return records;
  }

  /** Returns an executor for the steps that run for good, which records how they end. */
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

  /** The member is in service, in spite of what the state shows against it. */
  recordServing({ parts }: AssessedMember): void {
    for (const { change } of parts) this.#keepOnly(change, ({ kind }) => kind !== "begun");
    const isFlawed = (part: Part) =>
      isMissing(part, this.#plan) ||
      part.change.deposedKey !== undefined ||
      this.#get(part.change).some(({ kind }) => kind !== "changedAlone") ||
      objectBefore(this.#plan.priorState, part.change)?.status === "tainted";
    for (const { change } of parts.filter(isFlawed)) this.#add(change, { kind: "serving" });
  }

  /** Add the records to the state of the apply. After a success, only a stuck or partly changed member has any. */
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

  /** A complete plan has seen all members, so the records of anything else are outdated. */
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
      // Planning has evaluated the conditions of an unchanged object again.
      const isCurrent = ({ kind }: HealthRecord) => kind !== "failedCondition" || change.change.action !== "no-op";
      for (const record of recordsOf(change, earlier).filter(isCurrent)) this.#add(change, record);
    }
  }

  async #recordStep(step: ChangeStep, findings: Findings, run: ApplyRun): Promise<void> {
    const { change } = step;
    const member = this.#memberOf.get(change);
    const hasFailed = hasErrors(findings.diagnostics);
    // An interrupt has prevented the step.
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
    // The object has changed, so its earlier failures are over.
    this.#keepOnly(change, ({ kind }) => kind === "begun");
    const open = this.#open.get(member);
    open?.delete(step);
    if (open?.size === 0) this.#clear(member);
    if (!isBeingBuilt(member) || change.change.action === "read") return;
    for (const { change: read } of open ?? []) if (read.change.action === "read") this.#add(read, { kind: "unread" });
  }

  /** The member's turn has not begun, so it still counts as serving. It goes before the members that nothing has changed. */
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

/** The member is out of service until the apply has created what it lacks. */
function isBeingBuilt(member: AssessedMember): boolean {
  return member.work === "builds" && !isServing(member);
}

function nameOf({ address }: ResourceInstanceChange): string {
  return formatAbsResourceInstance(address);
}

function hasRun(step: ChangeStep, { effects }: Findings, run: ApplyRun): boolean {
  if (step.kind === "apply") return effects.some(({ kind }) => kind === "instanceValue");
  return effects.length > 0 || !run.isStopping();
}

/** Undefined for a failed condition, which the check results have already. */
async function failedChange(step: ChangeStep, { effects }: Findings, run: ApplyRun): Promise<HealthRecord | undefined> {
  if (step.kind === "destroy") return step.deposedKey === undefined ? { kind: "failedDeletion" } : undefined;
  if (step.kind !== "apply" || step.change.change.action === "read") return undefined;
  if (effects.some((effect) => effect.kind === "check" && effect.check.result.status === "fail")) return undefined;
  if (step.change.change.action !== "update") return { kind: "failedCreation" };
  return describeFailedUpdate(step.change.change, (await evaluateArguments(step, run))?.config);
}
