import { type Diagnostic, shape } from "@landform/diagnostics";
import type { OperationContext } from "@landform/engine";
import { isApplyable, needsApply, type PlanMode } from "@landform/plan";
import type { PausedRun, PlanToReview } from "@landform/project";
import type { Transfer } from "./root-move.js";
import type { PlanToApply, RootUnit } from "./root-unit.js";

/** The plans of many roots, in dependency order. */
export interface RootsPlan {
  readonly mode: PlanMode;
  readonly roots: readonly RootPlan[];
  /** The roots that have been removed since the revision of `changedSince`, and that the plan does not destroy. */
  readonly removed?: readonly string[];
  /** What happens to the objects of the `removed` roots. */
  readonly remains?: readonly Remains[];
  /**
   * The path from the user's directory to the working directory, for suggested commands. A saved plan does not store
   * it.
   */
  readonly chdir?: string | undefined;
}

export interface Remains {
  readonly name: string;
  readonly note: string;
  /** Whether objects may be left behind without the roots file saying what to do with them. */
  readonly isOpen: boolean;
  /** The root's name in the roots file, if that differs from `name`. */
  readonly nameInFile?: string;
}

/** A state that has been left behind, and whose objects a root with an empty state would create again. */
export interface LikelyRename {
  /**
   * `renamed`: `from` has been removed. `relocated`: the root itself had another backend or workspace. `split`: `from` is the
   * root's directory, before it had environments.
   */
  readonly kind: "renamed" | "relocated" | "split";
  readonly from: string;
  /** The number of objects in the abandoned state. */
  readonly count: number;
  /** Whether the plan would create most of them again, which fails it. A stage is meant to copy other environments. */
  readonly isRefused: boolean;
  /** The arguments of the `removed` block which says that the root is a new copy. */
  readonly removal: { readonly from: string; readonly commit?: string };
  /** The `moved` block that would keep the objects. Absent if several environments fit equally well. */
  readonly block?: MovedBlock;
}

/** A `moved` block of the roots file, with each end as `ROOT:ADDRESS` or `ROOT`. */
export interface MovedBlock {
  readonly from: string;
  readonly to: string;
  readonly commit?: string;
}

export const removalNote =
  "Removing a root leaves the objects in its state as they are. To destroy them, add a removed block to landform.roots.hcl. For a root that has been renamed, add a moved block.";

export interface RootPlan {
  readonly name: string;
  /**
   * `partial`: some changes are deferred to the next round. `waiting`: all are, because a dependency is incomplete.
   * `skipped`: not planned, because a dependency failed or the run was interrupted.
   */
  readonly status: "planned" | "partial" | "waiting" | "failed" | "skipped";
  /** Whether the plan failed with an error that an `ignore` rule matches, so that the root is left out of the run. */
  readonly isIgnored?: boolean;
  /** The nearest roots in this plan that must be applied first. For a removed root those are its former dependents. */
  readonly dependsOn: readonly string[];
  /**
   * The data sources and variables through which other roots' outputs enter. The root's project shares this array, so
   * that secrets found during the apply are masked too.
   */
  readonly links: RootLink[];
  /** The plan to apply. Set if the status is `planned` or `partial`, and if a policy has denied it. */
  readonly content?: PlanToApply;
  /** The paused run that will apply `content`. Set once the policies have passed. */
  readonly paused?: PausedRun | undefined;
  /** What reviewers see: `content`, or for a waiting root a preview in which all changes are deferred. */
  readonly shown?: PlanToReview;
  /** Gives a further plan of the root the planned outputs of its dependencies. A saved plan does not store it. */
  readonly foreseeRead?: OperationContext["foreseeRead"];
  /** The objects that move into or out of the root's state. It can be set even if the root has no plan. */
  readonly transfer?: Transfer | undefined;
  /** Set for a removed root, which the plan destroys with the code of this commit. */
  readonly former?: { readonly commit: string } | undefined;
  /** An abandoned state whose objects this plan would recreate. A saved plan does not store it. */
  readonly likelyRename?: LikelyRename;
  /** Set if the root is a Terragrunt unit. */
  readonly unit?: RootUnit;
  readonly notes: readonly string[];
  /** The warnings of planning. A saved plan does not store them. */
  readonly warnings?: readonly Diagnostic[];
  /** Errors and policy results. */
  readonly findings: readonly Diagnostic[];
}

/** A link is a place where another root's values enter: a data source with all its outputs, a variable with one, or a unit's dependency. */
export type RootLink = {
  /** The name of the root that supplies the value. Empty if it is not a single root of this run. */
  readonly root: string;
  /** The outputs that are sensitive, or derived from a secret. */
  readonly secretOutputs?: readonly string[];
  /** The state could not be read, so any of its outputs may be secret. */
  readonly isUnread?: boolean;
} & (
  | {
      readonly kind: "remoteState";
      readonly address: string;
      /** The outputs that are null if the state lacks them, each with its type as JSON. */
      readonly nullOutputs?: readonly { readonly name: string; readonly type: unknown }[];
    }
  | {
      readonly kind: "variable";
      readonly variable: string;
      readonly output: string;
      /** Whether only the value's elements are secret, and its keys are not. */
      readonly hasPlainKeys?: boolean;
      readonly isFromRootsFile?: boolean;
    }
  // The outputs reach the unit's configuration. The variables that take a secret from there have their own links.
  | { readonly kind: "dependency" }
);

/** Validates a link that has been read from a file. */
export function isRootLink(link: unknown): link is RootLink {
  const { text, list, object, oneOf, optional, either } = shape;
  const outputs = { secretOutputs: optional(list(text)), nullOutputs: optional(list(object({ name: text }))) };
  const hasKind = either(
    object({ kind: oneOf("remoteState"), address: text }),
    either(object({ kind: oneOf("variable"), variable: text, output: text }), object({ kind: oneOf("dependency") })),
  );
  return object({ root: text, ...outputs })(link) && hasKind(link);
}

export function isUnfinished({ status }: Pick<RootPlan, "status">): boolean {
  return status === "partial" || status === "waiting";
}

export function isUnplanned({ status }: Pick<RootPlan, "status">): boolean {
  return status === "failed" || status === "skipped";
}

/** Whether the root has changes, or a fault of an earlier apply that its own apply must check. */
export function hasWork(root: RootPlan): boolean {
  return hasChanges(root) || (root.content !== undefined && needsApply(root.content.plan));
}

export function hasChanges(root: RootPlan): boolean {
  const { arrivals = [], renamedFrom } = root.transfer ?? {};
  if ((arrivals.length > 0 || renamedFrom !== undefined) && !isUnplanned(root)) return true;
  return isUnfinished(root) || (root.content !== undefined && isApplyable(root.content.plan));
}
