import path from "node:path";
import { parseAbsResourceInstance } from "@landform/addrs";
import type { PlanDocument } from "@landform/json-output";
import {
  componentFinder,
  concealSecrets,
  createSecretMasker,
  driftedObjects,
  type Explanation,
  hasEffect,
  hidingNote,
  type OutputExplanation,
  type Plan,
  rolloutNote,
  type SecretMasker,
  secretLabelsInPlan,
  unreadNote,
} from "@landform/plan";
import type { CauseStep, PlanDetails, ReviewedPlan } from "@landform/plan-view/review";
import { movesHint } from "../moves/moves-hint.js";
import { hasHiddenKeys, hideKeysInReview } from "../plan/hidden-keys.js";
import { knownAddresses } from "../plan/known-addresses.js";
import { planExplainer } from "../plan/plan-explainer.js";
import { planSchemas } from "../plan/plan-schemas.js";
import { shownPlan } from "../plan/shown-plan.js";
import type { Project } from "../project.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { causeSteps } from "./cause-steps.js";
import { checkFindings } from "./check-findings.js";
import { diffSettings, shownDocument } from "./plan-text.js";
import type { ViewOptions } from "./review-views.js";

export interface PlanOfProject {
  readonly project: Project;
  readonly plan: Plan;
}

/** A plan as the input of `renderSummary`, `renderMarkdown` and `renderHtml`. */
export async function reviewedPlan({ project, plan }: PlanOfProject, options: ViewOptions): Promise<ReviewedPlan> {
  const { view, secrets = [], notes = [] } = options;
  const { plan: shown, note } = shownPlan(plan, project, { isPublished: view !== "summary" });
  const hasKeys = hasHiddenKeys(plan, project);
  const reviewed = await describePlan(
    { project, plan: concealSecrets(shown, secrets) },
    { ...options, notes: note === undefined ? notes : [...notes, note] },
  );
  return hasKeys ? hideKeysInReview(reviewed, project) : reviewed;
}

async function describePlan(
  planned: PlanOfProject,
  { view, root, name = "", notes = [], findings = [], secrets = [] }: ViewOptions,
): Promise<ReviewedPlan> {
  const schemas = await planSchemas(planned.project, planned.plan);
  const addresses = secrets.length === 0 ? [] : knownAddresses(planned.project.root, undefined, planned.plan);
  const masker = createSecretMasker(secrets, addresses);
  const hint = movesHint(planned.project, planned.plan, root);
  const reviewed = {
    name,
    notes: [...planNotes(planned.plan), ...(hint === undefined ? [] : [hint]), ...notes],
    findings: [...findings, ...checkFindings(planned.plan, findings)].map((finding) => ({
      ...finding,
      detail: masker.maskMessage(finding.detail),
    })),
    details: planDetails(planned, schemas, masker),
  };
  if (view !== "html") return reviewed;
  const { blockDependencies } = await import("./block-dependencies.js");
  const dependencies = await blockDependencies(planned.project, planned.plan);
  return dependencies === undefined
    ? { ...reviewed, notes: [...reviewed.notes, noGraph] }
    : { ...reviewed, details: { ...reviewed.details, dependencies } };
}

const noGraph = 'Dependencies are not shown, because the graph could not be built. Run "graph" to see why.';

/** What a reviewer must know about how the plan was made. */
function planNotes(plan: Plan): readonly string[] {
  const { errored, mode, invoke, targets, excludes } = plan;
  const notes: string[] = [];
  if (errored)
    notes.push("Planning failed or a policy denied this plan, so it cannot be applied and may be incomplete.");
  if (mode === "destroy") notes.push("This is a destroy plan.");
  if (invoke !== undefined) notes.push(`This plan only invokes ${invoke}.`);
  else if (mode === "refresh-only") notes.push("This is a refresh-only plan.");
  if (targets.length > 0) notes.push(`The plan is limited to ${targets.join(", ")}.`);
  if (excludes.length > 0) notes.push(`The plan excludes ${excludes.join(", ")}.`);
  notes.push(...(plan.rollouts ?? []).map(rolloutNote));
  const unread = unreadNote(plan);
  if (unread !== undefined) notes.push(unread);
  const hiding = hidingNote(secretLabelsInPlan(plan));
  if (hiding !== undefined) notes.push(hiding);
  return notes;
}

function planDetails({ project, plan }: PlanOfProject, schemas: SchemaCatalog, masker: SecretMasker): PlanDetails {
  const document = withRealDrift(shownDocument(plan, schemas), plan);
  const explainer = planExplainer(project, plan, schemas);
  const shown = plan.changes.filter(hasEffect);
  const changes = new Map(document.resource_changes?.map((change, index) => [change, shown[index]]));
  const outputs = new Map(plan.outputChanges.map((change) => [change.name, change]));
  const findComponents = componentFinder(plan.components);
  const stepsOf = (explanation: Explanation | OutputExplanation) =>
    causeSteps(explanation, project.lookup).steps?.map((step) => published(step, project, masker)) ?? [];
  return {
    ...diffSettings(plan, schemas, project.dialect),
    document,
    componentsOf(block) {
      const address = plan.components && parseAbsResourceInstance(block);
      return address === undefined ? [] : findComponents(address);
    },
    causesOf(asked) {
      const change = changes.get(asked);
      return change === undefined ? [] : stepsOf(explainer.resource(change));
    },
    outputCausesOf(name, keys) {
      const change = outputs.get(name);
      return change === undefined ? [] : stepsOf(explainer.output(change, keys));
    },
  };
}

/** Only a refresh-only plan lists what a provider merely stores in another way, since that is all it changes. */
function withRealDrift(document: PlanDocument, plan: Plan): PlanDocument {
  if (plan.mode === "refresh-only") return document;
  const drifted = driftedObjects(plan);
  return { ...document, resource_drift: document.resource_drift?.filter(({ address }) => drifted.has(address)) ?? [] };
}

/**
 * A step with its secrets masked, since quoted source text has no marks. File names are made relative to the root module,
 * for readers on other machines.
 */
function published(step: CauseStep, project: Project, masker: SecretMasker): CauseStep {
  const { text, steps } = step;
  // The name of a data file is computed, so it can hold a secret too.
  const location = step.isData ? masker.maskMessage(step.location ?? "") : step.location;
  return {
    ...step,
    text: masker.maskMessage(text),
    ...(location !== undefined && {
      location: path.isAbsolute(location) ? path.relative(project.directory, location) : location,
    }),
    ...(steps && { steps: steps.map((each) => published(each, project, masker)) }),
  };
}
