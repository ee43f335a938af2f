import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

const hasConftest = spawnSync("conftest", ["--version"]).status === 0;

it.skipIf(!hasConftest)("runs conftest with the rules of the base branch (needs conftest)", async () => {
  const banning = (name: string) => ({
    ".landform/policies/rules/a.rego": `package main
      deny contains c.address if { some c in input.resource_changes; c.name == "${name}" }`,
  });
  const policy = 'import { conftest } from "landform/policy"; export default conftest({ policy: "rules" });';
  const repo = repository({ ...root("a"), ...banning("x"), ".landform/policies/rego.ts": policy });
  const weakening = repo.open({ ...root("a", object("x", "1")), ...banning("y") });
  expect((await repo.plan(weakening)).result).toBe(false);
  expect(repo.comment(weakening).body).toContain("Denied by a policy");
  expect((await repo.plan(repo.open(root("a", object("y", "1"))))).result).toBe(true);
});

it("takes policies in HCL from the base branch, and lists their objects in the comment", async () => {
  const requiring = (condition: string) => ({
    ".landform/policies/a.policy.hcl": `resource_policy "terraform_data" "r" {\nenforce { condition = ${condition} }\n}`,
  });
  const repo = repository({ ...root("a"), ...requiring("false") });
  const weakening = repo.open({ ...root("a", object("x", "1"), object("y", "1")), ...requiring("true") });
  expect((await repo.plan(weakening)).result).toBe(false);
  expect(repo.comment(weakening).body).toMatch(
    /Denied by a policy.*- `terraform_data\.x \(main\.tf:\d+\)`\n +- `terraform_data\.y .*`a\.policy\.hcl`, line 2/s,
  );
});

it("lets no variable of the job lower the level of a committed policy", async () => {
  const policy = `input "level" {\ntype = string\ndefault = "mandatory"\n}
    resource_policy "terraform_data" "r" {\nenforcement_level = input.level\nenforce { condition = false }\n}`;
  const repo = repository({ ...root("a"), ".landform/policies/a.policy.hcl": policy });
  const pull = repo.open(root("a", object("x", "1")));
  expect((await repo.plan(pull, { env: { TFPOLICY_INPUT_level: "advisory" } })).result).toBe(false);
  expect(repo.comment(pull).body).toContain("Job sets an input of a policy");
});

it("shows the count of waiting checks and a policy's message as notes", async () => {
  const policy = `resource_policy "terraform_data" "r" {\nenforce {\ncondition = attrs.id != ""\ninfo_message = "Seen."\n}\n}`;
  const repo = repository({ ...root("a"), ".landform/policies/a.policy.hcl": policy });
  const pull = repo.open(root("a", object("x", "1")));
  expect((await repo.plan(pull)).result).toBe(true);
  const { body } = repo.comment(pull);
  expect(body).toMatch(/\*\*Note[^\n]*Policy checks: 1 of 1/);
  expect(body).toContain("Seen.");
  expect(body).not.toContain("Warning");
});
