// @module-tag long
import { execFile } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";

const script = fileURLToPath(new URL("../../oracles/rollouts/oracle.mjs", import.meta.url));

/** The single seeds have rare events, or have shown a fault. Without retries, reverts also meet unfinished waves. */
const runs = [
  ["--retries=0", "1-10", "34", "40", "42", "89", "93", "118", "173", "195", "284", "8011", "8062"],
  ["19", "21-24", "37", "7170", "8097", "8153", "8191"],
];
const events = [
  "first apply with no capacity",
  "first apply with slow boot",
  "first apply with bad image",
  "taint",
  "vanished node",
  "fresh checkout",
  "death",
  "late death",
  "failed check",
  "failed update with effect",
  "kill",
  "kill without a journal",
  "same command again",
  "refusal for an orphan",
  "retry",
  "refresh",
  "revert",
  "end of a hold",
  "repair with -target",
  "repair without waves",
];

async function runOracle(...args) {
  const running = promisify(execFile)(process.execPath, [script, ...args]);
  const { stdout, stderr } = await running.catch((failure) => failure);
  return stdout + stderr;
}

it.skipIf(!haveTerraform)("keeps a few seeded fleets up, and repairs them (needs terraform)", async () => {
  expect(await runOracle("19", "21-24")).toMatch(/^5 fleets: .*, 0 fail\.$/m);
});

it.skipIf(!haveTerraform)(
  "keeps seeded fleets up through every mishap and failure, and repairs them (needs terraform)",
  { timeout: 600_000, tags: ["release"] },
  async () => {
    let output = "";
    for (const args of runs) {
      const result = await runOracle(...args);
      expect(result).toMatch(/^\d+ fleets: .*, 0 fail\.$/m);
      output += result;
    }
    for (const event of events) expect(output).toMatch(new RegExp(`(^|, )${event}: `, "m"));
  },
);

it("finds too many members down without the rule", { timeout: 300_000 }, async () => {
  expect(await runOracle("--without-rule", "5")).toContain("5: too many members are down");
});
