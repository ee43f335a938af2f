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
