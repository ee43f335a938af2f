// @module-tag long
import { execFile } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";

const script = fileURLToPath(new URL("../../../oracles/rollouts/oracle.mjs", import.meta.url));

async function runOracle(...args) {
  const running = promisify(execFile)(process.execPath, [script, ...args]);
  const { stdout, stderr } = await running.catch((failure) => failure);
  return stdout + stderr;
}

it.skipIf(!haveTerraform)(
  "keeps seeded fleets up through failed checks, kills and reverts (needs terraform)",
  { timeout: 600_000 },
  async () => {
    const output = await runOracle("1-14", "195", "284");
    expect(output).toMatch(/^16 fleets: 16 hold, 0 fail\.$/m);
    for (const event of ["failed check", "kill", "kill without a journal", "revert"])
      expect(output).toContain(`${event}: `);
  },
);

it("finds too many members down without the rule", { timeout: 300_000 }, async () => {
  expect(await runOracle("--without-rule", "1")).toContain("1: too many members are down");
});
