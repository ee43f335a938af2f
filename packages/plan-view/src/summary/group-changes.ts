import { groupBy, memoize } from "@landform/diagnostics";
import type { DiffNode } from "../diff/diff-node.js";
import { attributeName } from "../render/layout.js";
import { allSteps, type CauseStep } from "../review/cause-step.js";
import { type ItemKind, isDestructive, itemKinds } from "../review/item-kinds.js";
import type { PlanDetails } from "../review/review.js";
import { type ReviewItem, reviewItems } from "../review/review-items.js";
import { firstCauses, mainCauses, upstreamOf } from "./first-causes.js";

/** Instances of one block that change in the same way. */
export interface ChangeGroup {
  readonly kind: ItemKind;
  readonly block: string;
  readonly items: readonly ReviewItem[];
  /** Of an update, planned or found as drift: the attributes and nested blocks that change. */
  readonly attributes: readonly string[];
  /** Of a first cause that is destructive or has consequences: why it is planned, each with its source lines as steps. */
  readonly causes: readonly CauseStep[];
  /** Of a destructive consequence: the attributes or other reasons for which it would be planned anyway. */
  readonly ownCauses: readonly string[];
  /** Of a first cause: all that follows from it, directly or not. */
  readonly consequences: readonly ChangeGroup[];
}

/**
 * The first causes of a plan, with every item in exactly one group. Those that lead to something destructive come first.
 * Otherwise they are ordered by kind, and by the number of their consequences.
 */
export const groupChanges = memoize((details: PlanDetails): readonly ChangeGroup[] => {
  const items = reviewItems(details);
  const isExplained = details.mode !== "destroy";
  const starts: ReadonlyMap<ReviewItem, ReviewItem> = isExplained ? firstCauses(items) : new Map();
  const firsts = groupAlike(
    items.filter((item) => !starts.has(item)),
    details,
    (item) => (isExplained && isDestructive(item.kind) ? mainCauses(item).map(briefly) : []),
  );
  const groupOf = new Map(firsts.flatMap((group) => group.items.map((item) => [item, group] as const)));
  const following = groupBy(items, (item) => {
    const start = starts.get(item);
    return start && groupOf.get(start);
  });
  const groups = firsts.map((group): ChangeGroup => {
    const consequences = groupAlike(following.get(group) ?? [], details, ownCausesOf).map((each) => ({
      ...each,
      ownCauses: each.items.slice(0, 1).flatMap(ownCausesOf),
    }));
    const hasCauses = isDestructive(group.kind) || (group.kind === "update" && consequences.length > 0);
    return { ...group, causes: isExplained && hasCauses ? sharedCauses(group) : [], consequences };
  });
  return groups.sort(compareGroups);
});

/** The order of `groupChanges`. */
export function compareGroups(a: ChangeGroup, b: ChangeGroup): number {
  return (
    Number(leadsToDestruction(b)) - Number(leadsToDestruction(a)) ||
    kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind) ||
    countItems(b.consequences) - countItems(a.consequences)
  );
}

const kindOrder = Object.keys(itemKinds);

export function leadsToDestruction(group: ChangeGroup): boolean {
  return withConsequences(group).some(({ kind }) => isDestructive(kind));
}

export function withConsequences(group: ChangeGroup): readonly ChangeGroup[] {
  return [group, ...group.consequences];
}

export function countItems(groups: readonly ChangeGroup[]): number {
  return groups.reduce((sum, { items }) => sum + items.length, 0);
}

/** Items are alike if they have the same kind, block, changed attributes and `reasonOf`. */
function groupAlike(
  items: readonly ReviewItem[],
  details: PlanDetails,
  reasonOf: (item: ReviewItem) => unknown,
): readonly ChangeGroup[] {
  const described = items.map((item) => ({
    item,
    shared: { kind: item.kind, block: item.block, attributes: isUpdate(item) ? changedAttributes(item, details) : [] },
  }));
  const alike = groupBy(described, ({ item, shared }) => JSON.stringify([shared, reasonOf(item)]));
  return [...alike.values()].flatMap((members) =>
    members.slice(0, 1).map(({ shared }) => ({
      ...shared,
      items: members.map(({ item }) => item),
      causes: [],
      ownCauses: [],
      consequences: [],
    })),
  );
}

/** Computed attributes that merely become unknown follow from the others, so they count only if there are no others. */
export function changedAttributes(item: ReviewItem, { schemaOf }: PlanDetails): readonly string[] {
  const diff = item.diff();
  if (diff.kind !== "block") return [];
  const schema = item.change && schemaOf(item.change);
  const changes = (node: DiffNode): boolean => node.action !== "no-op" && node.kind !== "writeOnly";
  const attributes = [...diff.attributes].filter(([, node]) => changes(node));
  const blocks = [...diff.blocks].filter(([, group]) => group.some((block) => changes(block.diff)));
  const own = attributes.filter(([name, node]) => !isUnknown(node) || schema?.attributes.get(name)?.computed !== true);
  return (own.length + blocks.length > 0 ? [...own, ...blocks] : attributes).map(([name]) => attributeName(name));
}

function isUpdate({ kind, change }: ReviewItem): boolean {
  return kind === "update" || (kind === "drift" && change?.change.actions[0] === "update");
}

function isUnknown(node: DiffNode): boolean {
  return (node.kind === "sensitive" ? node.inner : node).kind === "unknown";
}

function ownCausesOf(item: ReviewItem): readonly string[] {
  const own = isDestructive(item.kind) ? mainCauses(item).filter((cause) => upstreamOf([cause]).length === 0) : [];
  return own.map(({ attribute, text }) => attribute ?? text);
}

/** A cause with only its own source line. */
function briefly({ text, steps = [] }: CauseStep): CauseStep {
  return { text, steps: steps.filter(({ location }) => location !== undefined).slice(0, 1) };
}

const mostSettings = 3;
const mostUpdateCauses = 3;

/** The causes of the group's first member, each followed by the places that set its variables in any member. */
function sharedCauses({ kind, items }: ChangeGroup): readonly CauseStep[] {
  const all = items.map(mainCauses);
  const [first = []] = all;
  const shown = kind === "update" ? first.filter(({ attribute }) => attribute).slice(0, mostUpdateCauses) : first;
  return shown.map((cause) => {
    const steps = all
      .flat()
      .filter(({ text }) => text === cause.text)
      .flatMap(firstSettings);
    const settings = [...new Map(steps.map((step) => [JSON.stringify(step), step])).values()];
    const { text, steps: own = [] } = briefly(cause);
    return { text, steps: [...own, ...settings.slice(0, mostSettings)] };
  });
}

/** The settings where a cause begins. One that leads to changes in another root begins where those do. */
function firstSettings({ steps }: CauseStep): readonly CauseStep[] {
  const upstream = changesInOtherRoots(steps);
  return upstream.length > 0 ? upstream.flatMap(firstSettings) : allSteps(steps).filter(({ isSetting }) => isSetting);
}

function changesInOtherRoots(steps: readonly CauseStep[] = []): readonly CauseStep[] {
  return steps.flatMap((step) => (step.root === undefined ? changesInOtherRoots(step.steps) : step));
}
