import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { explanationLine, type LogLine, planLines, savedPlanLines } from "@landform/json-output";
import { withChanges } from "@landform/plan";
import { rule } from "@landform/plan-view";
import { explainPlan, hideKeysIn, movesHint, SchemaCatalog } from "@landform/project";
import { isReadOnlyMode } from "@landform/system";
import { explanationText } from "./explanation.js";
import { showsText, watchedScreen } from "./output-mode.js";
import { type PlanOfProject, planText, printWithoutKeys, reviewText } from "./show-plan.js";
import type { ViewContext } from "./view-context.js";

/** Show a new plan. One that does not fit on the screen is followed by its summary. */
export async function presentPlan(
  context: ViewContext,
  planned: PlanOfProject,
  isSummary: boolean,
  findings: readonly Diagnostic[],
): Promise<void> {
  const { jsonLog, terminal } = context;
  const { plan } = planned;
  if (showsText(context)) {
    const schemas = isSummary ? undefined : await schemasOfChanges(planned);
    const render = (beforeSummary: boolean) =>
      schemas === undefined ? "" : planText(planned, schemas, context, { beforeSummary });
    const screen = watchedScreen(context);
    const first = render(screen !== undefined);
    const isLong = screen !== undefined && first.split("\n").length > screen.size.rows;
    printWithoutKeys(context, screen === undefined || isLong ? first : render(false), planned.project);
    if (isLong) terminal.out(`\n${rule(terminal)}\n`);
    // After a full plan, the findings follow as diagnostics.
    if (isSummary || isLong) terminal.out(await reviewText("summary", planned, context, isSummary ? { findings } : {}));
    else {
      const hint = movesHint(planned.project, plan);
      if (hint !== undefined) terminal.out(`\n${hint}\n`);
    }
  }
  if (jsonLog !== undefined) for (const line of loggedPlan(context, planned)) jsonLog.line(line);
}

/** In read-only mode, a secret import is logged without its ID, and secret keys are hidden as in the progress lines. */
function loggedPlan({ env, dialect }: ViewContext, { plan, project }: PlanOfProject): readonly LogLine[] {
  if (!isReadOnlyMode(env)) return planLines(plan, dialect);
  const withoutIds = withChanges(plan, (change) =>
    change.importing?.concealed ? { ...change, importing: {} } : change,
  );
  return hideKeysIn(planLines(withoutIds, dialect), project);
}

function schemasOfChanges({ project, plan }: PlanOfProject): Promise<SchemaCatalog> {
  const changes = [...plan.changes, ...plan.drift, ...plan.invocations, ...plan.deferred.map(({ change }) => change)];
  return SchemaCatalog.load(project, new Set(changes.map(({ provider }) => provider.provider)));
}

/** Show a saved plan before its apply. It has been reviewed already, so there is text only with `-summary`. */
export async function presentSavedPlan(
  context: ViewContext,
  planned: PlanOfProject,
  isSummary: boolean,
  findings: readonly Diagnostic[],
): Promise<void> {
  const { jsonLog, terminal } = context;
  if (isSummary && showsText(context)) terminal.out(`${await reviewText("summary", planned, context, { findings })}\n`);
  if (jsonLog === undefined || hasErrors(findings)) return;
  for (const line of savedPlanLines(planned.plan, context.dialect)) jsonLog.line(line);
}

/** Explain everything that is going to change or has moved. */
export async function showExplanations(context: ViewContext, { project, plan }: PlanOfProject): Promise<void> {
  const explainer = await explainPlan(project, plan);
  const resources = plan.changes
    .map((change) => explainer.resource(change))
    .filter(({ causes }) => causes.some(({ kind }) => kind !== "rule"));
  const outputs = plan.outputChanges.filter(({ action }) => action !== "no-op");
  const explanations = [...resources, ...outputs.map((change) => explainer.output(change))];
  for (const explanation of explanations) context.jsonLog?.line(explanationLine(explanation));
  if (showsText(context) && explanations.length > 0)
    printWithoutKeys(context, `\n${explanationText(explanations, project.lookup)}`, project);
}
