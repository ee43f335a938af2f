import type { HealthKind, HealthRecord, HealthRecords, Plan } from "@landform/plan";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import { hasKnownCause } from "./differences.js";
import { changesObject, disturbsObject, type Member, type Part } from "./fleets.js";
import type { Absence } from "./missing-parts.js";
import { hasRecord, recordsOf } from "./records-of.js";

/** What the state shows of a member. It decides the order, and which checks guard a wave, but never the size of a wave. */
export interface Health {
  /** What the plan shows. */
  readonly kind: HealthKind;
  /**
   * - `interrupted`: an apply has begun to change the member, and has not brought it back.
   * - `suspect`: it may be down for another reason, or does not exist yet.
   * - `unconfirmed`: it counts as serving, but an apply has changed it without its other parts.
   * - `serving`: nothing speaks against it, or a check has passed in spite of that.
   */
  readonly service: "interrupted" | "suspect" | "unconfirmed" | "serving";
}

/** What the health of a fleet's members is computed from. */
export interface Evidence {
  readonly plan: Pick<Plan, "priorState">;
  readonly records: HealthRecords;
  /** Of the parts that are missing. */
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

/** Whether the member has to be built from nothing, so that a change of its siblings takes nothing out of service. */
export function isNew(member: Member, { absences }: Evidence): boolean {
  const own = ownParts(member);
  if (own.length === 0 || own.some(({ change }) => change.change.action !== "create")) return false;
  // The label may match a local file that a fresh checkout lacks. A sibling with a new value of its own is then what serves.
  const isLostByAll = own.every((part) => absences.get(part) === "lostByAll");
  return !(isLostByAll && member.parts.some(({ change }) => disturbsObject(change) && hasKnownCause(change)));
}

/** Something about one part that speaks against its member. */
interface Symptom {
  readonly kind: "damaged" | "unfinished";
  /** The member has been found in service since. */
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

/** The managed objects that the label matches. */
function ownParts({ parts }: Member): readonly Part[] {
  return parts.filter(({ isSibling, change }) => !isSibling && change.address.resource.mode === "managed");
}
