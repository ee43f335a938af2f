import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import process from "node:process";
import { describe, expect, it } from "vitest";
import { landform } from "../../support/sandbox.js";

/** Switches between two sets of flags while new functions keep becoming hot enough to be optimized and inlined. */
const switching = `
const { setFlagsFromString } = require("node:v8");
const flags = process.argv.slice(1);
const sum = Array.from({ length: 20 }, (_, factor) => "a * " + factor).join(" + ");
for (let round = 0; round < 300; round++) {
  const hot = new Function("const inner = (a) => " + sum + " + " + round + "; return (a) => inner(a) + inner(a + 1);")();
  for (let call = 0; call < 20000; call++) {
    hot(call & 7);
    if (call % 20 === 0) setFlagsFromString(flags[(call / 20) % 2]);
  }
}`;

describe.skipIf(!process.versions.v8.startsWith("11.3."))("the V8 flags of the launcher (Node 20 only)", () => {
  it("can change while the optimizing compiler is at work", () => {
    const sets = Array.from(
      readFileSync(landform, "utf8").matchAll(/(?:tuned|defaults):\s+"(--.*)"/g),
      ([, set]) => set ?? "",
    );
    expect(sets).toHaveLength(2);
    const { status, stderr } = spawnSync(process.execPath, ["-e", switching, "--", ...sets], { encoding: "utf8" });
    expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  });
});
