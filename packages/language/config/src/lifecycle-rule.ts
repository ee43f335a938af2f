import type { AddressPattern } from "@landform/addrs";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";

/** A `lifecycle` block of `landform.hcl`, which adds settings to every managed resource that its pattern matches. */
export interface LifecycleRuleConfig {
  readonly pattern: AddressPattern;
  readonly ignoreChanges: Expression | undefined;
  readonly preventDestroy: Expression | undefined;
  readonly createBeforeDestroy: Expression | undefined;
  readonly allowSharedDestroy: Expression | undefined;
  readonly rollout: Expression | undefined;
  readonly rolloutWith: Expression | undefined;
  readonly range: SourceRange;
}
