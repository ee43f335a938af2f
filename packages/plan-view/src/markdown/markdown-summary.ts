import { formatCount } from "@landform/diagnostics";
import { type ItemKind, isDestructive, itemKinds } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { reviewItems } from "../review/review-items.js";
import { titleOf, totalsOf } from "../review/totals.js";
import type { ChangeGroup } from "../summary/group-changes.js";
import { firstFew, groupName, type Summary, summarize } from "../summary/summarize.js";
import { code, prose } from "./markdown-text.js";

/** Whole lines of the summary, which are kept or left out together. Those with a lower rank are kept first. */
export interface SummaryPart {
  readonly text: string;
  readonly rank: number;
}

const ranks = { total: 0, headline: 1, title: 2, error: 3, destructive: 4, warning: 5, other: 6 };

export function summaryParts(plans: readonly ReviewedPlan[], leadsWithDestructions: boolean): readonly SummaryPart[] {
  const total = { text: `### ${heading(plans)}: ${totalsOf(plans)}`, rank: ranks.total };
  const headline = (plan: ReviewedPlan): readonly SummaryPart[] =>
    plans.length === 1 ? [] : [{ text: `\n#### ${code(titleOf([plan]))}: ${totalsOf([plan])}`, rank: ranks.headline }];
  const lead = leadsWithDestructions && plans.length > 1 ? destructions(plans) : [];
  return [total, ...lead, ...plans.flatMap((plan) => [...headline(plan), ...planParts(plan)])];
}

/** The name of a single plan is one code span, unless it is an ordinary word. */
function heading(plans: readonly ReviewedPlan[]): string {
  const title = titleOf(plans);
  return plans.length === 1 && (/\s/.test(title) || prose(title) !== title) ? code(title) : prose(title);
}

const mostDestructions = 20;

function destructions(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  const all = plans.flatMap(({ name, details }) =>
    (details ? reviewItems(details) : []).flatMap((item) => (isDestructive(item.kind) ? { name, item } : [])),
  );
  if (all.length === 0) return [];
  const lines = [
    `\n**Destructive changes (${formatCount(all.length)})**\n`,
    ...all
      .slice(0, mostDestructions)
      .map(({ name, item }) => `- ${itemKinds[item.kind].title} ${code(item.address)} in ${code(name)}`),
    ...(all.length > mostDestructions ? [`- and ${formatCount(all.length - mostDestructions)} more`] : []),
  ];
  return lines.map((text) => ({ text, rank: ranks.total }));
}

function planParts(plan: ReviewedPlan): readonly SummaryPart[] {
  const { findings, sections, others } = summarize(plan);
  const rankOf = (kind: ItemKind): number => (isDestructive(kind) ? ranks.destructive : ranks.other);
  const title = (text: string, count: number) => ({
    text: `\n**${text} (${formatCount(count)})**\n`,
    rank: ranks.title,
  });
  return [
    ...plan.notes.map((note) => ({ text: `\n> **Note:** ${prose(note)}`, rank: ranks.headline })),
    ...(findings.length === 0 ? [] : [title("Findings", plan.findings.length)]),
    ...findings.map((finding) => ({ text: findingText(finding), rank: ranks[finding.severity] })),
    ...sections.flatMap(({ kind, count, groups, rest }) => [
      title(itemKinds[kind].title, count),
      ...groups.map((group) => ({ text: groupText(group), rank: rankOf(kind) })),
      ...(rest === "" ? [] : [{ text: `- ${rest}`, rank: ranks.other }]),
    ]),
    ...(others === "" ? [] : [{ text: `\n${others}`, rank: ranks.title }]),
  ];
}

function findingText({ severity, summary, detail, addresses, location }: Summary["findings"][number]): string {
  const place = [listed(addresses), location && code(location)].filter((part) => part !== "").join(" at ");
  const lines = [place, prose(detail)].filter((line) => line !== "").map((line) => `\n  - ${line}`);
  return `- **${severity === "error" ? "Error" : "Warning"}:** ${prose(summary)}${lines.join("")}`;
}

function groupText(group: ChangeGroup): string {
  const { kind, items, attributes, causes } = group;
  const name = isDestructive(kind) ? listed(items.map(({ address }) => address)) : groupName(group, code);
  const reasons = causes.map(({ text, steps = [] }) => {
    const sources = steps.map((step) => `: ${code(`${step.location}  ${step.text}`.trimEnd())}`);
    return `\n  - ${prose(text)}${sources.join("")}`;
  });
  return `- ${name}${attributes.length === 0 ? "" : `: ${listed(attributes)}`}${reasons.join("")}`;
}

function listed(names: readonly string[]): string {
  const { shown, more } = firstFew(names);
  return `${shown.map(code).join(", ")} ${more}`.trimEnd();
}
