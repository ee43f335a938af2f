// @module-tag long
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { haveTofu, sandbox } from "../support/sandbox.js";
import { seedGroups } from "../support/seed-groups.js";

const { LANDFORM_DEV, LANDFORM_TERRAFORM_1_15, LANDFORM_TEST_MIRROR } = process.env;
const script = fileURLToPath(new URL("../oracles/borrowed/oracle.mjs", import.meta.url));

for (const { seeds, tags } of seedGroups(["1"], ["2", "3"]))
  it.skipIf(!haveTofu || !LANDFORM_TERRAFORM_1_15 || !LANDFORM_TEST_MIRROR)(
    `the features of the seeds ${seeds} equal their owner and their rewriting, and can be removed (needs tofu, Terraform 1.15 and LANDFORM_TEST_MIRROR)`,
    { tags },
    async () => {
      const env = { LANDFORM_TERRAFORM_1_15, LANDFORM_TEST_MIRROR, ...(LANDFORM_DEV && { LANDFORM_DEV }) };
      const range = `${seeds[0]}-${seeds.at(-1)}`;
      const { stdout, stderr } = await sandbox().run([script, range], { program: process.execPath, env });
      expect(stdout + stderr).toBe(`${seeds.length} of ${seeds.length} configurations meet all three conditions.\n`);
    },
  );
