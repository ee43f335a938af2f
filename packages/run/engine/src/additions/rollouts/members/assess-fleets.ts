import { type HealthRecords, type Plan, readHealthRecords } from "@landform/plan";
import { withDroppedReads } from "./dropped-reads.js";
import { changesObject, disturbsObject, type Fleet, findFleets, type Member, type Part } from "./fleets.js";
import { type Evidence, type Health, healthOf, isNew } from "./health.js";
import { countMembers } from "./left-out.js";
import { type Absence, findAbsences } from "./missing-parts.js";
import { hasRecord } from "./records-of.js";

export interface AssessedFleet extends Fleet {
  readonly members: readonly AssessedMember[];
  /** For each object or data source result that a member lacks, the reason why it is missing. */
  readonly absences: ReadonlyMap<Part, Absence>;
  /** The number of members, including those that `-target` or `-exclude` leaves out. */
  readonly count: number;
  /** True if a member is damaged or only partly changed, or if a cluster-wide health check failed in the last apply. */
  readonly mayBeDown: boolean;
}

export interface AssessedMember extends Member {
  readonly health: Health;
  readonly work: Work;
}

/** What the plan does to the objects of a member. */
type Work =
  /** The plan updates, replaces or destroys an object of an existing member. */
  | "disturbs"
  /** The plan adds an object to a member that is in service. */
  | "extends"
  /** The plan only creates the member, or objects that the member has lost or never had. */
  | "builds"
  | "nothing";

/**
 * The clusters ("fleets") that the `rollout` rules of `plan` cover, with each member's health and the kind of change
 * planned for it.
 */
export function assessFleets(plan: Plan): readonly AssessedFleet[] {
  const records = readHealthRecords(plan.previousRunState);
  return findFleets(plan.lifecycleRules ?? [], withDroppedReads(plan), plan.previousRunState).map((fleet) =>
    assess(fleet, plan, records),
  );
}

export function isDisturbed({ work }: AssessedMember): boolean {
  return work === "disturbs";
}

export function isServing({ health }: Pick<AssessedMember, "health">): boolean {
  return health.service === "serving" || health.service === "unconfirmed";
}

export function isInterrupted({ health }: AssessedMember): boolean {
  return health.service === "interrupted";
}

function assess(fleet: Fleet, plan: Plan, records: HealthRecords): AssessedFleet {
  const absences = findAbsences(fleet.members, plan, records);
  const evidence: Evidence = { plan, records, absences };
  const judged = fleet.members.map((member) => ({ member, health: healthOf(member, evidence) }));
  const isBeingBuilt = judged.some(({ health }) => health.kind === "damaged" || health.kind === "new");
  const members = judged.map(({ member, health }) => ({
    ...member,
    health,
    work: workOf(member, health, evidence, isBeingBuilt),
  }));
  const mayBeDown =
    members.some((member) => isInterrupted(member) || ["damaged", "unfinished"].includes(member.health.kind)) ||
    fleet.checks.some((check) => hasRecord(check, "failedRead", records));
  return { ...fleet, members, absences, count: countMembers(fleet, plan), mayBeDown };
}

/**
 * Classify what the plan does to a member. `isBeingBuilt` is true if some member is new or damaged, as after a failed
 * first apply. An object that no member has yet then counts as part of building the member, and not as an addition to
 * it.
 */
function workOf(member: Member, health: Health, evidence: Evidence, isBeingBuilt: boolean): Work {
  const changed = member.parts.filter(({ change }) => changesObject(change));
  if (changed.length === 0) return "nothing";
  if (!isNew(member, evidence) && changed.some(({ change }) => disturbsObject(change))) return "disturbs";
  const absences = changed.map((part) => evidence.absences.get(part));
  const getsPart = absences.includes("excused") || (absences.includes("added") && !isBeingBuilt);
  return isServing({ health }) && getsPart ? "extends" : "builds";
}
