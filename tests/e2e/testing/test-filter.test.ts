import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

it.each([
  ["terraform-1.15", []],
  ["terraform-1.16", ['"tests/b.tftest.hcl"']],
])("in %s, test warns of the filters %j", async (dialect, want) => {
  const box = sandbox({ "main.tf": "", "tests/a.tftest.hcl": 'run "a" {}' });
  const filters = ["-filter=tests/a.tftest.hcl", "-filter=tests/b.tftest.hcl"];
  const { code, stdout } = await box.run(["test", "-no-color", ...filters], { dialect });
  expect([code, stdout.match(/(?<=Warning: Unknown test file\s+There is no test file )\S+"/g) ?? []]).toEqual([
    0,
    want,
  ]);
});
