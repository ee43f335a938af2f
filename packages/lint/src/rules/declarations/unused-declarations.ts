import type { Finding, Rule } from "../../rule.js";
import { isComplete } from "../../syntax.js";
import { removeBlock } from "./removals.js";
import { unusedLocal } from "./unused-local.js";
import { unusedVariable } from "./unused-variable.js";
import { usedNames } from "./used-names.js";

export const unusedDeclarations: Rule = {
  id: "terraform_unused_declarations",
  summary: "Unused declaration",
  description:
    "Finds variables, local values, data sources and provider aliases that nothing refers to. `-fix` removes only local values: callers may still set a variable, a data source may be there to fail, and the state may still need a provider.",
  isDefault: true,
  example: `locals {\n  region = "eu-west-1"\n}\n`,
  *check(module): Iterable<Finding> {
    if (!isComplete(module)) return;
    yield* unusedVariable.check(module);
    yield* unusedLocal.check(module);
    const { dataResources, providerConfigs } = module.root.module;
    for (const [address, { range, preconditions, postconditions }] of dataResources) {
      if (usedNames(module).has(address) || preconditions.length + postconditions.length > 0) continue;
      const detail = `Nothing refers to ${address}, but each plan reads it. Use it or remove it.`;
      yield { range, detail, fix: removeBlock(module, range, address) };
    }
    for (const [name, { alias, range }] of providerConfigs) {
      if (alias === undefined || usedNames(module).has(name)) continue;
      const detail = `No block selects the provider configuration ${name}. Remove it once its objects are gone from the state.`;
      yield { range, detail, fix: removeBlock(module, range, name) };
    }
  },
};
