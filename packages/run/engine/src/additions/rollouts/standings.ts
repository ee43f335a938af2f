import { formatAbsResourceInstance } from "@landform/addrs";
import type { MemberStanding, Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { objectBefore } from "../../graph/ordering/object-before.js";
import { changesObject, disturbsObject, type Fleet, type Member, type Part } from "./fleets.js";

type States = Pick<Plan, "priorState" | "previousRunState">;

/** What the state shows of each member that the apply has to deal with. A sound member without a change is left out. */
export function findStandings({ members }: Fleet, states: States): ReadonlyMap<Member, MemberStanding> {
  const failed = failedResources(states.previousRunState);
  const damaged = new Set(members.filter(({ parts }) => parts.some((part) => isDamaged(part, failed, states))));
  const existing = members.filter((member) => !isNew(member));
  const lacksPart = partTest(existing, states);
  const isBeingBuilt = damaged.size > 0 || existing.length < members.length;

  const standingOf = (member: Member): MemberStanding | undefined => {
    const changes = member.parts.map(({ change }) => change);
    const isChanged = changes.some(changesObject);
    if (!isChanged && !changes.some(({ change }) => change.action === "read")) return undefined;
    if (damaged.has(member)) return "damaged";
    if (isNew(member)) return "new";
    // After a failed first apply, no member has its later parts yet.
    const isOnlyCompleted = isBeingBuilt && isChanged && !changes.some(disturbsObject);
    const hasOldObject = changes.some(({ deposedKey }) => deposedKey !== undefined);
    if (isOnlyCompleted || hasOldObject || lacksPart(member)) return "unfinished";
    if (!isChanged) return undefined;
    return ownActions(member).every((action) => action === "delete" || action === "forget") ? "leaving" : "sound";
  };

  const standings = new Map<Member, MemberStanding>();
  for (const member of members) {
    const standing = standingOf(member);
    if (standing !== undefined) standings.set(member, standing);
  }
  return standings;
}

/** Whether a wave of this standing takes a member out of service that nothing is known against. */
export function isInService(standing: MemberStanding): boolean {
  return standing === "sound" || standing === "leaving";
}

/** The addresses of the resource instances whose conditions failed in the last apply. */
export function failedResources({ checkResults = [] }: State): ReadonlySet<string> {
  const objects = checkResults.flatMap(({ objectKind, objects = [] }) => (objectKind === "resource" ? objects : []));
  return new Set(objects.filter(({ status }) => status === "fail" || status === "error").map(({ address }) => address));
}

function isDamaged({ change }: Part, failed: ReadonlySet<string>, { priorState, previousRunState }: States): boolean {
  if (change.deposedKey !== undefined) return false;
  if (failed.size > 0 && failed.has(formatAbsResourceInstance(change.address))) return true;
  const hasVanished = change.change.action === "create" && objectBefore(previousRunState, change) !== undefined;
  return hasVanished || objectBefore(priorState, change)?.status === "tainted";
}

function isNew(member: Member): boolean {
  const actions = ownActions(member);
  return actions.length > 0 && actions.every((action) => action === "create");
}

/** Of the managed objects that the label matches. */
function ownActions({ parts }: Member): readonly string[] {
  const own = parts.filter(({ isSibling, change }) => !isSibling && change.address.resource.mode === "managed");
  return own.map(({ change }) => change.change.action);
}

/**
 * Returns a test of whether a member lacks an object or a stored read because its wave did not end. A block that all
 * members lack has only been added, and says nothing about them.
 */
function partTest(members: readonly Member[], { previousRunState }: States): (member: Member) => boolean {
  const isMissing = ({ change }: Part): boolean =>
    (change.change.action === "create" || change.change.action === "read") &&
    objectBefore(previousRunState, change) === undefined;
  const nameOf = ({ block, keys }: Part): string => `${block} ${keys}`;
  const blocksOf = (parts: readonly Part[]) => new Set(parts.map(({ block }) => block));

  const stored = members.flatMap(({ parts }) => parts.filter((part) => !isMissing(part)));
  const storedNames = new Set(stored.map(nameOf));
  const storedBlocks = blocksOf(stored);
  const users = new Map<string, number>();
  for (const { parts } of members) for (const block of blocksOf(parts)) users.set(block, (users.get(block) ?? 0) + 1);

  return ({ parts }) => {
    const ownBlocks = blocksOf(parts.filter((part) => !isMissing(part)));
    const lacksBlock = ({ block }: Part) =>
      !ownBlocks.has(block) && (storedBlocks.has(block) || users.get(block) === 1);
    return parts.some((part) => isMissing(part) && (storedNames.has(nameOf(part)) || lacksBlock(part)));
  };
}
