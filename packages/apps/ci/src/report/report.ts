import type { Diagnostic } from "@landform/diagnostics";
import type { StatusState } from "@landform/forge";
import type { PlanDetails } from "@landform/plan-view/review";

/** What a pull request's comment and status say about one commit. Any text in it may come from the pull request. */
export interface Report {
  readonly commit: string;
  readonly entries: readonly ReportEntry[];
  /** The heading of the table's first column. Defaults to "Root". */
  readonly noun?: string;
  /** The page of the job or run, which the status links to. */
  readonly url?: string | undefined;
  /** Overrides the status and heading that are derived from the entries. The title is not escaped. */
  readonly verdict?: { readonly state: StatusState; readonly title: string };
  /** Markdown paragraphs to show above the plans. The caller must escape any user text in them. */
  readonly paragraphs?: readonly string[];
  /** Problems that belong to no entry. An error makes the status fail. */
  readonly diagnostics?: readonly Diagnostic[];
}

/** One root or workspace in a report. */
export interface ReportEntry {
  readonly name: string;
  readonly url?: string | undefined;
  readonly outcome: ReportOutcome;
  /** The plan with its secrets masked, as `reviewedPlan` returns it. */
  readonly plan?: PlanDetails | undefined;
  /** What the apply has done. These counts take the place of the plan's. */
  readonly applied?: Readonly<Record<"add" | "change" | "destroy", number>> | undefined;
  /** The rounds that were applied before `plan`, oldest first. */
  readonly earlierRounds?: readonly ReportEntry[];
  /** The applies of the same commit before this one, oldest first. They do not affect the status. */
  readonly earlierAttempts?: readonly ReportEntry[];
  /** Short sentences about the plan as a whole. */
  readonly notes?: readonly string[];
  /** Errors, policy results, and the losses that an apply has found. */
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * The result of one entry. `waiting` means that a later round completes its plan, and `skipped` that it will not run.
 * `held back` is the server's word for a workspace that is skipped because one that it depends on has failed.
 */
export type ReportOutcome =
  "pending" | "planned" | "waiting" | "applied" | "needs approval" | "denied" | "failed" | "skipped" | "held back";
