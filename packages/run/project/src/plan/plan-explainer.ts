import { createExplainer, type Explainer } from "@landform/engine";
import { hideConcealed, type Plan } from "@landform/plan";
import type { Project } from "../project.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { shownPlan } from "./shown-plan.js";

/** The explainer takes the changes of `plan`, and explains them without the values that views hide. */
export function planExplainer(project: Project, plan: Plan, schemas: SchemaCatalog): Explainer {
  const shown = shownPlan(plan, project).plan;
  const explainer = createExplainer({ ...project, plan: hideConcealed(shown), config: project.root, schemas });
  if (shown === plan) return explainer;
  const changes = new Map(plan.changes.map((change, index) => [change, shown.changes[index]]));
  const outputs = new Map(plan.outputChanges.map((change, index) => [change, shown.outputChanges[index]]));
  return {
    resource: (change) => explainer.resource(changes.get(change) ?? change),
    output: (change, keys) => explainer.output(outputs.get(change) ?? change, keys),
  };
}
