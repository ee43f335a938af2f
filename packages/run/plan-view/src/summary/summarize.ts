import { formatCount } from "@landform/diagnostics";
import type { Finding } from "../review/finding.js";
import { findingsOf } from "../review/findings.js";
import { type ItemKind, isDestructive } from "../review/item-kinds.js";
import type { PlanDetails, ReviewedPlan } from "../review/review.js";
import { qualifierOf, type ReviewItem, reviewItems, signOf } from "../review/review-items.js";
import { counted } from "../review/totals.js";
import { besideEqualSources, type ChangeGroup, countItems, groupChanges, sourcesKey } from "./group-changes.js";
import { importance } from "./importance.js";
import { planNotes } from "./plan-notes.js";
import { writtenLeaves } from "./update-causes.js";

/** What the summary of one plan says, for the terminal and Markdown to lay out. */
export interface Summary {
  readonly notes: readonly string[];
  /** Findings that differ only in their address are one group. */
  readonly findings: readonly (Finding & { readonly addresses: readonly string[] })[];
  readonly sections: readonly SummarySection[];
  /** The sentence that counts what is not listed. Empty if there is nothing. */
  readonly others: string;
}

export interface SummarySection {
  readonly kind: ItemKind;
  /** Of first causes. */
  readonly count: number;
  readonly groups: readonly ChangeGroup[];
  /** Stands for the groups that are left out. Empty if there are none. */
  readonly rest: string;
}

/** Per kind of change. Destructive changes, deleted outputs, changes with consequences and those that undo an outside change have no limit. */
const mostGroups = 12;
const listedKinds: ReadonlySet<ItemKind> = new Set(["destroy", "replace", "forget", "update", "create", "invoke"]);

export function summarize(plan: ReviewedPlan): Summary {
  const { details } = plan;
  const sections = details ? sectionsOf(listedGroups(details)) : [];
  return {
    notes: planNotes(plan),
    findings: findingGroups(plan),
    sections,
    others: details ? othersOf([details]) : "",
  };
}

export function findingGroups(plan: ReviewedPlan): Summary["findings"] {
  const alike = Map.groupBy(findingsOf(plan), ({ inputs: _, ...rest }) => JSON.stringify({ ...rest, address: "" }));
  return [...alike.values()].flatMap((group) => {
    const addresses = group.flatMap(({ address }) => address || []);
    const inputs = [...new Set(group.flatMap((each) => each.inputs ?? []))];
    return group.slice(0, 1).map((first) => ({ ...first, addresses, ...(inputs.length > 0 && { inputs }) }));
  });
}

export function listedGroups(details: PlanDetails): readonly ChangeGroup[] {
  return groupChanges(details).filter(
    ({ kind, items }) =>
      listedKinds.has(kind) ||
      (kind === "drift" && details.mode === "refresh-only") ||
      items.some((item) => isListedOutput(item, details)),
  );
}

/** Other states may read an output that is deleted. That a destroy deletes all of them goes without saying. */
function isListedOutput(item: ReviewItem, { mode }: PlanDetails): boolean {
  return item.kind === "output" && item.isDeleted === true && mode !== "destroy";
}

export function sectionsOf(groups: readonly ChangeGroup[]): readonly SummarySection[] {
  return Array.from(
    Map.groupBy(groups, ({ kind }) => kind),
    ([kind, alike]) => sectionOf(kind, alike),
  );
}

/** The first few of `names`, and a phrase for the others. A list is not cut to hide only one or two. */
export function firstFew(names: readonly string[], most = 5): { shown: readonly string[]; more: string } {
  if (names.length <= most + 1) return { shown: names, more: "" };
  return { shown: names.slice(0, most - 1), more: `and ${formatCount(names.length - most + 1)} more` };
}

/** `a, b, c, d and 3 more`. `code` marks up a name. */
export function listed(names: readonly string[], code: (name: string) => string = String): string {
  const { shown, more } = firstFew(names);
  return `${shown.map(code).join(", ")} ${more}`.trimEnd();
}

/** What follows a name: `: a 1 → 2, b, c and 3 more`. Empty without leaves. */
export function leafList(leaves: readonly string[], code: (leaf: string) => string = String, most = 4): string {
  const { shown, more } = firstFew(leaves, most);
  return leaves.length === 0 ? "" : `: ${shown.map(code).join(", ")} ${more}`.trimEnd();
}

/** Whether the group at `index` is the first one below its sources. */
export function opensSources(groups: readonly ChangeGroup[], index: number): boolean {
  const [previous, group] = [groups[index - 1], groups[index]];
  return group !== undefined && group.sources.length > 0 && (!previous || sourcesKey(previous) !== sourcesKey(group));
}

/** What a line of the summary says about a group. `code` marks up an address. */
export function groupName({ kind, items, block }: ChangeGroup, code: (address: string) => string): string {
  const blocks = blockCount(items);
  const [module = "", ...others] = new Set(items.map((item) => item.module));
  const where = module === "" || others.length > 0 ? "" : ` of ${code(module)}`;
  if (blocks > 1)
    return `${counted(items.length, "object")} in ${counted(blocks, "block")}${where}${qualifierOf(items[0])}`;
  const name =
    items.length === 1 ? code(items[0]?.address ?? block) : `${counted(items.length, "instance")} of ${code(block)}`;
  return items[0]?.isDeleted || (kind === "drift" && items[0]?.change?.change.actions[0] === "delete")
    ? `${name} (deleted)`
    : `${name}${qualifierOf(items[0])}`;
}

function blockCount(items: ChangeGroup["items"]): number {
  return new Set(items.map(({ block }) => block)).size;
}

/** One group for all of `alike`. If they differ in their values, it names only the attributes. */
export function joined(alike: readonly ChangeGroup[]): readonly ChangeGroup[] {
  const haveSame = (part: (group: ChangeGroup) => unknown): boolean =>
    new Set(alike.map((group) => JSON.stringify(part(group)))).size === 1;
  return alike.slice(0, 1).map((first) => ({
    ...first,
    items: alike.flatMap(({ items }) => items),
    leaves: haveSame(({ leaves }) => leaves) ? first.leaves : first.attributes,
    sources: haveSame(sourcesKey) ? first.sources : [],
  }));
}

/** A change to the same attributes of many blocks, such as a new tag, is one line. That line names no block. */
function mergedUpdates(groups: readonly ChangeGroup[]): readonly ChangeGroup[] {
  const merged = (all: readonly ChangeGroup[], keyOf: (group: ChangeGroup) => unknown): readonly ChangeGroup[] =>
    [
      ...Map.groupBy(all, (group) =>
        JSON.stringify([group.attributes, group.causes, qualifierOf(group.items[0]), keyOf(group)]),
      ).values(),
    ].flatMap((alike) => (alike.length < 4 ? alike : joined(alike)));
  const bySources = merged(groups, sourcesKey);
  return bySources.length <= mostGroups ? bySources : merged(bySources, () => "");
}

/** A comment keeps or drops a group as a whole, so no group names more blocks than this. */
const mostBlocks = 50;

/** Blocks with the same causes, such as those of a deleted module, state them once. */
function mergedDestructions(groups: readonly ChangeGroup[]): readonly ChangeGroup[] {
  return [
    ...Map.groupBy(groups, ({ kind, items, leaves, causes }) =>
      JSON.stringify([signOf(kind, items[0]), leaves, causes]),
    ).values(),
  ].flatMap((alike) =>
    alike.flatMap((_, at) => (at % mostBlocks === 0 ? joined(alike.slice(at, at + mostBlocks)) : [])),
  );
}

function sectionOf(kind: ItemKind, all: readonly ChangeGroup[]): SummarySection {
  const count = countItems(all);
  const isLeading = ({ consequences, outside }: ChangeGroup): boolean => consequences.length + outside.length > 0;
  const leading = all.filter(isLeading);
  const others = all.filter((group) => !isLeading(group));
  const section = (groups: readonly ChangeGroup[], rest = ""): SummarySection => ({
    kind,
    count,
    groups: besideEqualSources([...leading, ...groups]),
    rest,
  });
  if (isDestructive(kind)) return section(mergedDestructions(others));
  if (kind === "output") return section(others);
  const groups = kind === "update" && others.length > mostGroups ? mergedUpdates(others) : others;
  // A list is not cut to hide only one or two.
  if (groups.length <= mostGroups + 1) return section(groups);
  const ranked = groups.toSorted((a, b) => urgencyOf(b) - urgencyOf(a) || b.items.length - a.items.length);
  const rest = ranked.slice(mostGroups - 1);
  const blocks = counted(blockCount(rest.flatMap(({ items }) => items)), "block");
  return section(ranked.slice(0, mostGroups - 1), `and ${formatCount(countItems(rest))} more in ${blocks}`);
}

/** Where not all updates are listed, imports and new wildcards are kept first, and those without a known value last. */
export function urgencyOf({ kind, items: [first] }: ChangeGroup): number {
  if (kind !== "update" || first === undefined) return 0;
  const has = (least: number): boolean => writtenLeaves(first).some(({ rank }) => rank <= least);
  return first.change?.change.importing !== undefined || has(importance.everything)
    ? 2
    : Number(has(importance.hidden));
}

/** The lines that name a destructive group: the first few instances of each block. `code` marks up an address. */
export function instanceNames(
  { items }: ChangeGroup,
  code: (address: string) => string,
  detailOf: (named: ChangeGroup["items"]) => string = () => "",
): readonly string[] {
  return [...Map.groupBy(items, (item) => item.block + qualifierOf(item)).values()].flatMap((instances) => {
    const [block, condition] = [instances[0]?.block ?? "", qualifierOf(instances[0])];
    const { shown, more } = firstFew(instances.map(({ address }) => address));
    const lines = instances.slice(0, shown.length).map((item) => code(item.address) + condition + detailOf([item]));
    if (more === "") return lines;
    return [...lines, `${more} of ${code(block)}${condition}${detailOf(instances.slice(shown.length))}`];
  });
}

export function othersOf(plans: readonly PlanDetails[]): string {
  const items = plans.flatMap((details) => reviewItems(details).filter((item) => !isListedOutput(item, details)));
  const ofKind = (wanted: ItemKind): number => items.filter(({ kind }) => kind === wanted).length;
  const isRefresh = plans.some(({ mode }) => mode === "refresh-only");
  const changes = plans.flatMap(({ document }) => document.resource_changes ?? []);
  const drift = plans.flatMap(({ document }) => document.resource_drift ?? []);
  const moved = (isRefresh ? drift : changes).filter((each) => each.previous_address !== undefined);
  const counts: readonly (readonly [number, string, string])[] = [
    [isRefresh ? 0 : ofKind("drift"), "object", " changed outside"],
    [moved.length, "move", ""],
    [changes.filter(({ change }) => change.importing !== undefined).length, "import", ""],
    [ofKind("read"), "data source", " read during apply"],
    [ofKind("deferred"), "deferred change", ""],
    [ofKind("output"), "output change", ""],
  ];
  const parts = counts.filter(([count]) => count > 0).map(([count, noun, rest]) => `${counted(count, noun)}${rest}`);
  return parts.length === 0 ? "" : `Also: ${parts.join(", ")}.`;
}
