import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { invariant, mapInputs, withoutKeys } from "@landform/diagnostics";
import { formatJson } from "@landform/json-output";
import { createSecretMasker } from "@landform/plan";
import { loadReviewViews } from "@landform/project";
import { type Diagnostic, LandformError } from "landform";
import { contentOf, failedPlans, LandformPlan } from "landform/internal";
import { type PlannedRoot, toRecordedRoot } from "../compare/compare-changes.js";
import { plannedChanges } from "../compare/planned-changes.js";
import { mayHaveReviewBlocks, settingsFilesOf } from "../file-index.js";
import {
  isForReviewers,
  isPolicyResult,
  type StoredChanges,
  type StoredReview,
  withoutDetails,
} from "./stored-plan.js";

const mostFindings = 100;

/**
 * Convert a plan to the stored form that a pull request's comment is rendered from. `redacted` is its redacted JSON.
 */
export async function storePlan(
  plan: LandformPlan,
  secrets: readonly string[],
  redacted: string,
  ownNotes: readonly string[] = [],
): Promise<StoredReview> {
  const content = contentOf(plan);
  invariant(content !== undefined, "a plan has its content");
  const { reviewedPlan } = await loadReviewViews();
  const options = {
    view: "markdown",
    secrets,
    notes: ownNotes,
    findings: plan.warnings.filter(isForReviewers),
  } as const;
  const { notes, findings, details } = await reviewedPlan(content, options);
  invariant(details !== undefined, "the review of a plan has its details");
  const {
    resource_changes = [],
    resource_drift,
    output_changes = {},
    action_invocations,
    deferred_changes,
  } = details.document;
  const { plan_format_version, provider_schemas } = JSON.parse(redacted);
  const changes = { resource_changes, resource_drift, output_changes, action_invocations, deferred_changes };
  return {
    version: 1,
    findings: storableDiagnostics(findings, (text) => text),
    plan: {
      dialect: details.dialect,
      notes,
      document: formatJson({ plan_format_version, provider_schemas, ...changes }),
      causes: resource_changes.map((change) => details.causesOf(change)),
      outputCauses: Object.fromEntries(Object.keys(output_changes).map((name) => [name, details.outputCausesOf(name)])),
    },
  };
}

/** A plan in the form that `changesBeyondReview` compares. */
export async function comparablePlan(plan: LandformPlan, secrets: readonly string[]): Promise<PlannedRoot> {
  const content = contentOf(plan);
  invariant(content !== undefined, "a plan has its content");
  const digest = (parts: readonly string[]): string =>
    createHash("sha256").update(JSON.stringify(parts)).digest("base64");
  return {
    name: "",
    isUnfinished: content.plan.deferred.length > 0,
    changes: (await plannedChanges(content, { texts: secrets, digest })).changes,
  };
}

/**
 * Convert a plan to the stored form for later comparison, with the `review` blocks of `directory` (relative to `top`).
 */
export async function storeChanges(
  plan: LandformPlan,
  secrets: readonly string[],
  { top, directory }: { readonly top: string; readonly directory: string },
): Promise<StoredChanges> {
  const texts = settingsFilesOf(directory).map((file) => readFile(path.join(top, file), "utf8").catch(() => ""));
  const reviewFiles = (await Promise.all(texts)).filter(mayHaveReviewBlocks);
  return { version: 3, root: toRecordedRoot(await comparablePlan(plan, secrets)), reviewFiles };
}

/**
 * Convert a failed plan to its stored form. Only policy errors keep their details, because others may quote secrets. A
 * plan that a policy denied keeps its changes.
 */
export async function storeFailure(error: unknown, secrets: readonly string[]): Promise<StoredReview> {
  const denied = error instanceof LandformError && failedPlans.get(error);
  if (denied && error.diagnostics.every((each) => each.severity !== "error" || isPolicyResult(each))) {
    const plan = new LandformPlan(denied.content, error.diagnostics);
    return storePlan(plan, denied.secrets, plan.redactedJsonText({ secrets: denied.secrets }));
  }
  const { maskMessage } = createSecretMasker(secrets);
  const findings = (error instanceof LandformError ? error.diagnostics : [])
    .filter((each) => each.severity === "error" || isPolicyResult(each))
    .map((each) => (isPolicyResult(each) ? each : withoutDetails(each)));
  return { version: 1, findings: storableDiagnostics(findings, maskMessage) };
}

/** Copy diagnostics for storage, masked, and without their values and source snippets. */
function storableDiagnostics(findings: readonly Diagnostic[], mask: (text: string) => string): readonly Diagnostic[] {
  const kept = findings.slice(0, mostFindings).map((each) => mapInputs(each, withoutKeys, mask));
  return kept.map(({ severity, summary, detail, address, subject, inputs, extra }) => ({
    severity,
    summary: mask(summary),
    detail: mask(detail),
    ...(address !== undefined && { address: mask(address) }),
    ...(subject && { subject }),
    ...(inputs && { inputs }),
    ...(extra?.kind === "policy" && { extra }),
  }));
}
