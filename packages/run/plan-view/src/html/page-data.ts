// The JSON that the page embeds for its script. What this file imports must not need the types of Node.
import type { CauseStep } from "../review/cause-step.js";
import type { Finding } from "../review/finding.js";
import type { ItemKind } from "../review/item-kinds.js";

/** It is built from the diff trees, so it has no sensitive values. */
export interface PageData {
  readonly kinds: Readonly<Record<ItemKind, { readonly title: string; readonly symbol: string }>>;
  readonly plans: readonly PagePlan[];
  readonly changes: readonly PageChange[];
  /** Each distinct row and list of causes once: the instances of a block share most of them. */
  readonly rows: readonly DiffRow[];
  readonly causes: readonly (readonly CauseStep[])[];
}

export interface PagePlan {
  readonly name: string;
  readonly totals: string;
  readonly notes: readonly string[];
  readonly findings: readonly Finding[];
  readonly dependencies: readonly (readonly [block: string, dependencies: readonly string[]])[];
}

/** `plan`, `rows` and `causes` are indexes into the lists of `PageData`. */
export interface PageChange {
  readonly plan: number;
  readonly kind: ItemKind;
  /** Set if it is not the symbol of its kind. */
  readonly sign?: string;
  readonly address: string;
  readonly block: string;
  readonly module: string;
  readonly type: string;
  /** The addresses of the components that it is in, outermost first. Absent if there are none. */
  readonly components?: readonly string[];
  readonly remarks: readonly string[];
  /** Of a conditional replacement, such as "only if zone changes". */
  readonly condition?: string;
  /** The second line of its entry in the list. */
  readonly hint: string;
  /** The settings or lines that cause it or its first cause. The list has them once above a run of entries. */
  readonly heading?: string;
  /** What it does to changes that were made outside, such as "undoes an outside change: size 5 → 2". */
  readonly outside?: string;
  /** It follows from the nearest change before it that is no consequence, or from another instance of that block. */
  readonly isConsequence: boolean;
  readonly rows: readonly number[];
  readonly causes: number;
}

/** One leaf of a diff, or one element of a set. A side is absent if it has no value. */
export interface DiffRow {
  readonly path: string;
  readonly action: RowAction;
  readonly forces: boolean;
  readonly before?: RowValue;
  readonly after?: RowValue;
  /** Instead of `before` and `after`, for a string of several lines. A `folded` line is a remark of ours. */
  readonly lines?: readonly (readonly [RowAction | "folded", string])[];
}

/** The text of a `known` string is quoted. That of the other kinds is a placeholder. */
export interface RowValue {
  readonly kind: "known" | "unknown" | "hidden";
  readonly text: string;
}

type RowAction = "no-op" | "create" | "update" | "delete";
