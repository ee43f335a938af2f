import path from "node:path";
import { formatValue } from "@landform/hcl";
import { openRepository } from "@landform/repository";
import { expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";
import { watchEnvironment } from "./watch-environment.js";

const module = `variable "size" {}\noutput "all" {\n  value = "\${var.size} \${terraform.workspace}"\n}\n`;

it("plans each kind of environment with its own values", async () => {
  const { directory } = rootsDirectory({
    "landform.roots.hcl": `root "listed" {\n  for_each = ["qa"]\n  workspace = each.key\n  variables = { size = "listed" }\n}\n`,
    "listed/main.tf": module,
    "inferred/main.tf": module,
    "inferred/envs/prod.tfvars": 'size = "file"',
    "source/main.tf": module,
    "unit/terragrunt.hcl": 'terraform {\n  source = "../source"\n}\ninputs = { size = "input" }\n',
  });
  const found = {};
  for (const environment of await openRepository({ directory, env: quietEnv }).environments()) {
    const watch = await watchEnvironment(environment, { env: quietEnv });
    const { project, plan, diagnostics, originalOf = (file) => file } = await watch.plan().finally(() => watch.close());
    expect(diagnostics).toEqual([]);
    found[environment.name] = [
      formatValue(plan.outputChanges[0].after),
      path.relative(directory, originalOf(project.root.module.directory)),
    ];
  }
  expect(found).toEqual({
    "inferred (envs/prod.tfvars)": ['"file default"', "inferred"],
    "listed@qa": ['"listed qa"', "listed"],
    unit: ['"input default"', "source"],
  });
});
