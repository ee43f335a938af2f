// Plans random repositories whose roots share quotas, in virtual time, beside Terragrunt's order.
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { importSource } from "../support/import-source.mjs";
import { median } from "../support/median.mjs";
import { cases } from "./shared-quotas/virtual-cases.mjs";

const { values: options } = parseArgs({
  options: {
    cases: { type: "string", default: Object.keys(cases).join() },
    seeds: { type: "string", default: "20" },
    from: { type: "string", default: "2001" },
    record: { type: "string" },
    help: { type: "boolean", default: false },
  },
});
const caseNames = options.cases.split(",");

if (options.help || !caseNames.every((name) => name in cases)) {
  console.log(`Usage: node tests/bench/virtual-roots.mjs [OPTION]...
  --cases NAME,..      Any of ${Object.keys(cases).join(", ")}.
  --seeds N            How many repositories of each case. The default is 20.
  --from SEED          The first seed. The default is 2001. Tune only on seeds below 100.
  --record DIRECTORY   Store the times of Terragrunt's order, and of the release in this clone, after npm ci.`);
  process.exit(options.help ? 0 : 1);
}

const recording = new URL("shared-quotas/recorded.json", import.meta.url);
const seeds = Array.from({ length: Number(options.seeds) }, (_, at) => Number(options.from) + at);
const tests = fileURLToPath(new URL("..", import.meta.url));

/** The measurements, on the source in `clone`. */
function load(clone) {
  function resolveId(source, importer = "") {
    if (source.endsWith(".node")) return false;
    if (source === "@landform/provider-protocol" && importer.endsWith("open-providers.ts"))
      return path.join(tests, "bench/shared-quotas/plugins-in-memory.mjs");
    const isProduct = importer.startsWith(tests) && /^@?landform\b/.test(source);
    return isProduct ? this.resolve(source, path.resolve(clone, "package.json")) : undefined;
  }
  return importSource("tests/bench/shared-quotas/virtual-roots.mjs", [{ name: "plugins-in-memory", resolveId }]);
}

async function record() {
  const { measurePeer, measureOwn } = await load(options.record);
  const recorded = {};
  for (const name of caseNames) {
    recorded[name] = {};
    for (const seed of seeds)
      recorded[name][seed] = {
        peer: await measurePeer(cases[name], seed),
        release: await measureOwn(cases[name], seed),
      };
  }
  writeFileSync(
    recording,
    JSON.stringify(recorded, (key, value) => (key === "seconds" ? Number(value.toFixed(1)) : value)),
  );
}

function cellsOf(results) {
  const ratios = (side, other) => results.map((result) => result[side].seconds / result[other].seconds);
  const refused = (side) => Math.round(results.reduce((sum, result) => sum + result[side].refused, 0) / results.length);
  const cell = (side) => `${median(ratios(side, "peer")).toFixed(2)} (${refused(side)})`;
  const first = [
    `${median(results.map(({ peer }) => peer.seconds)).toFixed(0)} s (${refused("peer")})`,
    median(ratios("least", "peer")).toFixed(2),
    cell("now"),
  ];
  if (results.some(({ release }) => release === undefined)) return first;
  const changes = ratios("now", "release");
  return [...first, cell("release"), changes.filter((ratio) => ratio > 1.1).length, Math.max(...changes).toFixed(2)];
}

async function compare() {
  const { leastSeconds, measurePeer, measureOwn } = await load(path.dirname(tests));
  const recorded = JSON.parse(readFileSync(recording, "utf8"));
  console.log("Median ratios to Terragrunt's order, with the mean number of refused requests.\n");
  console.log(
    "| Case | Terragrunt's order | The quotas' limit | Now | Release | A tenth slower than it | Worst ratio to it |",
  );
  console.log("|---|--:|--:|--:|--:|--:|--:|");
  for (const name of caseNames) {
    const results = [];
    for (const seed of seeds) {
      const others = recorded[name]?.[seed] ?? { peer: await measurePeer(cases[name], seed) };
      results.push({
        ...others,
        least: { seconds: leastSeconds(cases[name], seed) },
        now: await measureOwn(cases[name], seed),
      });
    }
    console.log(`| ${[name, ...cellsOf(results)].join(" | ")} |`);
  }
}

await (options.record === undefined ? compare() : record());
