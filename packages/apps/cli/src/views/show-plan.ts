import type { Plan } from "@landform/plan";
import {
  planText as formatPlan,
  hideKeys,
  loadReviewViews,
  type Project,
  type ReviewOptions,
  type SchemaCatalog,
} from "@landform/project";
import type { ViewContext } from "./view-context.js";

/** The plan as text for the command's terminal. */
export function planText(
  { plan, project }: PlanOfProject,
  schemas: SchemaCatalog,
  context: ViewContext,
  options: Pick<Parameters<typeof formatPlan>[2], "beforeSummary" | "omitted"> = {},
): string {
  const { terminal, dialect, showSensitive } = context;
  return formatPlan(plan, schemas, {
    project,
    style: terminal.style,
    width: terminal.width,
    dialect,
    showSensitive,
    ...options,
  });
}

/** Print a text about a project's objects, without the instance keys that come from another root's secret. */
export function printWithoutKeys({ terminal, showSensitive }: ViewContext, text: string, project: Project): void {
  terminal.out(showSensitive ? text : hideKeys(text, project));
}

export interface PlanOfProject {
  readonly project: Project;
  readonly plan: Plan;
}

export type ReviewFormat = "summary" | "markdown" | "html";

/** The plan in one of the formats for reviewers. None of them shows sensitive values, even with `-show-sensitive`. */
export async function reviewText(
  format: ReviewFormat,
  planned: PlanOfProject,
  { terminal }: ViewContext,
  options: ReviewOptions = {},
): Promise<string> {
  const views = await loadReviewViews();
  const plans = [await views.reviewedPlan(planned, { ...options, view: format })];
  if (format === "html") return views.renderHtml(plans);
  return format === "summary" ? views.renderSummary(plans, terminal) : views.renderMarkdown(plans);
}
