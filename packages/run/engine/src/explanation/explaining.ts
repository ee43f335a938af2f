import type { ModuleNode, ResourceConfig } from "@landform/config";
import type { LifecycleRule, ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import type { ExpressionContext } from "../walk/relevance/reference-sources.js";
import type { OriginInput } from "./origin-trace.js";

/** What explaining one change takes. */
export interface Explaining extends OriginInput {
  readonly config: ModuleNode;
  readonly change: ResourceInstanceChange;
  readonly rules: readonly LifecycleRule[];
  readonly schema: BlockSchema | undefined;
  /** None where the configuration does not have the block. */
  readonly place?: ExpressionContext & { readonly block: ResourceConfig };
}
