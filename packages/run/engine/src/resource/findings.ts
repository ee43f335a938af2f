import type { ActionAddress, InstanceKey } from "@landform/addrs";
import type { Type, Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { ActionInvocation, DeferredChange, OutputChange, ResourceInstanceChange } from "@landform/plan";
import type { CheckObjectResult, CheckResult, ObjectChange, ProviderOperation, ResourceState } from "@landform/state";
import type { ActionInstances, LiveModule, NamedValueKind } from "../evaluate/live-module.js";
import type { LazyValue } from "../evaluate/live-resource.js";
import type { Repetition } from "../evaluate/repetition.js";
import type { ConfiguredProvider } from "../providers/provider-instances.js";
import type { OpenedObject } from "./ephemeral/open-objects.js";

/** The result of executing a vertex. Errors in its diagnostics skip the vertex's dependents. */
export interface Findings {
  readonly diagnostics: readonly Diagnostic[];
  readonly effects: readonly Effect[];
  /** The vertex has done nothing because of an error elsewhere, so its dependents are skipped too. */
  readonly isSkipped?: boolean;
}

/** A change to the walk's shared data, returned by an executor and recorded by the walk. */
export type Effect =
  | {
      readonly kind: "namedValue";
      readonly of: NamedValueKind;
      readonly module: LiveModule;
      readonly name: string;
      readonly value: Value;
    }
  | {
      readonly kind: "moduleExpanded";
      readonly module: LiveModule;
      readonly call: string;
      readonly repetition: Repetition;
    }
  | {
      readonly kind: "resourceExpanded";
      readonly module: LiveModule;
      readonly resource: string;
      readonly repetition: Repetition;
      readonly type: Type;
    }
  | {
      readonly kind: "instanceValue";
      readonly module: LiveModule;
      readonly resource: string;
      readonly key: InstanceKey;
      readonly value: Value | LazyValue;
    }
  | {
      readonly kind: "actionExpanded";
      readonly module: LiveModule;
      readonly action: ActionAddress;
      readonly instances: ActionInstances;
    }
  | { readonly kind: "invocation"; readonly invocation: ActionInvocation }
  | { readonly kind: "ephemeralOpened"; readonly opened: OpenedObject }
  | { readonly kind: "providerConfigured"; readonly provider: ConfiguredProvider }
  | { readonly kind: "change"; readonly change: ResourceInstanceChange }
  | { readonly kind: "deferred"; readonly deferred: DeferredChange }
  /** A `removed` block of a Stack names this instance of a component, by `formatModuleInstance`. */
  | { readonly kind: "instanceRemoved"; readonly instance: string; readonly destroy: boolean }
  | { readonly kind: "drift"; readonly change: ResourceInstanceChange }
  /** A minimal refresh has planned an object without reading it. */
  | { readonly kind: "unread" }
  /** `isSensitive` is about the new value alone. The change is also sensitive if the old value was. */
  | { readonly kind: "outputChange"; readonly change: OutputChange; readonly isSensitive: boolean }
  | ({ readonly kind: "object" } & ObjectChange)
  /** An apply has found that an object can stay as it is. `object` is the stored one, with its concealed places. */
  | ({ readonly kind: "unchangedObject" } & ObjectChange)
  | ({ readonly kind: "undestroyable" } & UndestroyableObject)
  /** Follows the effects of a provider call that changes an object. */
  | { readonly kind: "journalEnd"; readonly operation: ProviderOperation }
  | { readonly kind: "programCheck"; readonly address: string; readonly status: ProgramCheckStatus }
  | { readonly kind: "checkable"; readonly objects: CheckableObjects }
  | { readonly kind: "check"; readonly check: CheckedObject };

/** What a plan has found out about an assumption of a TypeScript program. */
export type ProgramCheckStatus = "confirmed" | "unknown" | "failed";

/** An object of `resource` that can't be destroyed, and why. */
export interface UndestroyableObject {
  readonly resource: ResourceState;
  readonly diagnostics: readonly Diagnostic[];
}

/** The instances of a block with conditions. All are listed at expansion, whether or not they are evaluated later. */
export interface CheckableObjects {
  readonly objectKind: CheckResult["objectKind"];
  readonly configAddress: string;
  readonly addresses: readonly string[];
}

/** The results of one object's conditions. */
export interface CheckedObject {
  readonly objectKind: CheckResult["objectKind"];
  readonly configAddress: string;
  readonly result: CheckObjectResult;
  /** More conditions are to follow, for which the object is needed. */
  readonly awaitsObject?: true;
}

export const nothingFound: Findings = { diagnostics: [], effects: [] };

export function combineFindings(all: readonly Findings[]): Findings {
  const first = all[0];
  if (first !== undefined && all.length === 1) return first;
  const diagnostics: Diagnostic[] = [];
  const effects: Effect[] = [];
  for (const findings of all) {
    if (findings.diagnostics.length > 0) for (const diagnostic of findings.diagnostics) diagnostics.push(diagnostic);
    for (const effect of findings.effects) effects.push(effect);
  }
  return { diagnostics, effects };
}
