// @module-tag release
import { appendFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { haveSameTerraform } from "../../conformance/differential/terraform.js";
import { removeDirectory, temporaryDirectory } from "../../support/directories.mjs";
import { haveTofu } from "../../support/sandbox.js";
import { compareFileStack, installExternal } from "./compare-files.js";

const { LANDFORM_TEST_MIRROR: mirror, LANDFORM_TERRAFORM_1_15: newer, LANDFORM_CASE_LOG: log } = process.env;
/** For each reference. */
const stackCount = Number(process.env.LANDFORM_CASES ?? 8);
const firstSeed = Number(process.env.LANDFORM_SEED ?? 0);

const references = [
  { dialect: "terraform-1.11.4", executable: haveSameTerraform() && "terraform", registry: "registry.terraform.io" },
  { dialect: "terraform-1.15.5", executable: newer, registry: "registry.terraform.io" },
  { dialect: "tofu-1.11.5", executable: haveTofu && "tofu", registry: "registry.opentofu.org" },
];

/** A changed file takes an unchanged instance out of `for_each`. Terraform then hides it from other blocks, and fails. */
const knownDifferences = new Map([[87, ['.ending: terraform "apply fails", landform "applied"']]]);

for (const [offset, reference] of references.entries()) {
  const title = `random stacks with files (needs ${reference.dialect} and LANDFORM_TEST_MIRROR)`;
  describe.skipIf(!reference.executable || !mirror)(title, () => {
    let playground = "";
    beforeAll(() => {
      playground = temporaryDirectory();
      return installExternal(playground, mirror, reference);
    });
    afterAll(() => removeDirectory(playground));

    const seeds = Array.from({ length: stackCount }, (_, index) => firstSeed + index * references.length + offset);
    it.concurrent.each(seeds)("stack %i", async (seed) => {
      const { ending, differences } = await compareFileStack(seed, playground, reference);
      if (log) appendFileSync(log, `${[reference.dialect, ending, seed, ...differences].join("\t")}\n`);
      expect(differences).toEqual(knownDifferences.get(seed) ?? []);
    });
  });
}
