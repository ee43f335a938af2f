// @module-tag long
import { spawnSync } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { seedGroups } from "../../support/seed-groups.js";

const script = fileURLToPath(new URL("../../oracles/picture/oracle.mjs", import.meta.url));
/** Together they have every variation of the form, every kind of backend and link, and every part that can drift. */
const groups = seedGroups(["2", "4"], ["5", "6", "7", "10"]);

for (const { seeds, tags } of groups)
  it(`selects or names every environment whose plan changes, for seeds ${seeds}`, { timeout: 600_000, tags }, () => {
    const { stdout, stderr } = spawnSync(process.execPath, [script, ...seeds], { encoding: "utf8" });
    expect(stdout + stderr).toBe(`${seeds.length} of ${seeds.length} repositories are right.\n`);
  });
