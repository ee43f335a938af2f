import type { Rule } from "../../rule.js";
import { argumentsIn, isComplete, startOfModule, topBlocks } from "../../syntax.js";

export const requiredVersion: Rule = {
  id: "terraform_required_version",
  summary: "Missing required_version",
  description: "With `required_version`, a release that is too old says so, instead of failing on newer syntax.",
  isDefault: true,
  example: `terraform {\n  backend "local" {}\n}\n`,
  *check(module) {
    const blocks = topBlocks(module, "terraform");
    // OpenTofu's `language` block has the same purpose.
    const hasVersion = argumentsIn(blocks, "required_version").length + topBlocks(module, "language").length > 0;
    if (hasVersion || !isComplete(module)) return;
    yield {
      about: "terraform",
      range: blocks[0]?.headerRange ?? startOfModule(module, "terraform", "main"),
      detail:
        'This module does not say which releases it works with. Add required_version = ">= 1.6", or the like, to a terraform block.',
    };
  },
};
