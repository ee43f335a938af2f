import type { Rule } from "../../rule.js";
import { isComplete } from "../../syntax.js";
import { removeLocal } from "./removals.js";
import { usedNames } from "./used-names.js";

export const unusedLocal: Rule = {
  id: "core:unused-local",
  summary: "Local value not used",
  description: "The part of `terraform_unused_declarations` that is about local values.",
  isDefault: false,
  example: `locals {\n  region = "eu-west-1"\n}\n`,
  *check(module) {
    if (!isComplete(module)) return;
    for (const { name, range } of module.root.module.locals.values()) {
      if (usedNames(module).has(`local.${name}`)) continue;
      yield {
        range,
        detail: `Nothing refers to local.${name}. Use it or remove it.`,
        fix: removeLocal(module, name),
        ids: ["terraform_unused_declarations", unusedLocal.id],
      };
    }
  },
};
