import type { Diagnostic } from "@landform/diagnostics";
import type { PlanDocument, ResourceChangeDocument } from "@landform/json-output";
import type { PlanRenderOptions } from "../render/plan-render-options.js";
import type { CauseStep } from "./cause-step.js";

/** The input of the summary, Markdown and HTML views, which take a list of these. A single plan is a list of one. */
export interface ReviewedPlan {
  /** Tells the plans of one review apart, such as a root module's directory. Empty for a single plan. */
  readonly name: string;
  /** Short sentences about the plan as a whole. */
  readonly notes: readonly string[];
  /** Policy results and errors. `address` ties one to a change. Views show its location, but never quote the source. */
  readonly findings: readonly Diagnostic[];
  /** It stands for a root that no longer exists, so nothing is wrong if it has no plan. */
  readonly isRemoved?: boolean;
  /** Absent if there is no plan. A note or a finding should say why. */
  readonly details?: PlanDetails;
}

export interface PlanDetails extends Pick<PlanRenderOptions, "dialect" | "mode" | "schemaOf" | "actionSchemaOf"> {
  readonly document: PlanDocument;
  /** The addresses of all objects that were changed outside, if `document` leaves some of them out. */
  readonly drifted?: readonly string[];
  /** The causes of one of the document's `resource_changes`, the most important first. */
  readonly causesOf: (change: ResourceChangeDocument) => readonly CauseStep[];
  /** The causes of an output's change, or of the part of it that `keys` lead to. */
  readonly outputCausesOf: (name: string, keys?: readonly (string | number)[]) => readonly CauseStep[];
  /** The addresses of the components that a block is in, outermost first. Only the HTML view uses it. */
  readonly componentsOf?: (block: string) => readonly string[];
  /** The resource blocks that each block depends on, by address without instance keys. Only the HTML view uses it. */
  readonly dependencies?: ReadonlyMap<string, readonly string[]>;
}
