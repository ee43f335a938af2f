import { escapeLine, formatCount } from "@landform/diagnostics";
import { sharedFindingKey } from "../review/finding.js";
import { type ItemKind, isDestructive } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { qualifierOf, signOf } from "../review/review-items.js";
import { counted, hasChanges } from "../review/totals.js";
import { consequenceLines } from "./consequences.js";
import { type ChangeGroup, compareGroups, withConsequences } from "./group-changes.js";
import { planNotes } from "./plan-notes.js";
import {
  findingGroups,
  firstFew,
  groupName,
  instanceNames,
  joined,
  listedGroups,
  othersOf,
  type Summary,
  sectionsOf,
} from "./summarize.js";

/** The summary of several plans, in which whatever they have in common appears once. */
export interface ManySummary {
  /** What only one plan has. Plans with nothing to say are absent. */
  readonly own: readonly { readonly plan: ReviewedPlan; readonly summary: Summary }[];
  /** Each of its entries names the roots that have it. */
  readonly shared: Summary;
  /** Every destruction and replacement, with its roots. Empty if the rest makes those plain. */
  readonly destructions: readonly Destruction[];
  /** What follows the totals: ` No changes in 2 roots.` Empty unless only some of the plans have changes. */
  readonly idle: string;
}

export interface Destruction {
  readonly kind: ItemKind;
  readonly sign: string;
  readonly name: string;
  readonly roots: readonly string[];
}

/** Up to this many roots with changes each get a line with their totals. */
const mostHeadlines = 10;
/** Updates of the same attributes are one entry if this many roots have them, and there would be more entries than that. */
const fewestMerged = 4;

interface Owned<T> {
  readonly root: string;
  readonly entry: T;
}

/** `code` marks up the addresses of `destructions`. */
export function summarizeMany(plans: readonly ReviewedPlan[], code: (address: string) => string = String): ManySummary {
  const owned = <T>(entriesOf: (plan: ReviewedPlan) => readonly T[]): readonly Owned<T>[] =>
    plans.flatMap((plan) => entriesOf(plan).map((entry) => ({ root: escapeLine(plan.name), entry })));
  const place = (members: readonly Owned<unknown>[]): string => {
    const roots = rootsOf(members);
    if (roots.length === plans.length && roots.length > 3) return `in all ${formatCount(roots.length)} roots`;
    const { shown, more } = firstFew(roots, 12);
    return `in ${shown.join(", ")} ${more}`.trimEnd();
  };
  const allGroups = owned(({ details }) => (details ? listedGroups(details) : []));
  const widespread = widespreadUpdates(allGroups);
  const merged = new Set(widespread.flat());
  const groups = divide(
    allGroups.filter((each) => !merged.has(each)),
    groupKey,
  );
  const notes = divide(owned(planNotes), String);
  const findings = divide(owned(findingGroups), sharedFindingKey);

  const changing = plans.filter(({ details }) => details && hasChanges(details));
  const own = plans.flatMap((plan) => {
    const { details } = plan;
    const name = escapeLine(plan.name);
    const others = details ? othersOf([details]) : "";
    const summary = {
      notes: notes.of(name),
      findings: findings.of(name),
      sections: sectionsOf(groups.of(name)),
      others,
    };
    const hasOwn = summary.notes.length + summary.findings.length + summary.sections.length > 0;
    return hasOwn || (changing.includes(plan) && changing.length <= mostHeadlines) ? { plan, summary } : [];
  });
  const placed = (members: readonly Owned<ChangeGroup>[], isMerged: boolean): readonly ChangeGroup[] =>
    joined(members.map(({ entry }) => entry)).map((group) => ({
      ...group,
      items: isMerged ? group.items : (members[0]?.entry.items ?? []),
      causes: [{ text: place(members) }, ...group.causes],
    }));
  const sharedGroups = [
    ...widespread.flatMap((members) => placed(members, true)),
    ...groups.shared.flatMap((members) => placed(members, false)),
  ];
  const unlisted = changing.filter((plan) => !own.some((each) => each.plan === plan));
  const shared: Summary = {
    notes: notes.shared.map((members) => `${members[0]?.entry} (${place(members)})`),
    findings: findings.shared.flatMap((members) =>
      members.slice(0, 1).map(({ entry }) => ({ ...entry, location: `${entry.location} ${place(members)}`.trim() })),
    ),
    sections: sectionsOf(sharedGroups.sort(compareGroups)),
    others: othersOf(unlisted.flatMap(({ details }) => details ?? [])),
  };
  const unchanged = plans.filter(({ details }) => details && !details.document.errored).length - changing.length;
  const isDestroy = plans.some(({ details }) => details?.mode === "destroy");
  return {
    own,
    shared,
    destructions: isDestroy || changing.length < 2 ? [] : destructionsOf(allGroups, code),
    idle: unchanged > 0 && unchanged < plans.length ? ` No changes in ${counted(unchanged, "root")}.` : "",
  };
}

function rootsOf(members: readonly Owned<unknown>[]): readonly string[] {
  return [...new Set(members.map(({ root }) => root))];
}

/** Separate the entries that several roots have from those of one root. */
function divide<T>(all: readonly Owned<T>[], keyOf: (entry: T) => string) {
  const shared = [...Map.groupBy(all, ({ entry }) => keyOf(entry)).values()].filter((each) => rootsOf(each).length > 1);
  const taken = new Set(shared.flat());
  const own = Map.groupBy(
    all.filter((each) => !taken.has(each)),
    ({ root }) => root,
  );
  return { shared, of: (root: string): readonly T[] => own.get(root)?.map(({ entry }) => entry) ?? [] };
}

/** Equal for groups that the summary shows as one. Their values and sources may differ. */
function groupKey(group: ChangeGroup): string {
  const { kind, attributes, outside, causes } = group;
  const names = isDestructive(kind) ? instanceNames(group, String) : groupName(group, String);
  return JSON.stringify([kind, names, attributes, outside, causes, consequenceLines(group, String)]);
}

/** Updates such as that of a common tag, which reach different blocks in many roots. */
function widespreadUpdates(all: readonly Owned<ChangeGroup>[]): readonly (readonly Owned<ChangeGroup>[])[] {
  const updates = all.filter(
    ({ entry }) => entry.kind === "update" && entry.consequences.length + entry.outside.length === 0,
  );
  if (new Set(updates.map(({ entry }) => groupKey(entry))).size <= fewestMerged) return [];
  const alike = Map.groupBy(updates, ({ entry }) => entry.attributes.join() + qualifierOf(entry.items[0]));
  return [...alike.values()].filter((members) => rootsOf(members).length >= fewestMerged);
}

function destructionsOf(all: readonly Owned<ChangeGroup>[], code: (address: string) => string): readonly Destruction[] {
  const named = all.flatMap(({ root, entry }) =>
    withConsequences(entry)
      .filter(({ kind }) => isDestructive(kind))
      .flatMap((group) =>
        instanceNames(group, code).map((name) => ({
          root,
          entry: { kind: group.kind, sign: signOf(group.kind, group.items[0]), name },
        })),
      ),
  );
  return [...Map.groupBy(named, ({ entry }) => `${entry.kind} ${entry.name}`).values()].flatMap((members) =>
    members.slice(0, 1).map(({ entry }) => ({ ...entry, roots: rootsOf(members) })),
  );
}
