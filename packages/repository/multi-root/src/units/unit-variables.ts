import { parseInput } from "@landform/config";
import { dynamicNull, isWhollyKnown, type Value } from "@landform/cty";
import type { DiagnosticList } from "@landform/diagnostics";
import type { Project, ProjectPlan } from "@landform/project";
import { rootError } from "@landform/repository/roots";
import { escapeInterpolations, inputText, type Unit } from "@landform/terragrunt";

/** The final values of the variables that were unknown in the plan. `unit` has been evaluated with the applied outputs. */
export function variablesForApply(
  unit: Unit,
  plan: ProjectPlan,
  project: Project,
  diags: DiagnosticList,
): ReadonlyMap<string, Value> {
  const resolved = new Map<string, Value>();
  for (const [name, variable] of project.root.module.variables) {
    const planned = plan.variables.get(name) ?? plan.metadata.inputs?.get(name)?.value;
    if (planned === undefined || isWhollyKnown(planned)) continue;
    const input = unit.inputs?.get(name);
    const plain = input && isWhollyKnown(input) ? inputText(input) : undefined;
    const text = plain && variable.parsing !== "literal" ? escapeInterpolations(plain) : plain;
    const fallback = input?.kind === "null" ? dynamicNull : variable.default;
    const value =
      text === undefined ? fallback : parseInput({ kind: "text", text, source: "environment" }, variable, diags)?.value;
    if (value === undefined) {
      const detail = `The input "${name}" has no value after its dependencies were applied.`;
      diags.add(rootError("No value for required variable", detail, variable.range));
    } else resolved.set(name, value);
  }
  return resolved;
}
