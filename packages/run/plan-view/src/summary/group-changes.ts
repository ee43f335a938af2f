import { memoize } from "@landform/diagnostics";
import type { DiffNode } from "../diff/diff-node.js";
import { attributeName } from "../render/layout.js";
import type { CauseStep } from "../review/cause-step.js";
import { type ItemKind, isDestructive, itemKinds } from "../review/item-kinds.js";
import type { PlanDetails } from "../review/review.js";
import { qualifierOf, type ReviewItem, reviewItems } from "../review/review-items.js";
import { type ChangedLeaf, phraseOf } from "./changed-leaves.js";
import {
  dataSources,
  firstCauses,
  firstSettings,
  isSettledByData,
  mainCauses,
  statesDoubt,
  upstreamOf,
  withDoubt,
} from "./first-causes.js";
import {
  constantsBehind,
  firstPlaces,
  leafPhrases,
  likeliestLines,
  type OutsideCause,
  outsideCauses,
  replacingLeaves,
  sourcesOf,
  withDerivedValues,
  writtenLeaves,
} from "./update-causes.js";

/** Instances of one block that change in the same way. */
export interface ChangeGroup {
  readonly kind: ItemKind;
  readonly block: string;
  readonly items: readonly ReviewItem[];
  /** Of an update, planned or found as drift: the attributes and nested blocks that change. */
  readonly attributes: readonly string[];
  /** What to say about `attributes`: the values that change, such as `replicas 5 → 2`. Empty if `outside` has them. */
  readonly leaves: readonly string[];
  /** Of an update that is a first cause: the settings or lines that cause it. Views list it below them. */
  readonly sources: readonly CauseStep[];
  /** Of a first cause: what it does to changes that were made outside, and then what else an update changes. */
  readonly outside: readonly OutsideCause[];
  /** Of a first cause that is destructive: why it is planned, each with its source lines as steps. */
  readonly causes: readonly CauseStep[];
  /** Of a destructive consequence: the attributes or other reasons for which it would be planned anyway. */
  readonly ownCauses: readonly string[];
  /** Of a first cause: all that follows from it, directly or not. */
  readonly consequences: readonly ChangeGroup[];
}

/**
 * The first causes of a plan, with every item in exactly one group. Those that lead to something destructive come first.
 * Otherwise they are ordered by kind, then with those first that undo an outside change, then by the number of their
 * consequences. Updates with the same sources stand together.
 */
export const groupChanges = memoize((details: PlanDetails): readonly ChangeGroup[] => {
  const items = reviewItems(details);
  const isExplained = details.mode !== "destroy";
  const starts: ReadonlyMap<ReviewItem, ReviewItem> = isExplained ? firstCauses(items) : new Map();
  const drifted = new Set(details.drifted ?? details.document.resource_drift?.map(({ address }) => address));
  const firsts = groupAlike(
    items.filter((item) => !starts.has(item)),
    details,
    (item) => (isExplained ? reasonOf(item, drifted) : []),
  );
  const groupOf = new Map(firsts.flatMap((group) => group.items.map((item) => [item, group] as const)));
  const following = Map.groupBy(items, (item) => {
    const start = starts.get(item);
    return start && groupOf.get(start);
  });
  const tracesCreations = items.filter(({ kind }) => kind === "create").length <= mostTracedCreations;
  const groups = firsts.map((group): ChangeGroup => {
    const consequences = groupAlike(following.get(group) ?? [], details, ownCausesOf).map((each) => ({
      ...each,
      leaves: leavesOf(each, () => true),
      ownCauses: each.items.slice(0, 1).flatMap(ownCausesOf),
    }));
    return isExplained ? { ...explained(group, drifted, tracesCreations), consequences } : group;
  });
  return besideEqualSources(groups.sort(compareGroups));
});

/** A plan with more new objects builds something new, and the rows behind each of them would only be noise. */
const mostTracedCreations = 12;

/** What first causes must have in common to be one group. Only the `drifted` addresses can undo an outside change. */
function reasonOf(item: ReviewItem, drifted: ReadonlySet<string>): unknown {
  const outside = hasDrifted(item, drifted) ? item.causes().flatMap((cause) => cause.outside ?? []) : [];
  return [...new Set(outside), ...(isDestructive(item.kind) ? mainCauses(item).map(briefly) : [])];
}

function hasDrifted({ change }: ReviewItem, drifted: ReadonlySet<string>): boolean {
  return change !== undefined && drifted.has(change.address);
}

function explained(group: ChangeGroup, drifted: ReadonlySet<string>, tracesCreations: boolean): ChangeGroup {
  const { kind, items } = group;
  const outside = outsideCauses(items.filter((item) => hasDrifted(item, drifted)));
  if (isDestructive(kind)) return { ...group, outside, leaves: replacingLeaves(items), causes: sharedCauses(group) };
  if (kind === "create" && tracesCreations)
    return {
      ...group,
      outside,
      sources: firstPlaces(items.flatMap((item) => item.causes().filter(isSettledByData).flatMap(dataSources))),
    };
  if (kind !== "update") return { ...group, outside };
  const isOfCode = (cause: CauseStep): boolean => cause.outside === undefined;
  const sources = sourcesOf(items, isOfCode);
  if (outside.length === 0) return { ...group, leaves: leavesOf(group, isOfCode), sources };
  const leaves = leafPhrases(items, isOfCode);
  const others = leaves.length === 0 ? [] : [{ text: "also changes", leaves, sources }];
  return { ...group, leaves: [], outside: [...outside, ...others] };
}

function leavesOf(
  { kind, items, attributes }: ChangeGroup,
  isWanted: (cause: CauseStep) => boolean,
): readonly string[] {
  const leaves = kind === "update" ? leafPhrases(items, isWanted) : [];
  return leaves.length > 0 ? leaves : attributes;
}

/** `groups` with each moved up to the first one that has the same sources. */
export function besideEqualSources(groups: readonly ChangeGroup[]): ChangeGroup[] {
  return [
    ...Map.groupBy(withConfirmedSources(groups), (group) =>
      group.sources.length === 0 ? group : sourcesKey(group),
    ).values(),
  ].flat();
}

/** The sole source of a group needs no doubt if it is the certain source of another. */
function withConfirmedSources(groups: readonly ChangeGroup[]): readonly ChangeGroup[] {
  const certain = groups.filter(({ sources }) => sources.length === 1 && !sources.some(statesDoubt));
  const byDoubtedKey = new Map(
    certain.map((group) => [sourcesKey({ ...group, sources: group.sources.map(withDoubt) }), group.sources]),
  );
  return groups.map((group) => {
    const sources = byDoubtedKey.get(sourcesKey(group));
    return sources === undefined ? group : { ...group, sources };
  });
}

export function sourcesKey({ sources }: ChangeGroup): string {
  return sources.map(({ location = "", text }) => `${location}  ${text}`.trim()).join(", ");
}

/** The order of `groupChanges`. */
export function compareGroups(a: ChangeGroup, b: ChangeGroup): number {
  return (
    Number(leadsToDestruction(b)) - Number(leadsToDestruction(a)) ||
    kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind) ||
    Number(b.outside.length > 0) - Number(a.outside.length > 0) ||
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
  const alike = Map.groupBy(described, ({ item, shared }) =>
    JSON.stringify([shared, qualifierOf(item), reasonOf(item)]),
  );
  return [...alike.values()].flatMap(splitByValues).flatMap((members) =>
    members.slice(0, 1).map(({ shared }) => ({
      ...shared,
      items: members.map(({ item }) => item),
      leaves: shared.attributes,
      sources: [],
      outside: [],
      causes: [],
      ownCauses: [],
      consequences: [],
    })),
  );
}

/** The updates of one block get at most this many lines. */
const mostVariants = 4;

/** Separate updates by their values, or else by the paths that change, unless there are too many variants of both. */
function splitByValues<Member extends { readonly item: ReviewItem }>(
  members: readonly Member[],
): readonly (readonly Member[])[] {
  if (members.length === 1 || members[0]?.item.kind !== "update") return [members];
  for (const describe of [phraseOf, ({ name }: ChangedLeaf) => name]) {
    const variants = Map.groupBy(members, ({ item }) => writtenLeaves(item).map(describe).join());
    if (variants.size <= mostVariants) return [...variants.values()];
  }
  return [members];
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

/** The causes of the group's first member, each followed by the places that set its variables in any member. */
function sharedCauses({ items }: ChangeGroup): readonly CauseStep[] {
  const all = items.map(mainCauses);
  const [first = []] = all;
  const byText = Map.groupBy(all.flat(), ({ text }) => text);
  return first.map((cause) => {
    const alike = byText.get(cause.text) ?? [];
    const inData = alike.flatMap(dataSources);
    if (alike.every(isSettledByData)) return { text: cause.text, steps: firstPlaces(inData) };
    const inCode = alike.flatMap(firstSettings).filter(({ isData }) => !isData);
    const steps = inData.length > 0 ? inCode.map(withDoubt) : withDerivedValues(inCode, alike);
    const settings = [...new Map(steps.map((step) => [JSON.stringify(step), step])).values()];
    const { text, steps: own = [] } = briefly(cause);
    if (inData.length > 0) return { text, steps: firstPlaces([...inData, ...own.map(withDoubt), ...settings]) };
    const certainFirst = settings.toSorted((a, b) => Number(statesDoubt(a)) - Number(statesDoubt(b)));
    const constants = alike.flatMap(constantsBehind).filter(({ hasNewValue }) => hasNewValue || settings.length === 0);
    return { text, steps: [...own, ...firstPlaces([...certainFirst, ...likeliestLines(constants).map(withDoubt)])] };
  });
}
