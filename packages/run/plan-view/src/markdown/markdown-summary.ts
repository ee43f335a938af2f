import { formatCount } from "@landform/diagnostics";
import type { CauseStep } from "../review/cause-step.js";
import { isDestructive, itemKinds } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { reviewItems } from "../review/review-items.js";
import { titleOf, totalsOf } from "../review/totals.js";
import { consequenceLines, consequencesTitle, leadingTo } from "../summary/consequences.js";
import { type ChangeGroup, leadsToDestruction } from "../summary/group-changes.js";
import { planNotes } from "../summary/plan-notes.js";
import {
  groupName,
  instanceNames,
  leafList,
  listed,
  opensSources,
  type Summary,
  summarize,
} from "../summary/summarize.js";
import type { OutsideCause } from "../summary/update-causes.js";
import { ranks, type SummaryPart } from "./fit-markdown.js";
import { code, prose } from "./markdown-text.js";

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

/** One line that says which plans destroy something. Their own sections name the objects. */
function destructions(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  const counts = plans
    .map(({ name, details }) => ({
      name,
      count: (details ? reviewItems(details) : []).filter(({ kind }) => isDestructive(kind)).length,
    }))
    .filter(({ count }) => count > 0);
  const total = counts.reduce((sum, { count }) => sum + count, 0);
  const places = listed(counts.map(({ name, count }) => `${code(name)} (${formatCount(count)})`));
  return total === 0
    ? []
    : [{ text: `\n**Destructive changes (${formatCount(total)})** in ${places}`, rank: ranks.total }];
}

function planParts(plan: ReviewedPlan): readonly SummaryPart[] {
  const { findings, sections, others } = summarize(plan);
  const title = (text: string, count: number, rest = "") => ({
    text: `\n**${text} (${formatCount(count)})${rest}**\n`,
    rank: ranks.title,
  });
  return [
    ...planNotes(plan).map((note) => ({ text: `\n> **Note:** ${prose(note)}`, rank: ranks.headline })),
    ...(findings.length === 0 ? [] : [title("Findings", plan.findings.length)]),
    ...findings.map((finding) => ({ text: findingText(finding), rank: ranks[finding.severity] })),
    ...sections.flatMap(({ kind, count, groups, rest }) => [
      title(itemKinds[kind].title, count, leadingTo(kind, groups)),
      ...groups.flatMap((group, index) => groupParts(group, opensSources(groups, index))),
      ...(rest === "" ? [] : [{ text: `- ${rest}`, rank: ranks.other }]),
    ]),
    ...(others === "" ? [] : [{ text: `\n${others}`, rank: ranks.title }]),
  ];
}

/** An item of a list. `plans` is Markdown that says whose finding it is. */
export function findingText(
  { severity, summary, detail, keepsLines, addresses, location }: Summary["findings"][number],
  plans = "",
): string {
  const place = [listed(addresses, code), location && code(location)].filter((part) => part !== "").join(" at ");
  const items = keepsLines ? detail.split(/\n+(?=\S)/).map(sentenceWithCode) : [prose(detail)];
  const lines = [place, ...items].filter((line) => line !== "").map((line) => `\n  - ${line}`);
  return `- **${severity === "error" ? "Error" : "Warning"}${plans && ` in ${plans}`}:** ${prose(summary)}${lines.join("")}`;
}

/** A sentence, and the indented lines below it as a nested list. */
function sentenceWithCode(text: string): string {
  const [sentence = "", ...lines] = text.split(/\n\s*/);
  return [prose(sentence), ...lines.map(code)].join("\n    - ");
}

export function causeText({ text, steps = [] }: CauseStep): string {
  return `${prose(text)}${steps.length === 0 ? "" : `: ${sourceList(steps)}`}`;
}

/** The first of a group stands out. */
export function outsideText({ text, leaves, sources }: OutsideCause, index: number): string {
  return `${index === 0 ? `**${text}**` : text}${leafSpans(leaves)}${sources.length === 0 ? "" : ` (${sourceList(sources)})`}`;
}

/** A comment has room for more changes than a line of the terminal. */
export function leafSpans(leaves: readonly string[]): string {
  return leafList(leaves, code, 10);
}

export function sourceList(steps: readonly CauseStep[]): string {
  return steps.map((step) => code(`${step.location ?? ""}  ${step.text}`.trim())).join(", ");
}

/** An update is an item below its sources, which the first one states. */
function groupParts(group: ChangeGroup, statesSources: boolean): readonly SummaryPart[] {
  const { kind, leaves, sources, outside, causes, consequences } = group;
  const name = isDestructive(kind) ? instanceNames(group, code).join(", ") : groupName(group, code);
  const rank = leadsToDestruction(group) ? ranks.destructive : outside.length > 0 ? ranks.warning : ranks.other;
  const indent = (line: string): string => (sources.length === 0 ? line : `  ${line}`);
  const own = [
    `- ${name}${leafSpans(leaves)}`,
    ...[...outside.map(outsideText), ...causes.map(causeText)].map((reason) => `  - ${reason}`),
    ...(consequences.length === 0 ? [] : [`  - ${consequencesTitle(group)}:`]),
  ].map(indent);
  const following = consequenceLines(group, code).map((line) =>
    indent(`    - ${itemKinds[line.kind].title} ${line.phrases.join(" ")}`),
  );
  const heading = statesSources ? [`- ${sourceList(sources)}`] : [];
  return [[...heading, ...own].join("\n"), ...following].map((text) => ({ text, rank }));
}
