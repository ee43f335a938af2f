import { escapeLine } from "@landform/diagnostics";
import { type Finding, findingsOf } from "../review/findings.js";
import { type ItemKind, itemKinds } from "../review/item-kinds.js";
import type { CauseStep, ReviewedPlan } from "../review/review.js";
import { totalsOf } from "../review/totals.js";
import { groupChanges } from "../summary/group-changes.js";
import { type DiffRow, diffRows } from "./diff-rows.js";

/** All that the page's script knows. It is built from the diff trees, so it has no sensitive values. */
export interface PageData {
  readonly kinds: typeof itemKinds;
  readonly plans: readonly PagePlan[];
  readonly changes: readonly PageChange[];
  /** Each distinct row and list of causes once: the instances of a block share most of them. */
  readonly rows: readonly DiffRow[];
  readonly causes: readonly (readonly CauseStep[])[];
}

interface PagePlan {
  readonly name: string;
  readonly totals: string;
  readonly notes: readonly string[];
  readonly findings: readonly Finding[];
  readonly dependencies: readonly (readonly [block: string, dependencies: readonly string[]])[];
}

/** `plan`, `rows` and `causes` are indexes into the lists of `PageData`. */
interface PageChange {
  readonly plan: number;
  readonly kind: ItemKind;
  readonly address: string;
  readonly block: string;
  readonly module: string;
  readonly type: string;
  readonly remarks: readonly string[];
  /** The second line of its entry in the list. */
  readonly hint: string;
  readonly rows: readonly number[];
  readonly causes: number;
}

export function pageData(plans: readonly ReviewedPlan[]): PageData {
  const rows = distinct<DiffRow>();
  const causes = distinct<readonly CauseStep[]>();
  const changes = plans.flatMap(({ details }, plan) =>
    (details === undefined ? [] : groupChanges(details)).flatMap((group) =>
      group.items.map((item): PageChange => {
        const { kind, address, block, module, type, remarks } = item;
        const hint = [...group.attributes, ...group.causes.map(({ text }) => text), ...remarks].join(", ");
        const indexes = { rows: diffRows(item).map(rows.indexOf), causes: causes.indexOf(item.causes()) };
        return { plan, kind, address, block, module, type, remarks, hint, ...indexes };
      }),
    ),
  );
  const order = Object.keys(itemKinds);
  changes.sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  return { kinds: itemKinds, plans: plans.map(pagePlan), changes, rows: rows.values, causes: causes.values };
}

function pagePlan(plan: ReviewedPlan): PagePlan {
  return {
    name: escapeLine(plan.name),
    totals: totalsOf([plan]),
    notes: plan.notes.map(escapeLine),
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
