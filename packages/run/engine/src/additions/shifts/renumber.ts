import type { CountedList, Shift } from "./counted-lists.js";

/**
 * The `state mv` steps, in order, that give each shifted object its new index. Each step moves an object to an address
 * that is free by then. An object whose item was removed from the list is first moved past the list's end, where the
 * next plan destroys it.
 */
export function renumber(list: CountedList, shift: Shift): readonly (readonly [from: string, to: string])[] {
  const { stored } = list;
  const pending = new Map([...shift].filter(([from]) => stored.has(from)));
  const comingTo = new Map(Array.from(pending, ([from, to]) => [to, from]));
  const moves: [number, number][] = [];
  let freeIndex = [...stored.keys()].reduce((end, index) => Math.max(end, index + 1), list.newLength);
  const fill = (start: number): void => {
    let free = start;
    for (let from = comingTo.get(free); from !== undefined && pending.delete(from); from = comingTo.get(free)) {
      moves.push([from, free]);
      free = from;
    }
  };
  for (const end of [...comingTo.keys()].filter((to) => !pending.has(to))) {
    if (stored.has(end)) moves.push([end, freeIndex++]);
    fill(end);
  }
  // The remaining objects swap places in cycles. For each cycle, move one object to a free index first, and to its
  // final index last.
  for (const [from, to] of pending) {
    pending.delete(from);
    moves.push([from, freeIndex]);
    fill(from);
    moves.push([freeIndex, to]);
  }
  // Take the block's address from the state, also for new indexes. If the plan moves the whole block, that move then
  // applies to those indexes too.
  const [sample = ""] = stored.values();
  const storedList = /^(.*)\[\d+\]$/s.exec(sample)?.[1] ?? list.address;
  const addressOf = (index: number): string => stored.get(index) ?? `${storedList}[${index}]`;
  return moves.map(([from, to]) => [addressOf(from), addressOf(to)]);
}
