import { spawnSync } from "node:child_process";
import path from "node:path";
import { expect, it } from "vitest";
import { gainsFromTuning } from "../../../bin/v8-flags.js";
import { repository } from "../../support/library-program.js";
import { sandbox } from "../../support/sandbox.js";

it.each([
  { line: "plan -out=p", want: true },
  { line: "validate", want: true },
  { line: "init", want: false },
  { line: "show -summary p", want: true },
  { line: "show -json", want: false },
  { line: "show -json p", want: true },
  { line: "find", want: true },
  { line: "graph -all", want: true },
  { line: "test", want: true },
  { line: "plan -watch", want: false },
  { line: "plan --watch=true", want: false },
  { line: "server", want: false },
  { line: "worker", want: false },
  { line: "lsp", want: false },
])("tunes V8 for $line: $want", ({ line, want }) => {
  const argv = line.split(" ");
  expect(gainsFromTuning(argv[0], argv)).toBe(want);
});

/** Switches the flags while new functions keep becoming hot enough to be optimized and inlined. */
const switching = `
const { cachedDataVersionTag } = require("node:v8");
const { tuneV8, withDefaultFlags } = require(process.argv[2]);
const before = cachedDataVersionTag();
tuneV8();
const sum = Array.from({ length: 20 }, (_, factor) => "a * " + factor).join(" + ");
for (let round = 0; round < 20; round++) {
  const hot = new Function("const inner = (a) => " + sum + " + " + round + "; return (a) => inner(a) + inner(a + 1);")();
  for (let call = 0; call < 50000; call++) {
    hot(call & 7);
    if (call % 500 === 0) withDefaultFlags(() => hot(call));
  }
}
const isTuned = cachedDataVersionTag() !== before;
console.log(JSON.stringify({ isTuned, acceptsCaches: withDefaultFlags(cachedDataVersionTag) === before }));`;

it("changes the flags while V8 compiles, and restores them for code caches", () => {
  const script = path.join(sandbox({ "switching.cjs": switching }).directory, "switching.cjs");
  const flags = path.join(repository, "bin", "v8-flags.js");
  expect(spawnSync(process.execPath, [script, flags], { encoding: "utf8" })).toMatchObject({
    status: 0,
    stderr: "",
    stdout: '{"isTuned":true,"acceptsCaches":true}\n',
  });
});
