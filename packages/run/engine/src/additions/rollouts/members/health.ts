import type { HealthKind, HealthRecord, HealthRecords, Plan } from "@landform/plan";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import { hasKnownCause } from "./differences.js";
import { changesObject, disturbsObject, type Member, type Part } from "./fleets.js";
import type { Absence } from "./missing-parts.js";
import { hasRecord, recordsOf } from "./records-of.js";

/**
 * A cluster member's health, as far as the state shows it. Health decides the order of the members and which checks run
 * before a wave, but never how many members a wave may change.
 */
export interface Health {
  /** The label that the plan prints for the member, such as `damaged` or `new`. */
  readonly kind: HealthKind;
  /**
   * Whether the member is believed to be in service:
   *
   * - `interrupted`: an earlier apply began to change the member, and did not finish.
   * - `suspect`: the member may be down for another reason, such as a tainted object, or does not exist yet.
   * - `unconfirmed`: the member counts as in service, but an earlier apply changed only some of its objects.
   * - `serving`: the state shows no problem, or the member has been found in service despite the problem.
   */
  readonly service: "interrupted" | "suspect" | "unconfirmed" | "serving";
}

/** The inputs from which the health of a cluster's members is computed. */
export interface Evidence {
  readonly plan: Pick<Plan, "priorState">;
  readonly records: HealthRecords;
  /** For each object or data source result that a member lacks, the reason why it is missing. */
  readonly absences: ReadonlyMap<Part, Absence>;
}

export function healthOf(member: Member, evidence: Evidence): Health {
  const symptoms = member.parts.flatMap((part) => symptomsOf(part, evidence));
  const isBuilt = isNew(member, evidence);
  const isSuspect = isBuilt || symptoms.some(({ isOutdated }) => !isOutdated);
  const service = serviceOf(member, isSuspect, evidence);
  if (symptoms.some(({ kind }) => kind === "damaged")) return { kind: "damaged", service };
  if (isBuilt) return { kind: "new", service };
  if (symptoms.length > 0) return { kind: "unfinished", service };
  const isLeaving = ownParts(member).every(({ change }) => ["delete", "forget"].includes(change.change.action));
  return { kind: isLeaving ? "leaving" : "sound", service };
}

function serviceOf({ parts }: Member, isSuspect: boolean, { records }: Evidence): Health["service"] {
  const has = (kind: HealthRecord["kind"]) => parts.some(({ change }) => hasRecord(change, kind, records));
  if (has("begun")) return "interrupted";
  if (isSuspect) return "suspect";
  return has("changedAlone") ? "unconfirmed" : "serving";
}

/**
 * Whether the plan creates all objects of the member that the rule's label matches. The member is then not running yet,
 * so changing its objects in `rollout_with` takes nothing out of service.
 */
export function isNew(member: Member, { absences }: Evidence): boolean {
  const own = ownParts(member);
  if (own.length === 0 || own.some(({ change }) => change.change.action !== "create")) return false;
  // Exception: the label may match a `local_file`, which every member lacks in a fresh checkout. If the plan also
  // changes an existing object of the member to a new known value, that object is the running service, so the member is
  // not new.
  const isLostByAll = own.every((part) => absences.get(part) === "lostByAll");
  return !(isLostByAll && member.parts.some(({ change }) => disturbsObject(change) && hasKnownCause(change)));
}

/** A sign, in one of a member's objects, that the member may be down. A tainted object is an example. */
interface Symptom {
  readonly kind: "damaged" | "unfinished";
  /** True if the member has since been found in service despite this sign. */
  readonly isOutdated: boolean;
}

const recordedSymptoms: Readonly<Record<HealthRecord["kind"], Symptom["kind"] | undefined>> = {
  begun: "unfinished",
  unread: "unfinished",
  failedRead: "unfinished",
  failedCondition: "damaged",
  failedCreation: "unfinished",
  failedDeletion: "damaged",
  failedUpdate: "damaged",
  changedAlone: undefined,
  lostByAll: undefined,
  serving: undefined,
};

function symptomsOf(part: Part, { plan, records, absences }: Evidence): readonly Symptom[] {
  const { change } = part;
  const kinds = recordsOf(change, records).flatMap(({ kind }) => recordedSymptoms[kind] ?? []);
  const absence = absences.get(part);
  if (absence === "lost") kinds.push("damaged");
  if (absence === "lacking") kinds.push("unfinished");
  if (change.deposedKey !== undefined) kinds.push("unfinished");
  else if (changesObject(change) && objectBefore(plan.priorState, change)?.status === "tainted") kinds.push("damaged");
  return kinds.map((kind) => ({ kind, isOutdated: hasRecord(change, "serving", records) }));
}

/** The member's managed objects that the rule's label matches, without those from `rollout_with`. */
function ownParts({ parts }: Member): readonly Part[] {
  return parts.filter(({ isSibling, change }) => !isSibling && change.address.resource.mode === "managed");
}
