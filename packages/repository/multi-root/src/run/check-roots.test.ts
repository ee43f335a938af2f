import { existsSync } from "node:fs";
import path from "node:path";
import { definePolicy } from "@landform/policy";
import { openAll } from "landform";
import { expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

it("checks a plan that was made without policies, saved or not, before it applies any root", async () => {
  const { directory } = rootsDirectory({
    "a/main.tf": 'resource "terraform_data" "allowed" {}',
    "b/main.tf": 'resource "terraform_data" "banned" {}',
  });
  const ban = definePolicy({
    name: "ban",
    check({ changes, deny }) {
      for (const change of changes) if (change.name === "banned") deny(change, "No.");
    },
  });
  const plan = await (await openAll({ directory, env: quietEnv })).plan();
  const guarded = await openAll({ directory, env: quietEnv, policies: [ban] });
  for (const each of [plan, await plan.bytes()])
    await expect(guarded.apply(each)).rejects.toThrow('Denied by policy "ban"');
  expect(["a", "b"].filter((name) => existsSync(path.join(directory, name, "terraform.tfstate")))).toEqual([]);
});
