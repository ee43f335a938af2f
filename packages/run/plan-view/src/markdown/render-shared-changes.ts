import { addToGroup, escapeLine, formatCount } from "@landform/diagnostics";
import { sharedFindingKey } from "../review/finding.js";
import { isDestructive, itemKinds } from "../review/item-kinds.js";
import type { PlanDetails, ReviewedPlan } from "../review/review.js";
import { type ReviewItem, reviewItems } from "../review/review-items.js";
import { changeKey } from "../review/shared-changes.js";
import { counted } from "../review/totals.js";
import { type ChangeGroup, countItems, groupChanges, withConsequences } from "../summary/group-changes.js";
import { planNotes } from "../summary/plan-notes.js";
import { firstFew, groupName, instanceNames, summarize, urgencyOf } from "../summary/summarize.js";
import { type Fold, fitMarkdown, ranks, type SummaryPart } from "./fit-markdown.js";
import { causeText, findingText, leafSpans, outsideText, sourceList } from "./markdown-summary.js";
import { code, codeTag, diffSyntax, prose } from "./markdown-text.js";

/**
 * The findings, undone outside changes, destructions, causes of updates, notes and folded diffs of a pull request's comment,
 * in fewer than `maxLength` characters. What several plans have in common appears once, with all their names.
 */
export function renderSharedChanges(plans: readonly ReviewedPlan[], maxLength: number): string {
  const parts = [
    ...findingParts(plans),
    ...outsideParts(plans),
    ...destructionParts(plans),
    ...updateParts(plans),
    ...noteParts(plans),
  ];
  return fitMarkdown(parts, foldsOf(plans, changesOf, "change"), maxLength, "The log has the whole plan.").trim();
}

/** Equal for two plans if they make the same changes. */
export function changesKey(details: PlanDetails): string {
  return changesOf(details).map(changeKey).join();
}

interface Shared<Thing> {
  readonly names: readonly string[];
  /** The first plan's thing, and those that are equal to it. */
  readonly things: readonly [Thing, ...Thing[]];
}

/** Each distinct thing of `plans`, with the names of the plans that have it. */
function share<Thing>(
  plans: readonly ReviewedPlan[],
  thingsOf: (plan: ReviewedPlan) => readonly Thing[],
  keyOf: (thing: Thing) => string = JSON.stringify,
): readonly Shared<Thing>[] {
  const found = new Map<string, { name: string; thing: Thing }[]>();
  for (const plan of plans)
    for (const thing of thingsOf(plan)) addToGroup(found, keyOf(thing), { name: plan.name, thing });
  return [...found.values()].flatMap((equal) => {
    const [first, ...others] = equal.map(({ thing }) => thing);
    return first === undefined
      ? []
      : { names: [...new Set(equal.map(({ name }) => name))], things: [first, ...others] as const };
  });
}

const mostNames = 20;

function nameList(names: readonly string[], markUp = code): string {
  const { shown, more } = firstFew(names, mostNames);
  return `${shown.map(markUp).join(", ")} ${more}`.trimEnd();
}

function findingParts(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  return share(plans, (plan) => summarize(plan).findings, sharedFindingKey).map(({ names, things: [finding] }) => ({
    text: findingText(finding, nameList(names)),
    rank: ranks[finding.severity],
  }));
}

/** A line is kept or left out as a whole, so none names more blocks than this. */
const mostBlocks = 50;

/** Blocks that go for the same reason, such as those of a deleted module, share a line. */
function destructionParts(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  const all = share(plans, ({ details }) => (details ? destructionsOf(details) : []));
  const alike = Map.groupBy(all, ({ names, things: [{ kind, reasons }] }) => JSON.stringify([names, kind, reasons]));
  const lines = [...alike.values()].flatMap((members) =>
    members.flatMap(({ names, things: [{ kind, reasons }] }, at) => {
      if (at % mostBlocks !== 0) return [];
      const objects = members.slice(at, at + mostBlocks).flatMap(({ things: [{ objects }] }) => objects);
      const line = `- **${itemKinds[kind].title}** ${objects.join(", ")} in ${nameList(names)}`;
      return { text: [line, ...reasons].join("\n  - "), rank: ranks.destructive };
    }),
  );
  return lines.length === 0 ? [] : [{ text: "\n### Destructive changes\n", rank: ranks.title }, ...lines];
}

function destructionsOf(details: PlanDetails) {
  return groupChanges(details).flatMap((first) =>
    withConsequences(first)
      .filter(({ kind }) => isDestructive(kind))
      .map((group) => ({
        kind: group.kind,
        objects: instanceNames(group, code),
        reasons:
          group === first
            ? [
                ...group.causes.map(causeText),
                ...(group.leaves.length === 0 ? [] : [`changes${leafSpans(group.leaves)}`]),
              ]
            : [`follows from ${groupName(first, code)}`, ...group.ownCauses.map((cause) => `also for ${code(cause)}`)],
      })),
  );
}

function outsideParts(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  const all = share(plans, ({ details }) =>
    (details ? groupChanges(details) : [])
      .filter(({ outside }) => outside.length > 0)
      .map((group) => ({
        title: `**${itemKinds[group.kind].title}** ${groupName(group, code)}`,
        reasons: group.outside.map(outsideText),
      })),
  );
  const lines = all.map(({ names, things: [{ title, reasons }] }) => ({
    text: [`- ${title} in ${nameList(names)}`, ...reasons].join("\n  - "),
    rank: ranks.warning,
  }));
  return lines.length === 0 ? [] : [{ text: "\n### Changed outside\n", rank: ranks.title }, ...lines];
}

/** The diffs have the rest. */
const mostUpdates = 12;

/** The updates that are first causes, below the settings or lines that cause them. */
function updateParts(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  const all = share(plans, (plan) =>
    summarize(plan)
      .sections.flatMap(({ groups }) => groups)
      .filter(isPlainUpdate)
      .map((group) => ({
        sources: sourceList(group.sources),
        name: groupName(group, code),
        leaves: group.leaves,
        urgency: urgencyOf(group),
        count: group.items.length,
      })),
  );
  const shown = all
    .toSorted((a, b) => b.things[0].urgency - a.things[0].urgency || b.names.length - a.names.length)
    .slice(0, all.length > mostUpdates + 2 ? mostUpdates : undefined);
  const lines = Array.from(
    Map.groupBy(shown, ({ things: [{ sources }] }) => sources),
    ([sources, members]) => {
      const updates = members.map(
        ({ names, things: [{ name, leaves }] }) => `- ${name} in ${nameList(names)}${leafSpans(leaves)}`,
      );
      return sources === "" ? updates.join("\n") : [`- ${sources}`, ...updates].join("\n  ");
    },
  );
  const total = countItems(
    plans.flatMap(({ details }) => (details ? groupChanges(details) : [])).filter(isPlainUpdate),
  );
  const rest = shown.flatMap(({ things }) => things).reduce((left, { count }) => left - count, total);
  if (rest > 0) lines.push(`- and ${counted(rest, "more update")}`);
  // One part, so that the title is not left without its list.
  return lines.length === 0 ? [] : [{ text: ["\n### Updates\n", ...lines].join("\n"), rank: ranks.other }];
}

function isPlainUpdate({ kind, outside }: ChangeGroup): boolean {
  return kind === "update" && outside.length === 0;
}

function noteParts(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  return share(plans, planNotes).map(({ names, things: [note] }) => ({
    text: `\n> ${nameList(names)}: ${prose(note)}`,
    rank: ranks.warning,
  }));
}

/** Each distinct diff of `plans` once. Folds that destroy something come first, and drift comes last. */
export function sharedFolds(plans: readonly ReviewedPlan[]): readonly Fold[] {
  const destroys = ({ diffs }: Fold): number => Number(diffs.some(({ item }) => isDestructive(item.kind)));
  const driftOf = (details: PlanDetails): readonly ReviewItem[] =>
    reviewItems(details).filter((item) => !isChange(item, details));
  return [
    ...foldsOf(plans, changesOf, "change").toSorted((a, b) => destroys(b) - destroys(a)),
    ...foldsOf(plans, driftOf, "outside change"),
  ];
}

/** One fold for each set of plans that have items in common. Its title counts them as `noun`. */
function foldsOf(
  plans: readonly ReviewedPlan[],
  itemsOf: (details: PlanDetails) => readonly ReviewItem[],
  noun: string,
): readonly Fold[] {
  const all = share(plans, ({ details }) => (details ? itemsOf(details) : []), changeKey);
  return Array.from(Map.groupBy(all, ({ names }) => JSON.stringify(names)).values(), (members): Fold => {
    const owners = nameList(members[0]?.names ?? [], (name) => codeTag(escapeLine(name)));
    const changes = members.filter(({ things: [{ kind }] }) => kind !== "read").length;
    const count = changes > 0 ? counted(changes, noun) : counted(members.length, "read");
    return {
      title: (shown) => `${owners}: ${count}${shown < members.length ? ` (${formatCount(shown)} shown)` : ""}`,
      diffs: members.map((shared) => ({ item: shared.things[0], text: () => diffText(shared) })),
    };
  });
}

/** Equal changes can have other IDs and names around them, so the diff then says whose it is. */
function diffText({ names: [name = ""], things: [first, ...others] }: Shared<ReviewItem>): string {
  const text = diffSyntax(first.shortText ?? first.text);
  const isSame = others.every((other) => diffSyntax(other.shortText ?? other.text) === text);
  return isSame ? text : `  # As in ${escapeLine(name)}:\n${text}`;
}

function changesOf(details: PlanDetails): readonly ReviewItem[] {
  return reviewItems(details).filter((item) => isChange(item, details));
}

/** Drift is no change of its own. */
function isChange({ kind }: ReviewItem, { mode }: PlanDetails): boolean {
  return kind !== "drift" || mode === "refresh-only";
}
