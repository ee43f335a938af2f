import type { HealthRecords, Plan } from "@landform/plan";
import { objectBefore } from "../../../graph/ordering/object-before.js";
import type { Member, Part } from "./fleets.js";
import { hasRecord } from "./records-of.js";

/**
 * Why a cluster member's object, or a data source's stored result, is missing. Only `lost` and `lacking` suggest that
 * the member is down.
 */
export type Absence =
  /** The object has vanished, while other members still have theirs. */
  | "lost"
  /**
   * Other members have the object, so an earlier change of this member did not finish. Release 0.10 marked an
   * unfinished member by removing its data source results.
   */
  | "lacking"
  /** The object has vanished from every member, as a local file does in a fresh checkout. */
  | "lostByAll"
  /** No member has the object yet, so its block is new in the configuration. */
  | "added"
  /** An earlier rollout, which then stopped, recorded that the member was in service without the object. */
  | "excused";

/** Whether the plan creates this object, or reads this data source while the state has no earlier result for it. */
export function isMissing({ change }: Part, { previousRunState }: Pick<Plan, "previousRunState">): boolean {
  const { action } = change.change;
  return action === "create" || (action === "read" && objectBefore(previousRunState, change) === undefined);
}

/** Find out why each missing object of `members` is missing, by comparing the members with each other. */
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
