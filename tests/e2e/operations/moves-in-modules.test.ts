// @module-tag long

import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const service = (name, extra = "") =>
  `variable "name" {}\nresource "terraform_data" "${name}" {\n  triggers_replace = "table-\${var.name}"\n  ${extra}\n}\n`;
const root = (names, source = "../service") =>
  `terraform {\n  backend "local" {}\n}\nmodule "s" {\n  source = "${source}"\n  for_each = toset(${JSON.stringify(names)})\n  name = each.key\n}\n`;
const block = "moved {\n  from = terraform_data.table\n  to   = terraform_data.db\n}\n";

/** Two applied roots call one module, whose resource is then renamed. */
async function renamed(edits = {}, checkout = ".") {
  const box = sandbox({
    "service/main.tf": service("table"),
    "dev/main.tf": root(["a", "b"]),
    "prod/main.tf": root(["c"]),
  });
  execFileSync("git", ["init", "-q", path.join(box.directory, checkout)]);
  const run = async (line) => {
    const { code, stdout, stderr } = await box.run(line.split(" "));
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  };
  await run("init -all");
  await run("apply -all -auto-approve");
  box.write({ "service/main.tf": service("db"), ...edits });
  const written = () =>
    ["dev", "prod", "service"].filter((each) => existsSync(path.join(box.directory, each, "moved.tf")));
  return { box, run, written };
}

it("writes one block into the module, which also serves the root that was not planned", async () => {
  const { box, run, written } = await renamed();
  const preview = await run("-chdir=dev moves");
  expect(preview).toContain('from = module.s["a"].terraform_data.table');
  expect(preview).toContain("-write adds them to ../service/moved.tf, once for all instances of a module.");
  expect(written()).toEqual([]);
  expect(JSON.parse(await run("-chdir=dev moves -write -json"))).toMatchObject({
    written_to: "../service/moved.tf",
    files: [{ path: "../service/moved.tf", blocks: [{ from: "terraform_data.table", to: "terraform_data.db" }] }],
  });
  expect(written()).toEqual(["service"]);
  expect(box.read("service/moved.tf")).toBe(block);
  expect(await run("-chdir=prod plan -no-color")).toContain("0 to add, 0 to change, 0 to destroy");
});

it("writes it once for all roots, and prints no saved block as a comment", async () => {
  const own = (name) => `resource "terraform_data" "${name}" {}\n`;
  const { box, run, written } = await renamed({ "service/main.tf": service("table"), "dev/own.tf": own("old") });
  await run("-chdir=dev apply -auto-approve");
  box.write({ "service/main.tf": service("db"), "dev/own.tf": own("new") });
  const output = await run("moves -all -write");
  expect(output).toContain(`# In service/moved.tf:\n${block}`);
  expect(output).not.toMatch(/#\s+moved \{/);
  expect(written()).toEqual(["dev", "service"]);
  expect(box.read("service/moved.tf")).toBe(block);
  expect(box.read("dev/moved.tf")).toBe("moved {\n  from = terraform_data.old\n  to   = terraform_data.new\n}\n");
});

it("saves no module's file if the rest of a caller's blocks is refused", async () => {
  const own = (name, extra = "") =>
    `resource "terraform_data" "${name}" {\n  triggers_replace = "own"\n  ${extra}\n}\n`;
  const { box, run, written } = await renamed({
    "service/main.tf": service("table"),
    "dev/own.tf": own("old"),
    "landform.roots.hcl": 'root "dev" {\n  for_each = ["x", "y"]\n  workspace = each.key\n}\nroot "prod" {}\n',
  });
  await run("init -all");
  await run("apply -all -auto-approve");
  const perWorkspace = ["x", "y"].map((name) => own(name, `count = terraform.workspace == "${name}" ? 1 : 0`));
  box.write({ "service/main.tf": service("db"), "dev/own.tf": perWorkspace.join("") });
  const { code, stdout, stderr } = await box.run(["moves", "-all", "-write"]);
  expect(stderr, stdout).toContain("Cannot write moved blocks");
  expect(stdout).not.toContain("They were added");
  expect(code).toBe(1);
  expect(written()).toEqual([]);
});

const elsewhere = `${root([])}moved {\n  from = module.s["c"].terraform_data.table\n  to = terraform_data.own\n}\n`;
const forgets = "removed {\n  from = module.s.terraform_data.table\n  lifecycle {\n    destroy = false\n  }\n}\n";

it.each([
  ["the block has a key", { "service/main.tf": service("db", "count = 1") }],
  ["an instance does not make the move", { "dev/main.tf": root(["a"]) }],
  ["another root moves the old address elsewhere", { "prod/main.tf": elsewhere }],
  ["another root forgets the old address", { "prod/removed.tf": forgets }],
  ["Git ignores the module", { ".gitignore": "service/\n" }],
  ["the module is a checkout of its own", { "service/.git": "gitdir: ../.git/modules/service\n" }],
  ["the module is outside the checkout", {}, "dev"],
])("writes into the root if %s", async (_, edits, checkout = ".") => {
  const { box, run, written } = await renamed(edits, checkout);
  await run("-chdir=dev moves -write");
  expect(written()).toEqual(["dev"]);
  expect(box.read("dev/moved.tf")).toContain('from = module.s["a"].terraform_data.table');
});
