import { escapeLine, formatCount } from "@landform/diagnostics";
import { itemKinds } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { type ChangeGroup, groupChanges, withConsequences } from "../summary/group-changes.js";
import { type Fold, fitMarkdown } from "./fit-markdown.js";
import { summaryParts } from "./markdown-summary.js";
import { codeTag, diffSyntax } from "./markdown-text.js";

export interface MarkdownOptions {
  /** The result has fewer characters than this, which must be at least 2,000. The default suits a GitHub comment. */
  readonly maxLength?: number;
  /** With several plans, start with a line that says which of them destroy something. */
  readonly leadsWithDestructions?: boolean;
}

/** The summary, then a collapsed diff for each group of changes, then a note about what did not fit. */
export function renderMarkdown(plans: readonly ReviewedPlan[], options: MarkdownOptions = {}): string {
  const { maxLength = 65_000, leadsWithDestructions = false } = options;
  const folds = plans.flatMap(({ name, details }) =>
    (details === undefined ? [] : groupChanges(details)).flatMap(withConsequences).map(
      (group): Fold => ({
        title: (shown) => groupTitle(group, plans.length === 1 ? "" : name, shown),
        diffs: group.items.map((item) => ({ item, text: () => diffSyntax(item.shortText ?? item.text) })),
      }),
    ),
  );
  return fitMarkdown(
    summaryParts(plans, leadsWithDestructions),
    folds,
    maxLength,
    "`landform show` prints the whole plan.",
  );
}

function groupTitle({ kind, block, items }: ChangeGroup, planName: string, shown: number): string {
  const plan = planName === "" ? "" : `${codeTag(escapeLine(planName))}: `;
  const title = `${plan}${itemKinds[kind].title}`;
  if (items.length === 1) return `${title} ${codeTag(items[0]?.address ?? block)}`;
  const part = shown < items.length ? ` (${formatCount(shown)} shown)` : "";
  return `${title} ${formatCount(items.length)} ${codeTag(block)}${part}`;
}
