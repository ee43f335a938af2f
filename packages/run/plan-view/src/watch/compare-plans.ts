import { formatCount, type TextStyle } from "@landform/diagnostics";
import { type ItemKind, itemKinds } from "../review/item-kinds.js";
import type { PlanDetails } from "../review/review.js";
import { reviewItems, signOf } from "../review/review-items.js";
import { counted } from "../review/totals.js";
import { type ChangedLine, changedLines } from "./changed-lines.js";

/** What a plan shows of each change, as plain data that keeps nothing else of the plan alive. */
export type PlanLines = ReadonlyMap<string, ItemLines>;

interface ItemLines {
  readonly kind: ItemKind;
  readonly sign: string;
  readonly address: string;
  readonly lines: readonly ChangedLine[];
}

interface Difference {
  readonly kind: ItemKind;
  readonly sign: string;
  readonly address: string;
  readonly remark: string;
  readonly lines: readonly string[];
}

const mostGroups = 8;
const mostLines = 8;

export function planLines(details: PlanDetails): PlanLines {
  return new Map(
    reviewItems(details).map((item) => {
      const { kind, address, remarks, diff } = item;
      const lines = [
        ...remarks.map((text) => ({ path: "", text, forcesReplacement: false, isUnknown: false })),
        ...(kind === "destroy" || kind === "forget" ? [] : changedLines(diff())),
      ];
      // An object can both have drifted and change.
      return [`${kind === "drift"} ${address}`, { kind, sign: signOf(kind, item), address, lines }];
    }),
  );
}

/** What differs between two plans, for a terminal. Starts with an empty line and ends with a newline. */
export function renderPlanComparison(before: PlanLines, now: PlanLines, style: TextStyle): string {
  const differences = [
    ...[...now].flatMap(([key, item]) => differenceOf(before.get(key), item) ?? []),
    ...[...before].flatMap(([key, item]) =>
      now.has(key) || item.kind === "drift" ? [] : { ...item, remark: "no longer planned", lines: [] },
    ),
  ];
  if (differences.length === 0) return "\nSame as the previous plan.\n";
  const groups = [
    ...Map.groupBy(differences, ({ kind, remark, lines }) => JSON.stringify([kind, remark, lines])).values(),
  ];
  const rest = groups.slice(mostGroups).flat().length;
  const lines = [
    style.bold("Since the previous plan"),
    ...groups.slice(0, mostGroups).flatMap((group) => groupLines(group, style)),
    ...(rest === 0 ? [] : [`    and ${formatCount(rest)} more`]),
  ];
  return `\n${lines.join("\n")}\n`;
}

function differenceOf(before: ItemLines | undefined, now: ItemLines): Difference | undefined {
  if (before?.kind !== now.kind) {
    const remark = before === undefined ? "new in the plan" : `was: ${itemKinds[before.kind].title.toLowerCase()}`;
    return { ...now, remark, lines: withHeadings(decisiveLines(now)) };
  }
  const differing = [
    ...without(before.lines, now.lines).map((line) => ({ ...line, text: `was: ${line.text}` })),
    ...without(now.lines, before.lines).map((line) => ({ ...line, text: `now: ${line.text}` })),
  ];
  const lines = withHeadings([...Map.groupBy(differing, ({ path }) => path).values()].flat());
  return lines.length === 0 ? undefined : { ...now, remark: "", lines };
}

function withHeadings(lines: readonly ChangedLine[]): readonly string[] {
  return lines.flatMap(({ heading, text }, at) => {
    if (heading === undefined) return text;
    return heading === lines[at - 1]?.heading ? `    ${text}` : [heading, `    ${text}`];
  });
}

/** Of a change that is new: the lines that tell why it is there. */
function decisiveLines({ kind, lines }: ItemLines): readonly ChangedLine[] {
  if (kind === "replace") return lines.filter(({ forcesReplacement }) => forcesReplacement);
  const known = lines.filter(({ isUnknown }) => !isUnknown);
  return kind === "create" || known.length > 0 ? known : lines;
}

/** Each line of `others` cancels one equal line. */
function without(lines: readonly ChangedLine[], others: readonly ChangedLine[]): readonly ChangedLine[] {
  const keyOf = ({ heading = "", text }: ChangedLine): string => `${heading}\n${text}`;
  const equal = Map.groupBy(others, keyOf);
  return lines.filter((line) => equal.get(keyOf(line))?.pop() === undefined);
}

function groupLines([first, ...others]: readonly Difference[], style: TextStyle): readonly string[] {
  if (first === undefined) return [];
  const { kind, address, remark, lines } = first;
  const symbol = style[itemKinds[kind].color](first.sign.padStart(3));
  const more = others.length === 0 ? "" : ` and ${formatCount(others.length)} more`;
  return [
    `${symbol} ${address}${more}${remark === "" ? "" : style.gray(` (${remark})`)}`,
    ...lines.slice(0, mostLines).map((line) => `      ${line}`),
    ...(lines.length > mostLines ? [`      and ${counted(lines.length - mostLines, "more line")}`] : []),
  ];
}
