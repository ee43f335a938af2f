import type { AbsResourceInstance } from "@landform/addrs";
import type { Leaves } from "@landform/plan";
import type { StoredObject } from "@landform/state";

/** An object that the plan would destroy, because the configuration no longer declares its address. */
export interface Orphan {
  readonly address: AbsResourceInstance;
  /** `address` as text. */
  readonly name: string;
  readonly stored: StoredObject;
  readonly leaves: Leaves;
}

/** An instance that the plan would create, with the orphans that it could take over. */
export interface Vacancy {
  readonly address: AbsResourceInstance;
  readonly name: string;
  /** The object that would be created. */
  readonly leaves: Leaves;
  /** The strings among `leaves` that its block sets. `id` is the key of the leaf. */
  readonly texts: readonly { readonly id: string; readonly text: string; readonly isConstant: boolean }[];
  /** The paths of the sensitive values that the provider would generate. */
  readonly secretPaths: readonly string[];
  readonly fits: readonly Fit[];
  /** The orphans that the provider would replace here, the nearest first. */
  readonly obstacles: ReadonlyMap<Orphan, Obstacle>;
  /** The orphan most like it, if one stands out, even if the provider would replace it. */
  readonly nearest: Orphan | undefined;
  /** The orphan that the walk put here, so that dependents were planned with its values. */
  readonly assumed: Orphan | undefined;
  /** The attributes that change if `assumed` moves here. Undefined if it needs no update. */
  readonly updates: readonly string[] | undefined;
  /** The attributes in which `assumed` differs from the configuration, unseen because of `ignore_changes`. */
  readonly ignored: readonly string[];
}

/** An object that would be replaced at the address that it resembles. It has only names, because values may be secret. */
export interface Obstacle {
  readonly from: AbsResourceInstance;
  readonly to: AbsResourceInstance;
  /** The arguments that force the replacement, or its other cause. */
  readonly causes: readonly string[];
  /** Those arguments are merely unknown, often because another object cannot move. */
  readonly isUnknown: boolean;
}

/** Orphans that the provider plans without replacement, all equally well. Vacancies may share one set. */
export interface Fit {
  readonly orphans: ReadonlySet<Orphan>;
  /** Lower is better. */
  readonly cost: number;
  /** They need no update, and have no other value where changes are ignored. */
  readonly isExact: boolean;
}

/** Vacancies and orphans that nothing tells apart. */
export interface Tie {
  readonly vacancies: readonly Vacancy[];
  readonly orphans: readonly Orphan[];
  readonly cost: number;
}

export function fitsInTie({ cost }: Tie, { fits }: Vacancy, orphan: Orphan): boolean {
  return fits.some((fit) => fit.cost === cost && fit.orphans.has(orphan));
}
