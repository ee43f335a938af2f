// @module-tag long
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../support/directories.mjs";

const checker = fileURLToPath(new URL("../../scripts/check-script-imports.ts", import.meta.url));

function check(script: string) {
  const directory = temporaryDirectory({ "script.mjs": script, "other.mjs": "export const kept = 1;" }, onTestFinished);
  return spawnSync(process.execPath, [checker, directory], { encoding: "utf8" });
}

it("accepts a script whose imports exist", () => {
  const script =
    'import { kept } from "./other.mjs"; const { median: m } = await importSource("tests/support/median.mjs");';
  expect(check(script)).toMatchObject({ status: 0, stderr: "" });
});

it.each([
  'import "./gone.mjs";',
  'import "gone";',
  'import { gone } from "./other.mjs";',
  'const { kept, gone } = await import("./other.mjs");',
  'const { gone } = await importSource("tests/support/median.mjs");',
  'const all = await importSource("tests/support/gone.ts");',
])("refuses %s", (script) => {
  expect(check(script)).toMatchObject({ status: 1, stderr: expect.stringMatching(/ERROR.*gone/) });
});
