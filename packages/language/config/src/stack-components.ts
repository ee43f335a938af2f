import type { SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";

/**
 * What the root module of a Terraform Stack has besides the usual declarations. Each of its module calls is a component.
 * In every expression of that module, `component.NAME` has become `module.NAME`.
 */
export interface StackComponents {
  /**
   * For each `component` block, the components that it refers to, also through local values and providers. Its call has
   * the same ones in `dependsOn`. A call that is not listed has only `removed` blocks, and no instances.
   */
  readonly upstream: ReadonlyMap<string, readonly string[]>;
  readonly removed: readonly RemovedComponent[];
}

/** A `removed` block of a Stack, which permits instances of a component to leave. */
export interface RemovedComponent {
  /** Of the component. The root module always has a call of this name. */
  readonly name: string;
  /** The key in `from`, which may use `each`. Without one, the block names the instance that has no key. */
  readonly key?: Expression;
  readonly forEach?: Expression;
  /** False if the objects are only forgotten. */
  readonly destroy: boolean;
  readonly fromRange: SourceRange;
  readonly range: SourceRange;
}
