import { createExplainer, type Explainer } from "@landform/engine";
import { hideConcealed, type Plan } from "@landform/plan";
import type { Project } from "../project.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { withoutSecrets } from "./explanation-secrets.js";
import { knownAddresses } from "./known-addresses.js";
import { planSchemas } from "./plan-schemas.js";
import { planSecrets } from "./plan-secrets.js";

export type { Explainer };

/** Trace a plan's changes to their causes. Works on plans saved by Terraform and OpenTofu too. */
export async function explainPlan(project: Project, plan: Plan, loaded?: SchemaCatalog): Promise<Explainer> {
  return planExplainer(project, plan, loaded ?? (await planSchemas(project, plan)));
}

/** Its explanations show neither the plan's secrets nor the `given` ones. */
export function planExplainer(
  project: Project,
  plan: Plan,
  schemas: SchemaCatalog,
  given: readonly string[] = [],
): Explainer {
  const explainer = createExplainer({ ...project, plan: hideConcealed(plan), config: project.root, schemas });
  const secrets = [...planSecrets(plan, project.root, schemas), ...given];
  if (secrets.length === 0) return explainer;
  return withoutSecrets(explainer, secrets, knownAddresses(project.root, plan.priorState, plan), project.lookup);
}
