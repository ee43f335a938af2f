import type { CauseStep } from "@landform/plan-view/review";

/**
 * The verdict is about the whole plan with the upgrade and its edits, also about changes that are pending without it.
 * - `no_change`: the plan is empty.
 * - `updates`: it is not, but it destroys, replaces and forgets nothing.
 * - `at_risk`: it destroys, replaces or forgets an object.
 * - `needs_edits`: there is no plan before the `repairs` are made. Or the files have the new versions already, but not the
 *   edits that go with them.
 */
export type UpgradeVerdict = "no_change" | "updates" | "at_risk" | "needs_edits";

/** An upgrade that has been tried. File names are relative to the root's directory. */
export interface Upgrade {
  readonly verdict: UpgradeVerdict;
  readonly releases: readonly UpgradedRelease[];
  readonly versionEdits: readonly VersionEdit[];
  readonly keptArguments: readonly KeptArgument[];
  readonly movedBlocks: readonly MovedAddresses[];
  /** Blocks that would fit, although nothing shows that each is about one object. They are not written. */
  readonly undecidedMoves: readonly MovedAddresses[];
  readonly repairs: readonly Repair[];
  /** What the upgrade changes in the plan. Without `isCompared`, all that the plan changes. */
  readonly changes: readonly UpgradeChange[];
  /** What is planned without the upgrade too. */
  readonly pendingChanges: readonly UpgradeChange[];
  /** Whether there was a plan from before the upgrade to compare with. */
  readonly isCompared: boolean;
  /** The changed defaults that bear on `changes`. They are not undone. */
  readonly changedDefaults: readonly ChangedDefault[];
  /** The files that the edits change, with the lock files. */
  readonly files: readonly string[];
  /** The other environments that read one of these files. The edits are not proved for them. */
  readonly otherReaders: readonly string[];
  readonly isWritten: boolean;
}

export interface UpgradedRelease {
  readonly kind: "module" | "source" | "provider";
  /** `module.vpc`, `source` or `hashicorp/aws`. */
  readonly name: string;
  /** Undefined if it was not in use, or no release was selected. Equal to `to` if it was named and stays as it is. */
  readonly from: string | undefined;
  readonly to: string;
}

export interface Place {
  readonly file: string;
  readonly line: number;
}

/** A constraint, a `ref` or the version in a unit's source. */
export interface VersionEdit extends Place {
  readonly name: string;
  /** Undefined if the argument is added. */
  readonly from: string | undefined;
  readonly to: string;
}

/** An argument that prevents a replacement or a destruction. The place is that of the block that gets it. */
export interface KeptArgument extends Place {
  /** `module.role`, the address of a resource block, or `inputs`. */
  readonly block: string;
  readonly name: string;
  /** In HCL. */
  readonly value: string;
  /** The objects that would be lost without it. */
  readonly keeps: readonly string[];
}

export interface MovedAddresses {
  readonly from: string;
  readonly to: string;
}

/** An edit that only the user can make. */
export interface Repair extends Partial<Place> {
  /**
   * `argument`, `output` and `directory` are gone from a module, and `required` is a new variable without a default.
   * `version` is one that cannot be raised here, and `error` any other error that the upgrade causes.
   */
  readonly kind: "argument" | "output" | "directory" | "required" | "version" | "error";
  readonly text: string;
  /** The name that is gone or missing. */
  readonly name?: string;
  readonly likelyName?: string;
}

export interface UpgradeChange {
  /** Of an object, an action, or `output.NAME`. */
  readonly address: string;
  readonly action: "create" | "update" | "replace" | "destroy" | "forget" | "read" | "move" | "import" | "invoke";
  readonly movedFrom?: string;
  readonly causes: readonly CauseStep[];
}

export interface ChangedDefault {
  /** `module.vpc` or `source`. */
  readonly module: string;
  readonly variable: string;
  /** In HCL. Undefined for a new variable. */
  readonly from: string | undefined;
  readonly to: string;
}
