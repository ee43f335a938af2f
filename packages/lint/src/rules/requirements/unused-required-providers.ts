import type { Rule } from "../../rule.js";
import { isComplete } from "../../syntax.js";
import { providerUses } from "./provider-uses.js";

export const unusedRequiredProviders: Rule = {
  id: "terraform_unused_required_providers",
  summary: "Unused provider requirement",
  description:
    "`init` installs each provider of `required_providers`, whether it is used or not. A root module may list one on purpose, to limit its version for the modules that it calls.",
  isDefault: false,
  example: `terraform {\n  required_providers {\n    random = { source = "hashicorp/random" }\n  }\n}\n`,
  *check(module) {
    if (!isComplete(module)) return;
    const uses = providerUses(module);
    for (const [name, { range }] of module.root.module.requiredProviders)
      if (!uses.has(name))
        yield { range, detail: `This module does not use the provider "${name}". Remove its entry.` };
  },
};
