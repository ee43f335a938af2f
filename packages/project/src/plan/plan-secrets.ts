import type { ModuleNode } from "@landform/config";
import { type Plan, sensitiveTexts } from "@landform/plan";
import type { SchemaCatalog } from "../providers/schema-catalog.js";

/** The texts that every view of `plan` masks. Without `root`, sensitive variables count only where they left a mark. */
export function planSecrets(plan: Plan, root: ModuleNode | undefined, schemas?: SchemaCatalog): readonly string[] {
  const variables = [...(root?.module.variables ?? [])].flatMap(([name, variable]) =>
    variable.sensitive ? (plan.variables.get(name) ?? variable.default ?? []) : [],
  );
  return sensitiveTexts(plan, (each) => schemas?.blockOf(each.provider.provider, each.address.resource), variables);
}
