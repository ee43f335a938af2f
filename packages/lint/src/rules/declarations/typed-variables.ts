import type { Rule } from "../../rule.js";
import { argumentOf, topBlocks } from "../../syntax.js";

export const typedVariables: Rule = {
  id: "terraform_typed_variables",
  summary: "Variable without a type",
  description: "Without a `type`, a variable accepts any value, and a wrong one fails far from where it was written.",
  isDefault: true,
  example: `variable "name" {}\n`,
  *check(module) {
    for (const block of topBlocks(module, "variable"))
      if (argumentOf(block, "type") === undefined)
        yield {
          range: block.headerRange,
          detail: `var.${block.labels[0]} has no type. Add one, or type = any if it takes every value.`,
        };
  },
};
