import { isRecord } from "@landform/diagnostics";
import type { PolicyObject, PolicyValue } from "./policy-value.js";

/** A named check of a plan. */
export interface Policy {
  /** Shown with each finding. */
  readonly name: string;
  /** Report findings with `deny` and `warn`. Throwing, returning `false` or running out of time denies the plan. */
  readonly check: (context: PolicyContext) => unknown;
}

/** The plan as a policy sees it. All of it is frozen. */
export interface PolicyContext {
  readonly mode: "normal" | "destroy" | "refresh-only";
  readonly workspace: string;
  /** The objects that change, move, are imported or are read during apply. */
  readonly changes: readonly PolicyChange[];
  /** The managed objects of the plan that exist after it is applied, also those that do not change. */
  readonly resources: readonly PolicyChange[];
  readonly outputs: readonly PolicyOutput[];
  /** The provider actions that applying the plan runs. */
  readonly invocations: readonly PolicyInvocation[];
  /** The root module's variables, except ephemeral ones. */
  readonly variables: PolicyObject;
  /** Report an error, which stops the plan from being applied. */
  readonly deny: ReportFinding;
  readonly warn: ReportFinding;
}

export interface ReportFinding {
  /** The finding points at the block that declares `target`. */
  (target: PolicyChange | PolicyOutput | PolicyInvocation, message: string): void;
  /** A finding about the plan as a whole. */
  (message: string): void;
}

export type PolicyAction = "no-op" | "create" | "read" | "update" | "delete" | "forget";

export interface PolicyChange {
  /** Such as `module.app.aws_instance.web[0]`. */
  readonly address: string;
  /** Such as `module.app`. Empty in the root module. */
  readonly module: string;
  readonly mode: "managed" | "data";
  readonly type: string;
  readonly name: string;
  /** Such as `registry.terraform.io/hashicorp/aws`. */
  readonly provider: string;
  /** A replacement has two, in the order in which they happen. */
  readonly actions: readonly PolicyAction[];
  /** As `action_reason` in plan JSON. */
  readonly reason: string | undefined;
  /** Set if the object has moved. */
  readonly previousAddress: string | undefined;
  /** Set for an old object that a replacement has left behind. */
  readonly deposedKey: string | undefined;
  readonly isImport: boolean;
  /** Null if the object does not exist yet. */
  readonly before: PolicyObject | null;
  /** Null if the object is deleted or forgotten. Any part may be unknown. */
  readonly after: PolicyObject | null;
}

/** An output of the root module. */
export interface PolicyOutput {
  /** `output.NAME` */
  readonly address: string;
  readonly name: string;
  readonly actions: readonly PolicyAction[];
  readonly isSensitive: boolean;
  readonly before: PolicyValue;
  readonly after: PolicyValue;
}

export interface PolicyInvocation {
  /** Such as `action.aws_lambda_invoke.migrate`. */
  readonly address: string;
  readonly type: string;
  readonly config: PolicyObject | null;
}

/** Define a policy, to export from a file that `-policy` names or to pass to the library. */
export function definePolicy(policy: Policy): Policy {
  if (!isPolicy(policy)) throw new TypeError('A policy needs a "name" that is not empty, and a "check" function.');
  return policy;
}

export function isPolicy(value: unknown): value is Policy {
  return isRecord(value) && typeof value.name === "string" && value.name !== "" && typeof value.check === "function";
}
