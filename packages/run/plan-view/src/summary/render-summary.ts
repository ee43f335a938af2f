import { escapeLine, formatCount, type TextStyle, wrapParagraphs } from "@landform/diagnostics";
import type { CauseStep } from "../review/cause-step.js";
import { type ItemKind, isDestructive, itemKinds } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { signOf } from "../review/review-items.js";
import { titleOf, totalsOf } from "../review/totals.js";
import { consequenceLines, consequencesTitle, leadingTo } from "./consequences.js";
import type { ChangeGroup } from "./group-changes.js";
import {
  groupName,
  instanceNames,
  leafList,
  listed,
  opensSources,
  type Summary,
  type SummarySection,
  summarize,
} from "./summarize.js";
import { summarizeMany } from "./summarize-many.js";
import { replacingLeaves } from "./update-causes.js";

export interface SummaryOptions {
  readonly style: TextStyle;
  /** The column at which prose wraps. Addresses and source lines do not wrap. */
  readonly width: number;
}

/** The summary for a terminal. Starts with an empty line and ends with a newline. */
export function renderSummary(plans: readonly ReviewedPlan[], options: SummaryOptions): string {
  const [only] = plans;
  const paragraphs =
    only && plans.length === 1
      ? summaryParagraphs(summarize(only), headline(plans, options), options)
      : manyParagraphs(plans, options);
  return paragraphs.map((lines) => `\n${lines.join("\n")}\n`).join("");
}

function headline(plans: readonly ReviewedPlan[], { style }: SummaryOptions): string {
  return `${style.bold(`${escapeLine(titleOf(plans))}:`)} ${totalsOf(plans)}`;
}

/** What can lose data and the totals come last, where a terminal shows them. */
function manyParagraphs(plans: readonly ReviewedPlan[], options: SummaryOptions): (readonly string[])[] {
  const { style } = options;
  const { own, shared, destructions, idle } = summarizeMany(plans);
  const lost = destructions.map(
    ({ kind, sign, name, roots }) => `${symbolOf(kind, sign, style)} ${name} in ${roots.join(", ")}`,
  );
  return [
    ...own.flatMap(({ plan, summary }) => summaryParagraphs(summary, headline([plan], options), options)),
    ...summaryParagraphs(shared, undefined, options),
    ...(lost.length === 0 ? [] : [[style.bold("All that is destroyed or replaced"), ...lost]]),
    [`${headline(plans, options)}${idle}`],
  ];
}

/** A summary without a `title` has what several roots share. */
function summaryParagraphs(
  summary: Summary,
  title: string | undefined,
  options: SummaryOptions,
): (readonly string[])[] {
  const { notes, findings, sections, others } = summary;
  const wrap = (text: string): string => wrapParagraphs(text, options.width - 1);
  return [
    [...(title === undefined ? [] : [title]), ...notes.map((note) => wrap(`Note: ${escapeLine(note)}`))],
    ...sections.map((section) => sectionLines(section, title === undefined, options.style)),
    others === "" ? [] : [wrap(others)],
    ...findings.map((finding) => findingLines(finding, options)),
  ].filter((lines) => lines.length > 0);
}

function sectionLines(section: SummarySection, isShared: boolean, style: TextStyle): readonly string[] {
  const { kind, count, groups, rest } = section;
  return [
    style.bold(
      `${itemKinds[kind].title} ${isShared ? "in several roots" : `(${formatCount(count)})`}${leadingTo(kind, groups)}`,
    ),
    ...groups.flatMap((group, index) => [
      ...(opensSources(groups, index) ? group.sources.map((source) => `  ${sourceLine(source, style)}`) : []),
      ...groupLines(group, style).map((line) => (group.sources.length === 0 ? line : `  ${line}`)),
    ]),
    ...(rest === "" ? [] : [`    ${rest}`]),
  ];
}

function symbolOf(kind: ItemKind, sign: string, style: TextStyle): string {
  return style[itemKinds[kind].color](sign.padStart(3));
}

function sourceLine({ location, text }: CauseStep, style: TextStyle): string {
  return `${location ? `${style.gray(location)}  ` : ""}${text}`.trimEnd();
}

function groupLines(group: ChangeGroup, style: TextStyle): readonly string[] {
  const { kind, leaves, outside, causes, consequences } = group;
  const valuesOf = (named: ChangeGroup["items"]): string =>
    leafList(causes.length > 0 ? replacingLeaves(named) : leaves);
  const names = isDestructive(kind)
    ? instanceNames(group, (address) => style.bold(address), valuesOf)
    : [groupName(group, String) + leafList(leaves)];
  const symbol = symbolOf(kind, signOf(kind, group.items[0]), style);
  return [
    ...names.map((name) => `${symbol} ${name}`),
    ...outside.flatMap((cause, index) => [
      `      ${index === 0 ? style.yellow(cause.text) : cause.text}${leafList(cause.leaves)}`,
      ...(isDestructive(kind) ? [] : cause.sources.map((source) => `        ${sourceLine(source, style)}`)),
    ]),
    ...causes.flatMap(({ text, steps = [] }) => [
      `      ${text}`,
      ...steps.map((step) => `        ${sourceLine(step, style)}`),
    ]),
    ...(consequences.length === 0 ? [] : [`      ${consequencesTitle(group)}:`]),
    ...consequenceLines(group, String).flatMap((line) =>
      filled(line.phrases).map(
        (text, index) => `        ${index === 0 ? symbolOf(line.kind, line.sign, style) : "   "} ${text}`,
      ),
    ),
  ];
}

/** Addresses are too long to share a line of the width that suits prose. */
const listWidth = 108;

function filled(phrases: readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const phrase of phrases) {
    const fits = (lines.at(-1)?.length ?? listWidth) + phrase.length < listWidth;
    lines.push(fits ? `${lines.pop()} ${phrase}` : phrase);
  }
  return lines;
}

function findingLines(finding: Summary["findings"][number], { style, width }: SummaryOptions): readonly string[] {
  const label = { error: style.red("Error:"), warning: style.yellow("Warning:"), note: "Note:" }[finding.severity];
  const place = [listed(finding.addresses), finding.location].filter((part) => part !== "").join(" at ");
  const inputs = (finding.inputs ?? []).flatMap((text) => text.split("\n"));
  const body = [place, ...wrapParagraphs(finding.detail, width - 5).split("\n"), ...inputs].filter(
    (line) => line !== "",
  );
  return [`${label} ${style.bold(finding.summary)}`, ...body.map((line) => `    ${line}`)];
}
