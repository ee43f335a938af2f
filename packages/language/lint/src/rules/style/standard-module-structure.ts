import type { Rule } from "../../rule.js";
import { isComplete, nativeFiles, startOfModule } from "../../syntax.js";

export const standardModuleStructure: Rule = {
  id: "terraform_standard_module_structure",
  summary: "Unusual file layout",
  description:
    "By convention a module has `main.tf`, all variables in `variables.tf`, and all outputs in `outputs.tf`. The names may end in `.tofu`.",
  isDefault: false,
  example: `variable "name" {\n  type = string\n}\n`,
  *check(module, context) {
    const names = nativeFiles(module).map(({ path }) => stemOf(path));
    if (!isComplete(module, context) || names.length === 0 || module.root.module.stackComponents) return;
    const { variables, outputs } = module.root.module;
    const homes = { main: [], variables: [...variables.values()], outputs: [...outputs.values()] };
    for (const [home, blocks] of Object.entries(homes)) {
      if (blocks.length === 0 && !names.includes(home)) {
        const detail = `This module has no ${home}.tf. Add it, even if empty.`;
        yield { range: startOfModule(module, "main"), detail, about: `${home}.tf` };
      }
      for (const { name, range } of blocks)
        if (!range.filename.endsWith(".json") && stemOf(range.filename) !== home)
          yield { range, detail: `Move "${name}" to ${home}.tf.` };
    }
  },
};

function stemOf(path: string): string {
  return path.replace(/^.*\/|\.(?:tf|tofu)$/g, "");
}
