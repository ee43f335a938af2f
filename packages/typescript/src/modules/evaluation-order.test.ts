// Node is the oracle: the files of a graph, and the microtasks that they start, run in the same order.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { createLoader } from "../index.js";

const size = 7;
const waits = ["await 0;", "await 0; await 0;", "await 0; await 0; await 0; await 0;"];
const file = fc.record({
  imports: fc.uniqueArray(fc.nat(size - 1), { maxLength: 3 }),
  wait: fc.constantFrom("", "", "", "", ...waits),
  hasMicrotask: fc.boolean(),
  isScript: fc.nat(7).map((n) => n === 3),
});

/** `LANDFORM_MODULE_SEEDS=1000+500` runs 500 graphs of the seed 1000. */
const [seed = 0, numRuns = 40] = process.env.LANDFORM_MODULE_SEEDS?.split("+").map(Number) ?? [];

function write(directory: string, name: string, graph): void {
  const nameOf = (index: number) => `${name}-${index}.${graph[index].isScript ? "cjs" : "mjs"}`;
  const declare = (imports: number[]) => imports.map((each) => `import "./${nameOf(each)}";`).join("\n");
  for (const [index, { imports, wait, hasMicrotask, isScript }] of graph.entries()) {
    const log = (event: string) => `log.push("${event}${index}")`;
    const start = `${log("s")}; ${hasMicrotask ? `Promise.resolve().then(() => ${log("m")});` : ""}`;
    const text = isScript
      ? `const log = require("./${name}-log.cjs"); ${start}`
      : `import log from "./${name}-log.cjs";\n${declare(imports)}\n${start} ${wait} ${log("e")};`;
    writeFileSync(path.join(directory, nameOf(index)), text);
  }
  writeFileSync(path.join(directory, `${name}-log.cjs`), "module.exports = [];");
  const main = `import log from "./${name}-log.cjs";\n${declare([0, 1, 2])}\nexport default log.join();`;
  writeFileSync(path.join(directory, `${name}.mjs`), main);
}

it(`runs ${numRuns} generated graphs in Node's order`, { timeout: 3_600_000 }, async () => {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-order-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const graphs = fc.sample(fc.array(file, { minLength: size, maxLength: size }), { seed, numRuns });
  for (const [index, graph] of graphs.entries()) write(directory, `g${index}`, graph);
  const code = `for (let i = 0; i < ${numRuns}; i++) console.log((await import("./g" + i + ".mjs")).default);`;
  const { stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", code], { cwd: directory });
  const got = [];
  for (const index of graphs.keys()) {
    const loader = await createLoader({ awaitsBackgroundWork: true, env: {} });
    const loaded = await loader.load(path.join(directory, `g${index}.mjs`), { what: "The file", timeoutMs: 60_000 });
    got.push(loaded.value?.default ?? loaded.diagnostics[0]?.detail);
  }
  expect(got).toEqual(String(stdout).trim().split("\n"));
});
