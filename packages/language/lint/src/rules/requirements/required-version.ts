import { blocksOf, type SourceFile } from "@landform/analysis";
import { isAlwaysAdded } from "../../context/runs.js";
import type { Rule } from "../../rule.js";
import { argumentsIn, isComplete, startOfModule, topBlocks } from "../../syntax.js";

export const requiredVersion: Rule = {
  id: "terraform_required_version",
  summary: "Missing required_version",
  description: "With `required_version`, a release that is too old says so, instead of failing on newer syntax.",
  isDefault: true,
  example: `terraform {\n  backend "local" {}\n}\n`,
  *check(module, context) {
    // A Terraform Stack has no terraform block.
    if (!isComplete(module, context) || module.root.module.stackComponents) return;
    if (module.files.some(requiresVersion) || isAlwaysAdded(module, context, requiresVersion)) return;
    const blocks = topBlocks(module, "terraform");
    yield {
      about: "terraform",
      range: blocks[0]?.headerRange ?? startOfModule(module, "terraform", "main"),
      detail:
        'This module does not say which releases it works with. Add required_version = ">= 1.6", or the like, to a terraform block.',
    };
  },
};

/** OpenTofu's `language` block has the same purpose as `required_version`. */
function requiresVersion({ body }: SourceFile): boolean {
  return argumentsIn(blocksOf(body, "terraform"), "required_version").length + blocksOf(body, "language").length > 0;
}
