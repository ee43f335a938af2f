// Not every block shows that its list has shifted. A password has no name, and an attachment holds only IDs that are still
// unknown. If they stayed behind when the others are moved, they would go to the neighbour.
import type { ModuleNode } from "@landform/config";
import { addToGroup } from "@landform/diagnostics";
import type { CountedList, Shift } from "./counted-lists.js";
import { type Member, membersOf } from "./list-members.js";
import { mayOverlap, type Source } from "./list-sources.js";

export interface ShiftedList {
  readonly list: CountedList;
  readonly shift: Shift;
  /** The arguments whose values stay at their index, so that a moved object would get its neighbour's. */
  readonly numbered: readonly string[];
}

export interface SharedShifts {
  readonly shifted: readonly ShiftedList[];
  /** The lists that may have shifted too. */
  readonly doubtful: readonly CountedList[];
}

/** A block that neither counts nor indexes a list may belong to any list of its length. */
const anyList: Source = { address: "*", keys: [] };

/** The `evident` shifts, and the other `lists` that share them. Such a list has the same old and new length. */
export function withSharedShifts(
  evident: ReadonlyMap<CountedList, Shift>,
  lists: readonly CountedList[],
  config: ModuleNode,
): SharedShifts {
  const members = membersOf(lists, config);
  const proved = provedShifts(evident, members);
  const related = relatedMembers(proved.keys(), members);
  return {
    shifted: Array.from(proved, ([{ list, numberedIn }, shift]) => ({
      list,
      shift,
      numbered: numberedIn(shift).map(({ name }) => name),
    })),
    doubtful: [...related.difference(proved)].map(({ list }) => list),
  };
}

/**
 * A block follows if it counts a shifted block, or the list that such a block counts and takes its items from. It also
 * follows a block to which it refers by index, if both count the same plain number.
 */
function provedShifts(
  evident: ReadonlyMap<CountedList, Shift>,
  members: readonly Member[],
): ReadonlyMap<Member, Shift> {
  const proved = new Map<Member, Shift>();
  const byIdentity = new Map<string, Shift>();
  const prove = (member: Member, shift: Shift): void => {
    proved.set(member, shift);
    byIdentity.set(linkOf(member.list.address, member), shift);
  };
  for (const member of members) {
    const shift = evident.get(member.list);
    if (shift === undefined) continue;
    prove(member, shift);
    if (member.takesItemsOf(member.counted, shift)) byIdentity.set(linkOf(member.counted, member), shift);
  }
  // A child stays with its parents if none of them moves.
  const takeFollowers = indexBy(members, ({ parents, counted }) => (parents.length > 0 ? parents : [counted]));
  // The loop also visits the entries that it adds.
  for (const [leader, leading] of proved) {
    for (const member of takeFollowers(leader, [leader.list.address, leader.counted])) {
      if (proved.has(member)) continue;
      const own = byIdentity.get(linkOf(member.counted, member));
      const hasSameNumber = !member.countsList && member.counted === leader.counted;
      const isAttached = hasSameNumber && member.takesItemsOf(leader.list.address, leading);
      if (own && (member.parents.length > 0 || member.numberedIn(own).length === 0)) prove(member, own);
      else if (isAttached && member.numberedIn(leading).length === 0) prove(member, leading);
    }
  }
  return proved;
}

/** `shifted`, and the equally long members that share a source with one of the result. */
function relatedMembers(shifted: Iterable<Member>, members: readonly Member[]): ReadonlySet<Member> {
  const waiting = new Map<string, { readonly member: Member; readonly source: Source }[]>();
  for (const member of members)
    for (const source of member.countsList || member.indexesList ? member.origins : [anyList])
      addToGroup(waiting, linkOf(source.address, member), { member, source });
  const related = new Set(shifted);
  for (const leader of related) {
    for (const origin of [anyList, ...leader.origins]) {
      const candidates = waiting.get(linkOf(origin.address, leader)) ?? [];
      for (const candidate of candidates.splice(0)) {
        if (mayOverlap(origin, candidate.source)) related.add(candidate.member);
        else candidates.push(candidate);
      }
    }
  }
  return related;
}

function linkOf(name: string, { list }: Member): string {
  return `${list.stored.size} ${list.newLength} ${name}`;
}

/** The result finds the members that have one of `names` and the lengths of `like`. It answers once for each name. */
function indexBy(
  members: readonly Member[],
  namesOf: (member: Member) => readonly string[],
): (like: Member, names: readonly string[]) => readonly Member[] {
  const waiting = new Map<string, Member[]>();
  for (const member of members) for (const name of namesOf(member)) addToGroup(waiting, linkOf(name, member), member);
  return (like, names) => names.flatMap((name) => waiting.get(linkOf(name, like))?.splice(0) ?? []);
}
