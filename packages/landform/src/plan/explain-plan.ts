import { createExplainer, type Explainer } from "@landform/engine";
import { providerRequirements } from "@landform/installer";
import type { Plan } from "@landform/plan";
import type { Project } from "../project.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";

export type { Explainer };

/** Trace a plan's changes to their causes. Works on plans saved by Terraform and OpenTofu too. */
export async function explainPlan(project: Project, plan: Plan): Promise<Explainer> {
  const required = [...providerRequirements(project.root, plan.priorState).values()];
  const changed = plan.changes.map(({ provider }) => provider.provider);
  const schemas = await SchemaCatalog.load(project, [...required.map(({ provider }) => provider), ...changed]);
  return createExplainer({ plan, config: project.root, schemas, dialect: project.dialect });
}
