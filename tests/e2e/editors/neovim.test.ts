import { spawnSync } from "node:child_process";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { codeBlocks } from "../../manual/repository.js";
import { landform, sandbox } from "../../support/sandbox.js";

const haveNeovim = spawnSync("nvim", ["--version"]).status === 0;
const session = fileURLToPath(new URL("testdata/neovim-session.lua", import.meta.url));

it.skipIf(!haveNeovim)("serves Neovim, with the manual's set-up (needs nvim)", async () => {
  const box = sandbox({
    "init.lua": codeBlocks("docs/guides/editors.md", "lua")[0] ?? "",
    ".git/HEAD": "",
    "main.tf": `resource "random_pet" "old" {
  prefix="é-\${local.name}"
  lenght = 2

}
locals {
  name = upper("web")
}
`,
    "app/main.tf": 'resource "terraform_data" "web" {\n  count = 1\n}\n',
    "outputs.tf": 'output "name" {\n  value = random_pet.old.id\n}\n',
  });
  const home = path.join(box.directory, ".home");
  const env = {
    PATH: [path.dirname(landform), process.env.PATH].join(path.delimiter),
    ...Object.fromEntries(["CONFIG", "DATA", "STATE", "CACHE"].map((name) => [`XDG_${name}_HOME`, home])),
  };
  await box.run(["--headless", "-n", "-u", "init.lua", "-S", session], { program: "nvim", env });

  expect(JSON.parse(box.read("seen.json"))).toEqual({
    diagnostics: [[3, 3, expect.stringMatching(/^Unsupported argument: .*Did you mean "length"\?/)]],
    completion: expect.arrayContaining(["separator", "keepers"]),
    hover: expect.stringContaining('"WEB"'),
    lenses: "2 will be created | Plan: 2 to add, 0 to change, 0 to destroy",
    exit: 0,
  });
  expect(box.read("main.tf")).toContain('resource "random_pet" "new" {\n  prefix = "é-${local.name}"\n  length = 2\n');
  expect(box.read("main.tf")).toContain("moved {\n  from = random_pet.old\n  to   = random_pet.new\n}");
  expect(box.read("outputs.tf")).toContain("random_pet.new.id");
});
