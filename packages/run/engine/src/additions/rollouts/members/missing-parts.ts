import type { HealthRecords, Plan } from "@landform/plan";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import type { Member, Part } from "./fleets.js";
import { hasRecord } from "./records-of.js";

/** Why an object, or the stored result of a read, is not there. Only the first two speak against the member. */
export type Absence =
  /** It has vanished, and other members still have theirs. */
  | "lost"
  /** Other members have it, so this member's change has not ended. Release 0.10 dropped a member's reads to say so. */
  | "lacking"
  /** It has vanished, and no member has one left, as with a local file in a fresh checkout. */
  | "lostByAll"
  /** No member has one yet, so its block has only been added. */
  | "added"
  /** A stopped rollout has recorded that the member was in service without it. */
  | "excused";

/** Whether the apply creates the part, or reads it without an earlier result. */
export function isMissing({ change }: Part, { previousRunState }: Pick<Plan, "previousRunState">): boolean {
  const { action } = change.change;
  return action === "create" || (action === "read" && objectBefore(previousRunState, change) === undefined);
}

/** The absence of each missing part of `members`, which are compared with each other. */
export function findAbsences(
  members: readonly Member[],
  plan: Pick<Plan, "previousRunState">,
  records: HealthRecords,
): ReadonlyMap<Part, Absence> {
  const existing = (parts: readonly Part[]) => parts.filter((part) => !isMissing(part, plan));
  const blocksOf = (parts: readonly Part[]) => new Set(parts.map(({ block }) => block));
  const stored = members.flatMap(({ parts }) => existing(parts));
  const storedNames = new Set(stored.map(nameOf));
  const storedBlocks = blocksOf(stored);
  const users = Map.groupBy(
    members.filter(({ parts }) => existing(parts).length > 0).flatMap(({ parts }) => [...blocksOf(parts)]),
    (block) => block,
  );

  const absenceOf = (part: Part, ownBlocks: ReadonlySet<string>): Absence => {
    const { block, change } = part;
    if (hasRecord(change, "lostByAll", records)) return "lostByAll";
    if (hasRecord(change, "serving", records)) return "excused";
    if (objectBefore(plan.previousRunState, change) !== undefined)
      return storedBlocks.has(block) || members.length === 1 ? "lost" : "lostByAll";
    const lacksBlock = !ownBlocks.has(block) && (storedBlocks.has(block) || users.get(block)?.length === 1);
    return storedNames.has(nameOf(part)) || lacksBlock ? "lacking" : "added";
  };

  const absences = new Map<Part, Absence>();
  for (const { parts } of members) {
    const ownBlocks = blocksOf(existing(parts));
    for (const part of parts) if (isMissing(part, plan)) absences.set(part, absenceOf(part, ownBlocks));
  }
  return absences;
}

function nameOf({ block, keys }: Part): string {
  return `${block} ${keys}`;
}
