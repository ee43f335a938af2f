import { escapeLine } from "@landform/diagnostics";
import type { CauseStep } from "../review/cause-step.js";
import { findingsOf } from "../review/findings.js";
import { isDestructive, itemKinds } from "../review/item-kinds.js";
import type { ReviewedPlan } from "../review/review.js";
import { type ReviewItem, signOf } from "../review/review-items.js";
import { totalsOf } from "../review/totals.js";
import { consequencesTitle } from "../summary/consequences.js";
import { mainCauses } from "../summary/first-causes.js";
import {
  type ChangeGroup,
  compareGroups,
  groupChanges,
  sourcesKey,
  withConsequences,
} from "../summary/group-changes.js";
import { planNotes } from "../summary/plan-notes.js";
import { leafList } from "../summary/summarize.js";
import { leafPhrases, outsideCauses } from "../summary/update-causes.js";
import { diffRows } from "./diff-rows.js";
import type { DiffRow, PageChange, PageData, PagePlan } from "./page-data.js";

export function buildPageData(plans: readonly ReviewedPlan[]): PageData {
  const rows = distinct<DiffRow>();
  const causes = distinct<readonly CauseStep[]>();
  const firsts = plans
    .flatMap(({ details }, plan) =>
      (details === undefined ? [] : groupChanges(details)).map((first) => ({ plan, first })),
    )
    .sort((a, b) => compareGroups(a.first, b.first));
  const bySources = Map.groupBy(firsts, (each) => sourcesKey(each.first) || each);
  const changes = [...bySources.values()].flat().flatMap(({ plan, first }) => {
    const componentsOf = ({ block }: ReviewItem): readonly string[] =>
      plans[plan]?.details?.componentsOf?.(block).map(escapeLine) ?? [];
    const placeOfCause = new Set(first.items.map((item) => componentsOf(item).join()));
    return withConsequences(first).flatMap((group) =>
      group.items.map((item): PageChange => {
        const { kind, address, block, module, type, remarks } = item;
        const condition = escapeLine(item.change?.condition ?? "");
        const hint = [
          ...(group.consequences.length > 0 ? [consequencesTitle(group)] : []),
          ...reasonsOf(item, group),
          ...remarks.filter((remark) => remark !== condition),
        ].join(", ");
        const indexes = { rows: diffRows(item).map(rows.indexOf), causes: causes.indexOf(item.causes()) };
        const outside = group.outside.length === 0 ? [] : outsideCauses([item]);
        const components = componentsOf(item);
        const optional = {
          ...(components.length > 0 && { components }),
          ...(condition !== "" && { condition }),
          ...(signOf(kind, item) !== itemKinds[kind].symbol && { sign: signOf(kind, item) }),
          ...(first.sources.length > 0 && { heading: sourcesKey(first) }),
          ...(outside.length > 0 && { outside: outside.map(({ text, leaves }) => text + leafList(leaves)).join("; ") }),
        };
        // In another component it is not listed below its cause.
        const isConsequence = group !== first && placeOfCause.has(components.join());
        return { plan, kind, address, block, module, type, remarks, hint, isConsequence, ...indexes, ...optional };
      }),
    );
  });
  return {
    kinds: itemKinds,
    plans: plans.map(pagePlan),
    changes: byComponent(changes),
    rows: rows.values,
    causes: causes.values,
  };
}

/** Bring the changes of each component together, at the place of its first and so most destructive one. */
function byComponent(changes: readonly PageChange[], depth = 0): readonly PageChange[] {
  const groups = Map.groupBy(changes, ({ plan, components }) => components?.[depth] && `${plan} ${components[depth]}`);
  // A component's own changes come before those of the components inside it.
  const keys = new Set([...(depth > 0 ? [undefined] : []), ...groups.keys()]);
  return [...keys].flatMap((key) => {
    const group = groups.get(key) ?? [];
    return key === undefined ? group : byComponent(group, depth + 1);
  });
}

/** An entry has the values of its own instance, where those of a group differ. */
function reasonsOf(item: ReviewItem, { kind, leaves }: ChangeGroup): readonly string[] {
  if (isDestructive(kind)) return mainCauses(item).map(({ text }) => text);
  const own = kind === "update" ? leafPhrases([item], ({ outside }) => outside === undefined) : [];
  return own.length > 0 ? own : leaves;
}

function pagePlan(plan: ReviewedPlan): PagePlan {
  return {
    name: escapeLine(plan.name),
    totals: totalsOf([plan]),
    notes: planNotes(plan).map(escapeLine),
    findings: findingsOf(plan),
    dependencies: [...(plan.details?.dependencies ?? [])],
  };
}

/** A list that `indexOf` appends to unless it has an equal value. */
function distinct<T>(): { readonly values: readonly T[]; readonly indexOf: (value: T) => number } {
  const values: T[] = [];
  const indexes = new Map<string, number>();
  const indexOf = (value: T): number => {
    const key = JSON.stringify(value);
    const index = indexes.get(key) ?? values.push(value) - 1;
    indexes.set(key, index);
    return index;
  };
  return { values, indexOf };
}
