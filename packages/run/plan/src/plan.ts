import type { AbsProviderConfig, AbsResourceInstance } from "@landform/addrs";
import type { Path, Type, Value } from "@landform/cty";
import type { CheckResult, State } from "@landform/state";
import type { ActionInvocation } from "./action-invocation.js";
import type { Components } from "./components.js";
import type { LifecycleRule } from "./lifecycle-rule.js";
import type { Rollout } from "./rollout.js";
import type { VariableSource } from "./variable-source.js";

/** The planned changes, with everything that `apply` and `show` need. */
export interface Plan {
  readonly mode: PlanMode;
  /** Planning failed for some objects: may be shown and saved, not applied. */
  readonly errored: boolean;
  readonly terraformVersion: string;
  /** When planning began. */
  readonly timestamp: Date;
  /** What the functions that read files returned: the hash of each result by the hash of its call, in hexadecimal. */
  readonly functionResults?: ReadonlyMap<string, string>;
  /** Values given for root variables, by name; ephemeral ones only named in `ephemeralVariables`. */
  readonly variables: ReadonlyMap<string, Value>;
  readonly ephemeralVariables: readonly string[];
  /** Some of `variables` were unknown while planning, and have been filled in for the apply. It is never saved. */
  readonly hadUnknownVariables?: boolean;
  /** Where those values were set. Only explanations use it, and plans of other tools lack it. */
  readonly variableSources?: ReadonlyMap<string, VariableSource>;
  /** Absent if the configuration has none, and in plans of other tools. */
  readonly components?: Components;
  /** The component instances that the `removed` blocks of a Terraform Stack name, by `formatModuleInstance`. */
  readonly removedInstances?: readonly string[];
  readonly changes: readonly ResourceInstanceChange[];
  /** Left to a later plan. */
  readonly deferred: readonly DeferredChange[];
  /** No round follows the apply, although changes are deferred, as with `-allow-deferral`. It is never saved. */
  readonly isLastRound?: boolean;
  readonly drift: readonly ResourceInstanceChange[];
  readonly outputChanges: readonly OutputChange[];
  readonly invocations: readonly ActionInvocation[];
  readonly checkResults: readonly CheckResult[];
  readonly targets: readonly string[];
  readonly excludes: readonly string[];
  readonly forceReplace: readonly string[];
  /** The rules of `landform.hcl`, in its order, if it has any. The apply follows these. */
  readonly lifecycleRules?: readonly LifecycleRule[];
  /** The rollouts that have waves, in the order of the apply. Absent if there are none. */
  readonly rollouts?: readonly Rollout[];
  /** A member of a rollout may be down, and the plan neither changes nor checks it. The apply fails for that member. */
  readonly hasStuckMember?: true;
  /** The address of the action that the plan is limited to. */
  readonly invoke?: string;
  /** Set by a minimal refresh: how many objects were planned from the stored state without being read. */
  readonly unreadObjects?: number;
  /** Set by `-refresh=false`: no object was read. */
  readonly skippedRefresh?: boolean;
  /** Made with `exact = true`: the apply's additions only warn. */
  readonly exact?: boolean;
  /** An earlier round may have applied changes that would have ordered the destructions and creations of this plan. */
  readonly mayFollowRound?: boolean;
  /**
   * Where provider configurations work, by `formatAbsProviderConfig`, if several of them change objects of one type. Each
   * value of a setting, such as `region`, is replaced by a number: two numbers are equal if the values are. So is
   * the answer to whether a kind of setting is set, such as `has region`. A missing entry proves nothing.
   */
  readonly providerPlaces?: ReadonlyMap<string, ReadonlyMap<string, number>>;
  /** Of a saved plan: the names of the policies that read an unknown value, which must also check its apply. */
  readonly pendingPolicies?: readonly string[];
  /** The addresses of the checks of TypeScript programs that have passed. The apply waits for all others. */
  readonly confirmedChecks?: readonly string[];
  /** The objects that a provider with unknown settings has reported as gone. The apply reads them again. */
  readonly doubtedObjects?: readonly DoubtedObject[];
  /** The addresses of the unconditional replacements that only unknown outputs of other roots force. It is never saved. */
  readonly forcedByOutputs?: readonly string[];
  /** What planning has learnt from the providers, to tell whether two objects are one. It is never saved or shown. */
  readonly providerFacts?: ProviderFacts;
  readonly relevantAttributes: readonly RelevantAttribute[];
  /** State when planning began, after schema upgrades and moves. */
  readonly previousRunState: State;
  /** State after refreshing: what the changes start from. */
  readonly priorState: State;
  readonly backend: PlanBackend;
}

interface ProviderFacts {
  /** By each resource type of which the plan destroys an object. */
  readonly requiredArguments: ReadonlyMap<string, readonly string[]>;
  /** The servers that each provider's settings name, by `formatAbsProviderInstance`. They may include secrets. */
  readonly endpoints: ReadonlyMap<string, string>;
}

export interface DoubtedObject {
  readonly address: AbsResourceInstance;
  readonly deposedKey?: string;
}

export type PlanMode = "normal" | "destroy" | "refresh-only";

export interface PlanBackend {
  readonly type: string;
  readonly config: Value;
  /** The type that `config` is encoded as, if the schema has arguments of any type. Defaults to its own. */
  readonly configType?: Type;
  readonly workspace: string;
}

export type Action =
  | "no-op"
  | "create"
  | "read"
  | "update"
  | "delete"
  | "delete-then-create"
  | "create-then-delete"
  | "forget"
  | "create-then-forget"
  | "forget-then-create";

/** Names as in plan JSON. */
export type ActionReason =
  | "replace_because_tainted"
  | "replace_by_request"
  | "replace_because_cannot_update"
  | "replace_by_triggers"
  | "delete_because_no_resource_config"
  | "delete_because_wrong_repetition"
  | "delete_because_count_index"
  | "delete_because_each_key"
  | "delete_because_no_module"
  | "delete_because_no_move_target"
  | "delete_because_enabled_false"
  | "read_because_config_unknown"
  | "read_because_dependency_pending"
  | "read_because_check_nested"
  | "forgot_because_lifecycle_destroy_in_state"
  | "forgot_because_lifecycle_destroy_in_config";

/** Both values have the schema's implied type; null where the object does not exist. Marks say what is sensitive. */
export interface Change {
  readonly action: Action;
  readonly before: Value;
  readonly after: Value;
  /** `concealed`: the id or identity came from a sensitive or ephemeral value, so views hide it. */
  readonly importing?: { readonly id?: string; readonly identity?: Value; readonly concealed?: boolean };
  readonly generatedConfig?: string;
  readonly beforeIdentity?: Value;
  readonly afterIdentity?: Value;
}

export interface ResourceInstanceChange {
  readonly address: AbsResourceInstance;
  /** Where the object was before a move; equal to `address` otherwise. */
  readonly previousAddress: AbsResourceInstance;
  /** `ROOT:ADDRESS` if the object comes from the state of another root. A plan file does not store this. */
  readonly movedFrom?: string | undefined;
  readonly deposedKey?: string;
  readonly provider: AbsProviderConfig;
  readonly change: Change;
  readonly reason?: ActionReason;
  readonly requiredReplace: readonly Path[];
  /** Set if the apply makes this change only on that condition, and may keep the present object otherwise. */
  readonly condition?: ChangeCondition;
  /** For the provider, from plan to apply. */
  readonly private: Uint8Array;
}

/** Why a change can't be made with this plan. Names as in plan JSON. */
export type DeferredReason =
  /** How many instances there will be is not known. */
  | "instance_count_unknown"
  /** The provider needs arguments of the resource that are not known yet. */
  | "resource_config_unknown"
  /** The provider needs arguments of its own that are not known yet. */
  | "provider_config_unknown"
  /** The provider needs something that does not exist yet. */
  | "absent_prereq"
  /** The provider gave no reason. */
  | "unknown"
  /** It depends on something that is deferred, or must be applied together with it. */
  | "deferred_prereq";

/** The known part of a change that is deferred to a later plan. */
export interface DeferredChange {
  readonly reason: DeferredReason;
  /** As that of `change`, but with `[*]` in the place of keys that are not known: `module.m[*].aws_vpc.a[*]`. */
  readonly address: string;
  readonly change: ResourceInstanceChange;
}

export interface OutputChange {
  readonly name: string;
  readonly action: Action;
  readonly before: Value;
  readonly after: Value;
  readonly sensitive: boolean;
  /** The value has a concealed part, so views hide it although the output is not sensitive. */
  readonly concealed?: boolean;
  /** Where the secrets come from. Without `concealed`, only the old value has one, and views hide the change. */
  readonly secretLabels?: readonly string[];
}

/** An attribute of a resource that some planned change or output depends on. */
export interface RelevantAttribute {
  readonly resource: string;
  readonly path: Path;
}

/** Whether the action is either order of destroy and create. */
export function isReplace(action: Action): boolean {
  return action === "delete-then-create" || action === "create-then-delete" || isForgettingReplace(action);
}

/** Is it a replacement that leaves the old object in place, unmanaged? */
export function isForgettingReplace(action: Action): boolean {
  return action === "forget-then-create" || action === "create-then-forget";
}

export type ChangeCondition =
  /** Of a replacement that only unknown values force. */
  | "valuesChange"
  /** Of the creation of a doubted object. */
  | "objectIsGone";
