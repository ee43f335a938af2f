import { checkVariablesFile } from "../../check-variables-file.js";
import type { Rule } from "../../rule.js";

export const unusableValue: Rule = {
  id: "landform_unusable_value",
  summary: "Unusable value in a variable file",
  description:
    "A variable file in the directory has invalid syntax, a value that does not fit its variable's type, or a misspelled name. Roots may share a file, so an undeclared name is reported only if it is close to a variable's name. Files with `backend` in their names are skipped, and so are templates with placeholders such as `${REGION}`.",
  isDefault: true,
  example: {
    "main.tf": `variable "topics" {\n  type = list(string)\n}\n`,
    "prod.tfvars": `topics = "orders"\n`,
  },
  check: (module) =>
    module.variableFiles
      .flatMap((file) => checkVariablesFile(file, module, { onlyTypos: true }))
      .flatMap(({ subject, detail }) => (subject ? [{ range: subject, detail }] : [])),
};
