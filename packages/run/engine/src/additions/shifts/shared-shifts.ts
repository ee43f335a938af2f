// Finds the blocks that follow a shifted `count` list without showing it in their own values. For example, a
// `random_password` has no name, and an attachment has only IDs that are still unknown. If they were not moved with the
// other blocks, they would end up with the neighbouring item.
import type { ModuleNode } from "@landform/config";
import { addToGroup } from "@landform/diagnostics";
import type { CountedList, Shift } from "./counted-lists.js";
import { type Member, membersOf } from "./list-members.js";
import { mayOverlap, type Source } from "./list-sources.js";

export interface ShiftedList {
  readonly list: CountedList;
  readonly shift: Shift;
  /**
   * The arguments whose values depend on the index itself, such as `"web-${count.index}"`. A moved object would get the
   * value of its neighbour.
   */
  readonly numbered: readonly string[];
}

export interface SharedShifts {
  readonly shifted: readonly ShiftedList[];
  /** The blocks with `count` that may have shifted too, although the code does not prove it. */
  readonly doubtful: readonly CountedList[];
}

/**
 * A placeholder source that matches every list. It is used for a block that neither counts nor indexes a list, as with
 * `count = 3`, and so may belong to any list of that length.
 */
const anyList: Source = { address: "*", keys: [] };

/**
 * Extend the shifts that the planned values show (`evident`) to the other `lists` that follow the same items. Such a
 * list must have the same length as the shifted one, both before and after the plan.
 */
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
 * Find the blocks that the code proves to shift along with an `evident` one. That is so for a block:
 *
 * - whose `count` is the length of a shifted block,
 * - whose `count` is the length of the list that a shifted block counts and takes its items from, or
 * - that refers to a shifted block by index, if both have the same plain number as `count`.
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
  // A block that refers to other counted blocks by index is considered only if one of those shifts. Otherwise it must
  // stay with them.
  const takeFollowers = indexBy(members, ({ parents, counted }) => (parents.length > 0 ? parents : [counted]));
  // Iterating over the map also visits the entries that the loop adds to it.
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

/** The `shifted` blocks, plus each block of the same length that may read the same list as one of them, recursively. */
function relatedMembers(shifted: Iterable<Member>, members: readonly Member[]): ReadonlySet<Member> {
  const waiting = new Map<string, { readonly member: Member; readonly source: Source }[]>();
  for (const member of members)
    for (const source of member.countsList || member.indexesList ? member.sourcesRead : [anyList])
      addToGroup(waiting, linkOf(source.address, member), { member, source });
  const related = new Set(shifted);
  for (const leader of related) {
    for (const leaderSource of [anyList, ...leader.sourcesRead]) {
      const candidates = waiting.get(linkOf(leaderSource.address, leader)) ?? [];
      for (const candidate of candidates.splice(0)) {
        if (mayOverlap(leaderSource, candidate.source)) related.add(candidate.member);
        else candidates.push(candidate);
      }
    }
  }
  return related;
}

function linkOf(name: string, { list }: Member): string {
  return `${list.stored.size} ${list.newLength} ${name}`;
}

/**
 * Index `members` by the names from `namesOf`. The returned function finds the members that have one of `names`, and
 * the same old and new length as `like`. It removes what it returns, so each name gives its members only once.
 */
function indexBy(
  members: readonly Member[],
  namesOf: (member: Member) => readonly string[],
): (like: Member, names: readonly string[]) => readonly Member[] {
  const waiting = new Map<string, Member[]>();
  for (const member of members) for (const name of namesOf(member)) addToGroup(waiting, linkOf(name, member), member);
  return (like, names) => names.flatMap((name) => waiting.get(linkOf(name, like))?.splice(0) ?? []);
}
