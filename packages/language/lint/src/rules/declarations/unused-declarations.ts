import type { Fix } from "@landform/diagnostics";
import type { Check, Finding, Rule } from "../../rule.js";
import { isComplete } from "../../syntax.js";
import { removeBlock, removeLocal } from "./removals.js";
import { usedNames } from "./used-names.js";

export const unusedDeclarations: Rule = {
  id: "terraform_unused_declarations",
  summary: "Unused declaration",
  description:
    "Finds variables, local values, data sources and provider aliases that nothing refers to. `-fix` removes only local values: callers may still set a variable, a data source may be there to fail, and the state may still need a provider.",
  isDefault: true,
  example: `locals {\n  region = "eu-west-1"\n}\n`,
  *check(module, context): Iterable<Finding> {
    if (!isComplete(module, context)) return;
    const used = usedNames(module, context);
    const unlessShared = (fix: Fix | undefined): Fix | undefined =>
      fix?.edits.some(({ filename }) => context.isShared?.(filename)) ? undefined : fix;
    const { variables, locals, dataResources, providerConfigs } = module.root.module;
    for (const { name, range } of variables.values()) {
      if (used.has(`var.${name}`)) continue;
      const detail = `Nothing refers to var.${name}, so setting it has no effect. Use it, or remove it here and wherever it is set.`;
      const ids = [unusedDeclarations.id, unusedVariable.id];
      yield { range, detail, fix: unlessShared(removeBlock(module, range, `var.${name}`)), ids };
    }
    for (const { name, range } of locals.values()) {
      if (used.has(`local.${name}`)) continue;
      const detail = `Nothing refers to local.${name}. Use it or remove it.`;
      yield {
        range,
        detail,
        fix: context.mayBeUsedRemotely?.(`local.${name}`) ? undefined : unlessShared(removeLocal(module, name)),
        ids: [unusedDeclarations.id, unusedLocal.id],
      };
    }
    for (const [address, { range, preconditions, postconditions }] of dataResources) {
      if (used.has(address) || preconditions.length + postconditions.length > 0) continue;
      const detail = `Nothing refers to ${address}, but each plan reads it. Use it or remove it.`;
      yield { range, detail, fix: unlessShared(removeBlock(module, range, address)) };
    }
    for (const [name, { alias, range }] of providerConfigs) {
      if (alias === undefined || used.has(name)) continue;
      const detail = `No block selects the provider configuration ${name}. Remove it once its objects are gone from the state.`;
      yield { range, detail, fix: unlessShared(removeBlock(module, range, name)), about: `provider.${name}` };
    }
  },
};

export const unusedLocal = partOfRule("core:unused-local", "Local value not used", "local values");
export const unusedVariable: Rule = {
  ...partOfRule("core:unused-variable", "Input variable not used", "variables"),
  example: `variable "name" {\n  type = string\n}\n`,
};

function partOfRule(id: string, summary: string, subject: string): Rule {
  const description = `The part of \`terraform_unused_declarations\` that is about ${subject}.`;
  const check: Check = (module, context) =>
    [...unusedDeclarations.check(module, context)].filter(({ ids }) => ids?.includes(id));
  return { ...unusedDeclarations, id, summary, description, isDefault: false, check };
}
