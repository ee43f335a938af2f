// @module-tag long

import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { hasTrait } from "../../../packages/apps/cli/src/command-traits.js";
import { commands, isFamily } from "../../../packages/apps/cli/src/commands/index.js";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const readers = Object.entries(commands)
  .flatMap(([name, entry]) => [
    name,
    ...Object.keys(isFamily(entry) ? entry.members : {}).map((own) => `${name}_${own}`),
  ])
  .filter((name) => hasTrait(name, "root") && (hasTrait(name, "readsState") || hasTrait(name, "leavesState")))
  // It runs another tool, in a copy of the code.
  .filter((name) => name !== "compare");

const operands = { state_identities: "-json", state_show: "terraform_data.a", why: "terraform_data.a" };
const lineOf = (name) => `${name.replace("_", " ")} ${operands[name] ?? ""}`.trim();

const lines = [
  ...readers.map(lineOf),
  ...readers.filter((name) => hasTrait(name, "-all")).map((name) => `${lineOf(name)} -all`),
  "providers schema -json",
  "state locks",
  "state locks -all",
  "state recover",
  "state rm -dry-run terraform_data.a",
  "state mv -dry-run terraform_data.a terraform_data.b",
];

it("leaves a destroyed stage gone after each command that only reads", async () => {
  const box = inProcessSandbox({
    "landform.roots.hcl": 'root "app" {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n workspace = each.key\n}\n',
    "app/main.tf": 'resource "terraform_data" "a" {}\n',
  });
  const run = (line) => box.run(["-root=app@pr-1", ...line.split(" ")], { env: { NO_COLOR: "1" } });
  for (const line of ["init", "apply -auto-approve", "destroy -auto-approve"]) expect((await run(line)).code).toBe(0);
  for (const line of lines) {
    const { stderr } = await run(line);
    expect(stderr, line).not.toMatch(/Usage:|command-line flags/);
    expect.soft(readdirSync(path.join(box.directory, "app/terraform.tfstate.d")), line).not.toContain("pr-1");
  }
});
