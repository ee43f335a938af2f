// @module-tag long
import { spawnSync } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";
import { seedGroups } from "../../support/seed-groups.js";

const script = fileURLToPath(new URL("../../oracles/edits/random-edits.mjs", import.meta.url));

for (const { seeds, tags } of seedGroups(["1", "2"], ["3", "4", "5", "7"]))
  it(`leaves every environment's plan as it was, or as the command has said, for seeds ${seeds}`, { tags }, ({
    skip,
  }) => {
    skip(!haveTerraform || !process.env.LANDFORM_TERRAGRUNT_1_0, "needs terraform and LANDFORM_TERRAGRUNT_1_0");
    const { stdout, stderr } = spawnSync(process.execPath, [script, ...seeds], { encoding: "utf8" });
    expect(stdout.match(/^\d+ \w+/gm), stdout + stderr).toEqual(seeds.map((seed) => `${seed} right`));
  });
