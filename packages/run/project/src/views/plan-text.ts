import { escapeLine, type TextStyle } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import {
  deferredChangeDocument,
  invocationDocument,
  outputChangeDocument,
  type PlanDocument,
  pathSteps,
  resourceChangeDocument,
} from "@landform/json-output";
import {
  concealSecrets,
  createSecretMasker,
  describeRollout,
  formatCondition,
  formatUnread,
  hasEffect,
  hideConcealed,
  hidingNote,
  type Plan,
  type ResourceInstanceChange,
  type Rollout,
  secretLabelsInPlan,
} from "@landform/plan";
import { type PlanRenderOptions, renderPlan } from "@landform/plan-view";
import { shownPlan, type ViewedProject } from "../plan/shown-plan.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { keepConcealed } from "./keep-concealed.js";

/** The parts of the plan document that the human-readable views need. */
export function shownDocument(planned: Plan, schemas: SchemaCatalog, showSensitive = false): PlanDocument {
  const plan = showSensitive ? planned : hideConcealed(planned);
  const documents = (changes: readonly ResourceInstanceChange[]) =>
    changes.map((change) => {
      const document = resourceChangeDocument(
        change,
        schemas.blockOf(change.provider.provider, change.address.resource),
      );
      const shown = showSensitive ? document : keepConcealed(document, change.change);
      const condition = formatCondition(change);
      return condition === undefined ? shown : { ...shown, condition };
    });
  // A move without a change is shown as drift only in a refresh-only plan.
  const drift = plan.drift.filter(({ change }) => plan.mode === "refresh-only" || change.action !== "no-op");
  return {
    format_version: "1.2",
    terraform_version: plan.terraformVersion,
    planned_values: { root_module: {} },
    resource_changes: documents(plan.changes.filter(hasEffect)),
    deferred_changes: plan.deferred.map((each) =>
      deferredChangeDocument(each, schemas.blockOf(each.change.provider.provider, each.change.address.resource)),
    ),
    action_invocations: plan.invocations.map((each) => invocationDocument(each, schemas)),
    resource_drift: documents(drift),
    output_changes: Object.fromEntries(plan.outputChanges.map((change) => [change.name, outputChangeDocument(change)])),
    // The text uses them only to select the drift that it shows.
    relevant_attributes: (drift.length === 0 ? [] : plan.relevantAttributes).map(({ resource, path }) => ({
      resource,
      attribute: pathSteps(path),
    })),
    timestamp: plan.timestamp.toISOString(),
    errored: plan.errored,
  };
}

export interface PlanTextOptions {
  readonly dialect: Dialect;
  /** The project that the plan belongs to. Without it, only marked values are hidden. */
  readonly project?: ViewedProject;
  readonly style: TextStyle;
  readonly width: number;
  readonly showSensitive: boolean;
  /** Texts to mask although nothing marks them. */
  readonly secrets?: readonly string[] | undefined;
  /** A summary follows, which has the notes. */
  readonly beforeSummary?: boolean | undefined;
  readonly omitted?: PlanRenderOptions["omitted"];
}

/** The plan as `landform plan` prints it. */
export function planText(
  planned: Plan,
  schemas: SchemaCatalog,
  { project = {}, style, width, dialect, showSensitive, secrets = [], beforeSummary, omitted }: PlanTextOptions,
): string {
  const { plan: shown, note } = shownPlan(planned, project);
  const plan = concealSecrets(shown, secrets);
  const changes = renderPlan(shownDocument(plan, schemas, showSensitive), {
    style,
    width,
    showSensitive,
    omitted,
    hasUnread: (plan.unreadObjects ?? 0) > 0,
    ...diffSettings(plan, schemas, dialect),
  });
  const text = changes + (plan.rollouts ?? []).map((rollout) => rolloutText(rollout, style)).join("");
  if (beforeSummary === true) return text;
  const { maskMessage } = createSecretMasker(secrets);
  const hiding = showSensitive ? undefined : hidingNote(secretLabelsInPlan(plan));
  const notes = [
    ...(hiding === undefined ? [] : [escapeLine(maskMessage(hiding))]),
    ...(note === undefined ? [] : [note]),
    ...(plan.unreadObjects === undefined ? [] : [formatUnread(plan.unreadObjects)]),
  ];
  return notes.length === 0 ? text : `${text}\n${notes.join("\n")}\n`;
}

const mostWaves = 30;

function rolloutText(rollout: Rollout, style: TextStyle): string {
  const { title, lines } = describeRollout(rollout, mostWaves);
  return `\n${style.bold(escapeLine(title))}\n${lines.map((line) => `  ${escapeLine(line)}\n`).join("")}`;
}

/** What every view needs besides the document to compute a plan's diffs. */
export function diffSettings(
  { mode }: Plan,
  schemas: SchemaCatalog,
  dialect: Dialect,
): Pick<PlanRenderOptions, "dialect" | "command" | "mode" | "schemaOf" | "actionSchemaOf"> {
  return {
    dialect: dialect.name,
    command: dialect.command,
    mode,
    actionSchemaOf: ({ type, provider_name }) => schemas.blockNamed(provider_name, "action", type),
    schemaOf: (change) => schemas.blockNamed(change.provider_name, change.mode, change.type),
  };
}
