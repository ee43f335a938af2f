import type { CauseStep } from "../../review/cause-step.js";
import type { Finding } from "../../review/finding.js";
import type { ItemKind } from "../../review/item-kinds.js";
import type { DiffRow, PageChange, PageData, PagePlan } from "../page-data.js";
import { byId } from "./dom.js";

/** A plan with indexes. */
export interface Plan extends PagePlan {
  /** By the address of an instance. Like `changesOf`, it omits drift. */
  readonly changesAt: ReadonlyMap<string, readonly PageChange[]>;
  /** By the address of a block. */
  readonly changesOf: ReadonlyMap<string, readonly PageChange[]>;
  readonly findingsAt: ReadonlyMap<string, readonly Finding[]>;
  readonly edgesFrom: ReadonlyMap<string, readonly Edge[]>;
  readonly edgesTo: ReadonlyMap<string, readonly Edge[]>;
}

/** `block` depends on `target`. */
interface Edge {
  readonly block: string;
  readonly target: string;
}

/** What the reader has chosen. */
interface ViewState {
  /** Empty: all kinds. */
  readonly kinds: Set<ItemKind>;
  shown: readonly PageChange[];
  selected: PageChange | undefined;
  showsAllRows: boolean;
}

export const data: PageData = JSON.parse(byId("data").textContent);
export const plans: readonly Plan[] = data.plans.map(indexPlan);
export const hasManyPlans = plans.length > 1;
export const components: readonly string[] = [
  ...new Set(data.changes.flatMap((change) => change.components ?? [])),
].sort();
export const state: ViewState = { kinds: new Set(), shown: data.changes, selected: undefined, showsAllRows: false };

export function planOf(change: PageChange): Plan {
  return itemAt(plans, change.plan);
}

export function rowsOf(change: PageChange): DiffRow[] {
  return change.rows.map((index) => itemAt(data.rows, index));
}

export function causesOf(change: PageChange): readonly CauseStep[] {
  return itemAt(data.causes, change.causes);
}

/** A change's permanent link. Drift has the address of a planned change, so the kind is part of it. */
export function hashOf(change: PageChange): string {
  return `#${[planOf(change).name, change.kind, change.address].filter(Boolean).map(encodeURIComponent).join("/")}`;
}

export function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

function indexPlan(plan: PagePlan, index: number): Plan {
  const planned = data.changes.filter((change) => change.plan === index && change.kind !== "drift");
  const edges = plan.dependencies.flatMap(([block, targets]) => targets.map((target) => ({ block, target })));
  return {
    ...plan,
    changesAt: groupBy(planned, (change) => change.address),
    changesOf: groupBy(planned, (change) => change.block),
    findingsAt: groupBy(plan.findings, (finding) => finding.address),
    edgesFrom: groupBy(edges, (edge) => edge.block),
    edgesTo: groupBy(edges, (edge) => edge.target),
  };
}

export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined) throw new Error(`the page's data has no item ${index}`);
  return item;
}
