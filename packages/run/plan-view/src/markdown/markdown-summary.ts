import { formatCount } from "@landform/diagnostics";
import type { CauseStep } from "../review/cause-step.js";
import { isDestructive, itemKinds } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { titleOf, totalsOf } from "../review/totals.js";
import { consequenceLines, consequencesTitle, leadingTo } from "../summary/consequences.js";
import { type ChangeGroup, leadsToDestruction } from "../summary/group-changes.js";
import {
  groupName,
  instanceNames,
  leafList,
  listed,
  opensSources,
  type Summary,
  summarize,
} from "../summary/summarize.js";
import { type Destruction, summarizeMany } from "../summary/summarize-many.js";
import type { OutsideCause } from "../summary/update-causes.js";
import { ranks, type SummaryPart } from "./fit-markdown.js";
import { code, prose } from "./markdown-text.js";

export function summaryParts(plans: readonly ReviewedPlan[]): readonly SummaryPart[] {
  const total = `### ${heading(plans)}: ${totalsOf(plans)}`;
  const [only] = plans;
  if (only && plans.length === 1) return [{ text: total, rank: ranks.total }, ...planParts(summarize(only))];
  const { own, shared, destructions, idle } = summarizeMany(plans, code);
  const chapters = [
    { title: "In several roots", summary: shared },
    ...own.map(({ plan, summary }) => ({ title: `${code(titleOf([plan]))}: ${totalsOf([plan])}`, summary })),
  ];
  return [
    { text: total + idle, rank: ranks.total },
    ...destructionParts(destructions),
    ...chapters
      .toSorted((a, b) => weightOf(b.summary) - weightOf(a.summary))
      .flatMap(({ title, summary }) => {
        const parts = planParts(summary, summary === shared);
        return summary === shared && parts.length === 0
          ? []
          : [{ text: `\n#### ${title}`, rank: ranks.headline }, ...parts];
      }),
  ];
}

/** What can lose data is read first, and then errors and deleted outputs. */
function weightOf({ sections, findings }: Summary): number {
  if (sections.some(({ groups }) => groups.some(leadsToDestruction))) return 2;
  return Number(
    findings.some(({ severity }) => severity === "error") || sections.some(({ kind }) => kind === "output"),
  );
}

/** The name of a single plan is one code span, unless it is an ordinary word. */
function heading(plans: readonly ReviewedPlan[]): string {
  const title = titleOf(plans);
  return plans.length === 1 && (/\s/.test(title) || prose(title) !== title) ? code(title) : prose(title);
}

/** The headlines of many roots cannot displace this many destructions. */
const leadingDestructions = 10;
/** A line is kept or left out as a whole, so none names more roots than this. */
const mostRoots = 50;

function destructionParts(destructions: readonly Destruction[]): readonly SummaryPart[] {
  const lines = destructions.flatMap(({ kind, name, roots }) =>
    roots.flatMap((_, at) =>
      at % mostRoots === 0
        ? `- **${itemKinds[kind].title}** ${name} in ${roots
            .slice(at, at + mostRoots)
            .map(code)
            .join(", ")}`
        : [],
    ),
  );
  if (lines.length === 0) return [];
  return [
    { text: "\n#### All that is destroyed or replaced\n", rank: ranks.total },
    ...lines.map((text, index) => ({ text, rank: index < leadingDestructions ? ranks.total : ranks.destructive })),
  ];
}

/** What several roots share has no counts, since each entry stands for all of those roots. */
function planParts({ notes, findings, sections, others }: Summary, isShared = false): readonly SummaryPart[] {
  const title = (text: string, count: number, rest = "") => ({
    text: `\n**${text}${isShared ? "" : ` (${formatCount(count)})`}${rest}**\n`,
    rank: ranks.title,
  });
  const findingCount = findings.reduce((sum, { addresses }) => sum + Math.max(1, addresses.length), 0);
  return [
    ...notes.map((note) => ({ text: `\n> **Note:** ${prose(note)}`, rank: ranks.headline })),
    ...(findings.length === 0 ? [] : [title("Findings", findingCount)]),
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
  { severity, summary, detail, keepsLines, inputs = [], addresses, location }: Summary["findings"][number],
  plans = "",
): string {
  const place = [listed(addresses, code), location && code(location)].filter((part) => part !== "").join(" at ");
  const items = keepsLines ? detail.split(/\n+(?=\S)/).map(sentenceWithCode) : [prose(detail)];
  const sources = inputs.flatMap((text) => text.split(/\n(?=\S)/)).map(sentenceWithCode);
  const lines = [place, ...items, ...sources].filter((line) => line !== "").map((line) => `\n  - ${line}`);
  const label = { error: "Error", warning: "Warning", note: "Note" }[severity];
  return `- **${label}${plans && ` in ${plans}`}:** ${prose(summary)}${lines.join("")}`;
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
  const mayHarm = outside.length > 0 || kind === "output";
  const rank = leadsToDestruction(group) ? ranks.destructive : mayHarm ? ranks.warning : ranks.other;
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
