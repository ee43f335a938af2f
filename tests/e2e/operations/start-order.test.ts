// @module-tag long
import { execFile } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";

const script = fileURLToPath(new URL("../../oracles/start-order/oracle.mjs", import.meta.url));

async function compare(...args) {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [script, ...args]).catch((failure) => failure);
  return stdout + stderr;
}

it("loses no more of 12 renamed objects than Terraform", { timeout: 300_000 }, async ({ skip }) => {
  skip(!haveTerraform, "needs terraform");
  expect(await compare("--sizes=12", "--case=earlier")).toContain("2 cases, 0 worse than Terraform.");
});

it("keeps a replaced object down no longer than Terraform", { timeout: 600_000, tags: ["release"] }, async ({
  skip,
}) => {
  skip(!haveTerraform, "needs terraform");
  expect(await compare("--runs=5", "--case=outage")).toContain("2 cases, 0 worse than Terraform.");
});
