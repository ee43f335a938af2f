import { allSteps, type CauseStep } from "../review/cause-step.js";
import { type ItemKind, isDestructive } from "../review/item-kinds.js";
import type { ReviewItem } from "../review/review-items.js";

/** A new object is never folded away: it is what the author of a change has asked for. */
const followingKinds: ReadonlySet<ItemKind> = new Set(["destroy", "replace", "forget", "update", "read"]);

/** The causes that account for an item's action: for a destructive one, only those that suffice by themselves. */
export function mainCauses(item: ReviewItem): readonly CauseStep[] {
  const causes = item.causes();
  return isDestructive(item.kind) ? causes.filter(({ isDecisive }) => isDecisive) : causes;
}

/** Whether the item undoes or overwrites an outside change. That makes it a first cause, whatever else it follows from. */
function meetsOutsideChange(item: ReviewItem): boolean {
  return item.causes().some(({ outside }) => outside !== undefined);
}

/** The settings where a cause begins. One that leads to changes in another root begins where those do. */
export function firstSettings({ steps }: CauseStep): readonly CauseStep[] {
  const upstream = changesInOtherRoots(steps);
  return upstream.length > 0 ? upstream.flatMap(firstSettings) : allSteps(steps).filter(({ isSetting }) => isSetting);
}

/** The places in data files where a cause ends, and the settings that may have changed instead of them. */
export function dataSources({ steps }: CauseStep): readonly CauseStep[] {
  const all = allSteps(steps).flatMap((step) => step.omitted ?? step);
  const places = all.filter(({ isData }) => isData).sort((a, b) => Number(!a.hasNewValue) - Number(!b.hasNewValue));
  const rivals = all.flatMap(({ isRival, text, steps: [line] = [] }) =>
    isRival && line ? withDoubt({ ...line, text: line.text || text }) : [],
  );
  return places.length === 0 ? [] : [...places, ...rivals];
}

/** Whether a data file shows the change, so that the lines of code that it passes through need no mention. */
export function isSettledByData({ steps }: CauseStep): boolean {
  return allSteps(steps).some(({ isData, hasNewValue }) => isData && hasNewValue);
}

/** A step that is shown without its chain has to state its own doubt. One in a data file already does. */
export function withDoubt(step: CauseStep): CauseStep {
  return step.isData || statesDoubt(step) ? step : { ...step, text: `${step.text} ${doubt}`.trimStart() };
}

const doubt = "(a cause if this changed since the last apply)";

export function statesDoubt({ text }: CauseStep): boolean {
  return text.endsWith(doubt);
}

function changesInOtherRoots(steps: readonly CauseStep[] = []): readonly CauseStep[] {
  return steps.flatMap((step) => (step.root === undefined ? changesInOtherRoots(step.steps) : step));
}

/** The addresses of the changes that `causes` lead to. */
export function upstreamOf(causes: readonly CauseStep[]): readonly string[] {
  return allSteps(causes).flatMap(({ address }) => address ?? []);
}

/**
 * For each change that follows from another, the change at the start of that chain. Of several chains, the first counts.
 * A chain can pass through the read of a data source, but a read is neither a first cause nor a consequence.
 */
export function firstCauses(items: readonly ReviewItem[]): ReadonlyMap<ReviewItem, ReviewItem> {
  const byAddress = new Map(items.filter(({ kind }) => kind !== "drift").map((item) => [item.address, item]));
  const parentOf = (item: ReviewItem): ReviewItem | undefined =>
    followingKinds.has(item.kind) && !meetsOutsideChange(item)
      ? upstreamOf(mainCauses(item)).flatMap((each) => byAddress.get(each) ?? [])[0]
      : undefined;
  const starts = new Map<ReviewItem, ReviewItem | undefined>();
  // A loop, because a chain can be longer than the stack is deep. The set ends a cycle.
  for (const item of items) {
    const chain = new Set([item]);
    for (const link of chain) if (!starts.has(link)) chain.add(parentOf(link) ?? link);
    let start: ReviewItem | undefined;
    for (const link of [...chain].reverse()) {
      start ??= starts.get(link) ?? (link.kind === "read" ? undefined : link);
      starts.set(link, start);
    }
  }
  return new Map(
    [...starts].flatMap(([item, start]) =>
      start === undefined || start === item || item.kind === "read" ? [] : [[item, start] as const],
    ),
  );
}
