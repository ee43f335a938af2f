import type { AbsProviderConfig, AbsResourceInstance } from "@landform/addrs";
import type { Path, PathMarks, Value } from "@landform/cty";
import type { CheckResult } from "@landform/state";
import type { ActionInvocation } from "../action-invocation.js";
import type { Components } from "../components.js";
import type { LifecycleRule } from "../lifecycle-rule.js";
import type {
  Action,
  ActionReason,
  ChangeCondition,
  DeferredChange,
  DoubtedObject,
  PlanMode,
  RelevantAttribute,
} from "../plan.js";
import type { Rollout } from "../rollout.js";
import type { VariableSource } from "../variable-source.js";

/**
 * A plan as its file has it: values of resources are still MessagePack, because reading them takes the schemas of
 * their providers. `decodePlan` makes a `Plan` of it.
 */
export interface StoredPlan {
  readonly mode: PlanMode;
  readonly errored: boolean;
  readonly terraformVersion: string;
  readonly timestamp: Date;
  readonly functionResults?: ReadonlyMap<string, string>;
  readonly variables: ReadonlyMap<string, Value>;
  readonly ephemeralVariables: readonly string[];
  readonly variableSources?: ReadonlyMap<string, VariableSource>;
  readonly components?: Components;
  readonly removedInstances?: readonly string[];
  readonly changes: readonly StoredResourceChange[];
  readonly deferred: readonly StoredDeferredChange[];
  readonly drift: readonly StoredResourceChange[];
  readonly outputChanges: readonly StoredOutputChange[];
  readonly invocations: readonly StoredInvocation[];
  readonly checkResults: readonly CheckResult[];
  readonly targets: readonly string[];
  readonly excludes: readonly string[];
  readonly forceReplace: readonly string[];
  readonly invoke?: string;
  readonly lifecycleRules?: readonly LifecycleRule[];
  readonly rollouts?: readonly Rollout[];
  readonly unreadObjects?: number;
  readonly skippedRefresh?: boolean;
  readonly exact?: boolean;
  readonly mayFollowRound?: boolean;
  readonly hasStuckMember?: true;
  readonly providerPlaces?: ReadonlyMap<string, ReadonlyMap<string, number>>;
  readonly pendingPolicies?: readonly string[];
  readonly confirmedChecks?: readonly string[];
  readonly doubtedObjects?: readonly DoubtedObject[];
  readonly relevantAttributes: readonly RelevantAttribute[];
  readonly backend: { readonly type: string; readonly config: Value; readonly workspace: string };
}

export interface StoredResourceChange {
  readonly address: AbsResourceInstance;
  readonly previousAddress: AbsResourceInstance;
  readonly deposedKey?: string;
  readonly provider: AbsProviderConfig;
  readonly change: StoredChange;
  readonly reason?: ActionReason;
  readonly requiredReplace: readonly Path[];
  readonly condition?: ChangeCondition;
  readonly private: Uint8Array;
}

export interface StoredDeferredChange extends Omit<DeferredChange, "change"> {
  readonly change: StoredResourceChange;
}

export interface StoredInvocation extends Omit<ActionInvocation, "config"> {
  readonly config: Uint8Array | undefined;
  readonly sensitivePaths: readonly Path[];
  /** Only landform writes this. */
  readonly concealed?: readonly Path[];
}

export interface StoredOutputChange {
  readonly name: string;
  readonly change: StoredChange;
  readonly sensitive: boolean;
}

/** `before` and `after` are absent where the object does not exist. */
export interface StoredChange {
  readonly action: Action;
  readonly before?: Uint8Array;
  readonly after?: Uint8Array;
  readonly beforeSensitive: readonly Path[];
  readonly afterSensitive: readonly Path[];
  /** Where either side is concealed. Only landform writes this. */
  readonly concealed?: readonly Path[];
  /** Those of these places that have a secret label in the new and in the old value, with their marks. */
  readonly secretLabels?: readonly PathMarks[];
  readonly oldSecretLabels?: readonly PathMarks[];
  readonly importing?: { readonly id: string; readonly identity?: Uint8Array; readonly concealed?: boolean };
  readonly generatedConfig?: string;
  readonly beforeIdentity?: Uint8Array;
  readonly afterIdentity?: Uint8Array;
}
