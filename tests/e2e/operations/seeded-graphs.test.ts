// @module-tag long
import { spawnSync } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";

const script = fileURLToPath(new URL("../../../oracles/unknowns/graphs.mjs", import.meta.url));

it("stays within the plan and skips only needless replacements, in seeded graphs", { timeout: 300_000 }, ({ skip }) => {
  skip(!haveTerraform, "needs terraform");
  const { stdout, stderr } = spawnSync(process.execPath, [script, "--control-every=5", "1-20"], { encoding: "utf8" });
  expect(stdout + stderr).toMatch(/^20 of 20 graphs are right\. 0 fail with the setting off too\.$/m);
  expect(stdout).toMatch(/^They avoided 1[23] of 13 needless replacements/m);
});
