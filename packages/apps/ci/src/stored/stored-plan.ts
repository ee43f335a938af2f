import { type Diagnostic, parseShape, shape } from "@landform/diagnostics";
import type { CauseStep, PlanDetails } from "@landform/plan-view/review";
import { loadRemoteRuns } from "@landform/project";
import { type ShownRoot, shownRootSchema } from "../record/record.js";

// The JSON forms in which the server stores a plan, to report and compare it in another process. Treat both as secret.

/** What a pull request's comment shows of one plan, or of its failure. */
export interface StoredReview {
  readonly version: 1;
  readonly findings: readonly Diagnostic[];
  /** The plan to render. Absent if planning failed. */
  readonly plan?: {
    readonly dialect: "terraform" | "tofu";
    readonly notes: readonly string[];
    /** The masked changes and their schemas, in the form of a redacted plan. */
    readonly document: string;
    /** The causes of each resource change, in the same order as in `document`. */
    readonly causes: readonly (readonly CauseStep[])[];
    readonly outputCauses: Readonly<Record<string, readonly CauseStep[]>>;
  };
}

/** The stored changes of a plan, for comparing a pull request with its merge. Its digests of secrets are not keyed. */
export type StoredChanges =
  /** In version 3, `isOutdated` means that files changed after this plan, without a pull request that was planned. */
  | {
      readonly version: 3;
      readonly root: ShownRoot;
      readonly isOutdated?: boolean | undefined;
      /** The texts of the `landform.hcl` files whose `review` blocks apply to the root. */
      readonly reviewFiles?: readonly string[] | undefined;
    }
  /** Earlier versions have only digests, which cannot be compared with a new plan. */
  | { readonly version: 1 | 2 };

/** Parse and validate stored changes, which come from an untrusted job. Returns undefined if they are invalid. */
export function parseStoredChanges(text: string): StoredChanges | undefined {
  const isRoot = (value: unknown): value is ShownRoot => shownRootSchema.safeParse(value).success;
  const current = shape.object({
    version: shape.oneOf(3),
    root: isRoot,
    isOutdated: shape.oneOf(true, false, undefined),
    reviewFiles: shape.optional(shape.list(shape.text)),
  });
  return parseShape(text, shape.either(current, shape.object({ version: shape.oneOf(1, 2) })));
}

/** Decode a stored plan for a `ReportEntry`. Returns undefined if its document is invalid. */
export async function decodeStoredPlan(plan: NonNullable<StoredReview["plan"]>): Promise<PlanDetails | undefined> {
  const { dialect, document, causes, outputCauses } = plan;
  const decoded = (await loadRemoteRuns()).decodeRedactedPlan(document);
  if (decoded === undefined) return undefined;
  const byChange = new Map(decoded.document.resource_changes?.map((change, index) => [change, causes[index]]));
  const byOutput = new Map(Object.entries(outputCauses));
  return {
    ...decoded,
    dialect,
    mode: "normal",
    causesOf: (change) => byChange.get(change) ?? [],
    outputCausesOf: (name) => byOutput.get(name) ?? [],
  };
}

/** A failed `check` block, unconfirmed objects, or replacements in a later round that the plan cannot list. */
export function isReviewWarning({ severity, extra }: Diagnostic): boolean {
  if (extra?.kind === "carriedReplacement" || extra?.kind === "unconfirmedObjects") return true;
  return severity === "warning" && extra?.kind === "check" && extra.objectKind === "check";
}

/**
 * Whether a diagnostic is written for reviewers, and so is shown in full.
 */
export function isForReviewers(diagnostic: Diagnostic): boolean {
  return isPolicyResult(diagnostic) || isReviewWarning(diagnostic);
}

/** Strip an error's details and all but the first paragraph of its summary, because they may quote secrets. */
export function withoutDetails(diagnostic: Diagnostic, detail = ""): Diagnostic {
  const [summary = ""] = diagnostic.summary.trim().split(/\n\s*\n/);
  return { ...diagnostic, summary, detail };
}

export function isPolicyResult({ extra }: Diagnostic): boolean {
  return extra?.kind === "policy";
}
