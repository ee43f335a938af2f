import type { VariableConfig } from "@landform/config";
import { abridge } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { hasAllDeclarations } from "../../check-variables-file.js";
import { type Run, runsOf } from "../../context/runs.js";
import type { Rule } from "../../rule.js";

export const missingValue: Rule = {
  id: "landform_missing_value",
  summary: "Required variable is not set",
  description:
    "A Terragrunt unit or a `root` block gives a required variable no value, so its plan would fail. Sensitive and ephemeral variables are not reported, because pipelines usually pass them as `TF_VAR_` variables.",
  isDefault: true,
  example: {
    "main.tf": `variable "size" {\n  type = number\n}\n`,
    "landform.roots.hcl": `root "." {\n  var_files = ["prod.tfvars"]\n}\n`,
    "prod.tfvars": "# Nothing is set yet.\n",
  },
  *check(module, context) {
    const runs = runsOf(module, context).filter(isFullyDeclared);
    for (const { name, range } of module.root.module.variables.values()) {
      const lacking = runs.filter((run) => lacks(run, run.module.root.module.variables.get(name)));
      if (lacking.length === 0) continue;
      const names = abridge(
        lacking.map(({ environment }) => environment.name),
        3,
      ).join(", ");
      yield { range, detail: `var.${name} has no value in ${names}. Set it there, or give it a default.` };
    }
  },
};

/** Whether a file declares the environment, and all that it sets is known. */
function isFullyDeclared({ environment, module }: Run): boolean {
  const { definedBy, maySetAnyVariable, mayHaveOtherFiles } = environment;
  const isDeclared = definedBy === "unit" || definedBy === "rootsFile";
  return isDeclared && !maySetAnyVariable && !mayHaveOtherFiles && hasAllDeclarations(module);
}

function lacks({ environment: { values }, module }: Run, variable: VariableConfig | undefined): boolean {
  if (variable === undefined || variable.default !== undefined || variable.sensitive || variable.ephemeral)
    return false;
  // Another rule reports a misspelled name.
  const undeclared = [...values.keys()].filter((name) => !module.root.module.variables.has(name));
  return !values.has(variable.name) && undeclared.every((name) => didYouMean(name, [variable.name]) === "");
}
