// Times `moves` against `plan` after a renaming, in turn, and prints the medians and their ratios.
// Usage: node bench/moves.mjs [INSTANCES=2000] [RUNS=5]
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { median } from "../tests/kit/median.mjs";

const landform = fileURLToPath(new URL("../bin/landform", import.meta.url));
const [count = 2000, runs = 5] = process.argv.slice(2).map(Number);

const block = (name, ...lines) => `resource "terraform_data" "${name}" {\n${lines.join("\n")}\n}\n`;
const times = (length, text) => Array.from({ length }, (_, index) => text(index)).join("");
const keyed = (length) =>
  `for_each = { for n in flatten([for a in range(${length / 100}) : range(a * 100, a * 100 + 100)]) : "k\${n}" => n }`;

/** Each gives the configuration before (`old`) and after (`new`). */
const renamings = {
  "a block of equal instances": (age) => block(age, `count = ${count}`),
  "separate blocks": (age) => times(count, (index) => block(`${age}${index}`, `input = "value ${index}"`)),
  "count to for_each, four deep": (age) =>
    times(4, (depth) => {
      const [repeat, key, value] =
        age === "old"
          ? [`count = ${count / 4}`, "count.index", "count.index"]
          : [keyed(count / 4), "each.key", "each.value"];
      return block(
        `r${depth}`,
        repeat,
        `triggers_replace = ${depth === 0 ? value : `terraform_data.r${depth - 1}[${key}].id`}`,
      );
    }),
};

function run(cwd, ...args) {
  const started = performance.now();
  const output = execFileSync(landform, [...args, "-no-color"], { cwd, encoding: "utf8", maxBuffer: 2 ** 30 });
  return { output, ms: performance.now() - started };
}

for (const [name, configuration] of Object.entries(renamings)) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-bench-"));
  try {
    writeFileSync(path.join(directory, "main.tf"), configuration("old"));
    run(directory, "apply", "-auto-approve");
    writeFileSync(path.join(directory, "main.tf"), configuration("new"));
    const pairs = Array.from({ length: runs }, () => [run(directory, "plan"), run(directory, "moves")]);
    if (!pairs[0][1].output.includes(`keep ${count} objects`)) throw new Error(`${name}: not every object is kept`);
    const [plan, moves] = [0, 1].map((at) => Math.round(median(pairs.map((pair) => pair[at].ms))));
    console.log(`${name}: plan ${plan} ms, moves ${moves} ms, ratio ${(moves / plan).toFixed(2)} (aim 3)`);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
