import type { Rule } from "../../rule.js";
import { isComplete } from "../../syntax.js";
import { removeBlock } from "./removals.js";
import { usedNames } from "./used-names.js";

export const unusedVariable: Rule = {
  id: "core:unused-variable",
  summary: "Input variable not used",
  description: "The part of `terraform_unused_declarations` that is about variables.",
  isDefault: false,
  example: `variable "name" {\n  type = string\n}\n`,
  *check(module) {
    if (!isComplete(module)) return;
    for (const { name, range } of module.root.module.variables.values()) {
      if (usedNames(module).has(`var.${name}`)) continue;
      yield {
        range,
        detail: `Nothing refers to var.${name}, so setting it has no effect. Use it, or remove it here and wherever it is set.`,
        fix: removeBlock(module, range, `var.${name}`),
        ids: ["terraform_unused_declarations", unusedVariable.id],
      };
    }
  },
};
