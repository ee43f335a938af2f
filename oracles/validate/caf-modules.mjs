// Compares the diagnostics of `validate` with OpenTofu's, for a seeded sample of the modules of aztfmod/terraform-azurerm-caf.
//
// The azurerm provider is slow to start, so one root calls many modules and gives them unknown values. The sample is drawn from
// the modules whose providers are in the mirror, and that expect no aliased provider. azurecaf has a stand-in.
//
// Usage: node oracles/validate/caf-modules.mjs [--seed=1] [--count=100] [--per-root=50] CLONE MIRROR
//   MIRROR  An unpacked mirror with azurerm 3, azuread 2, external, local, null, random, time and tls, under registry.opentofu.org.
// Needs tofu and a build. LANDFORM names another executable.
// The modules are other people's code, so run this with loopback only, as under `unshare -n`.
import { execFile, execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { temporaryDirectory } from "../../tests/kit/directories.mjs";
import { importSource } from "../../tests/kit/import-source.mjs";
import { createRandom } from "../../tests/kit/random.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "100" },
    "per-root": { type: "string", default: "50" },
  },
});
if (positionals.length !== 2) throw new Error("Give the clone and the mirror.");
const [modules, mirror] = [path.resolve(positionals[0], "modules"), path.resolve(positionals[1])];
const landform = process.env.LANDFORM ?? fileURLToPath(new URL("../../bin/landform", import.meta.url));
const version = JSON.parse(execFileSync("tofu", ["version", "-json"], { encoding: "utf8" })).terraform_version;

const { serveAzurecaf } = await importSource("oracles/validate/azurecaf.mjs");
const azurecaf = await serveAzurecaf();
const env = { ...process.env, ...azurecaf.env, LANDFORM_DIALECT: `tofu-${version}` };

const files = readdirSync(modules, { recursive: true }).filter((name) => name.endsWith(".tf"));
const all = [...new Set(files.map((name) => path.dirname(name)))].sort();
const usable = all.filter((directory) => canRun(directory));
const sample = createRandom(Number(options.seed)).shuffled(usable).slice(0, Number(options.count));
console.log(`OpenTofu ${version}: ${sample.length} of ${usable.length} usable modules, of ${all.length} in all.`);

let differences = 0;
for (let start = 0; start < sample.length; start += Number(options["per-root"])) {
  const group = sample.slice(start, start + Number(options["per-root"]));
  const [want, got] = [await diagnosticsOf("tofu", group), await diagnosticsOf(landform, group)];
  const different = [...onlyIn(want, got, "OpenTofu"), ...onlyIn(got, want, "landform")];
  const errors = [...want].filter((line) => line.startsWith("error")).length;
  console.log(
    `${group.length} modules: ${errors} errors and ${want.size - errors} warnings, ${different.length} differences.`,
  );
  for (const line of different) console.log(`  ${line}`);
  differences += different.length;
}
await azurecaf.close();
process.exit(differences === 0 ? 0 : 1);

function onlyIn(lines, others, tool) {
  return [...lines].filter((line) => !others.has(line)).map((line) => `only ${tool}: ${line}`);
}

function textOf(directory) {
  const own = files.filter((name) => path.dirname(name) === directory);
  const text = own.map((name) => readFileSync(path.join(modules, name), "utf8")).join("\n");
  return text.replaceAll(/^\s*\/\*[\s\S]*?\*\//gm, "");
}

function canRun(directory) {
  const text = textOf(directory);
  const captured = (pattern) => Array.from(text.matchAll(pattern), ([, first]) => first);
  const isInstalled = (type) =>
    ["azurecaf", "terraform"].includes(type) || existsSync(path.join(mirror, "registry.opentofu.org/hashicorp", type));
  const needsMore = /configuration_aliases|azure\/azapi/i.test(text);
  const called = captured(/^\s*source\s*=\s*"(\.[^"]*)"/gm).map((source) => path.join(directory, source, "."));
  return !needsMore && captured(/^(?:resource|data) "([a-z]+)/gm).every(isInstalled) && called.every(canRun);
}

function callOf(directory, index) {
  const names = Array.from(textOf(directory).matchAll(/^variable\s+"?([\w-]+)/gm), ([, name]) => name);
  const inputs = names.map((name) => `  ${name} = var.unknown\n`).join("");
  return `module "m${index}" {\n  source = "./modules/${directory}"\n${inputs}}\n`;
}

function run(program, argv, cwd) {
  return new Promise((resolve) => {
    execFile(program, argv, { cwd, env, maxBuffer: 2 ** 28 }, (error, stdout, stderr) =>
      resolve({ error, stdout, stderr }),
    );
  });
}

async function diagnosticsOf(program, group) {
  // This mistake is reported only if validation gets past loading.
  const control = 'output "control" { value = local.none }\n';
  const root = temporaryDirectory({ "main.tf": `${control}variable "unknown" {}\n${group.map(callOf).join("")}` });
  symlinkSync(modules, path.join(root, "modules"));
  const init = await run(program, ["init", "-no-color", `-plugin-dir=${mirror}`], root);
  if (init.error) throw new Error(`${program} could not initialize:\n${init.stderr}`);
  const { diagnostics } = JSON.parse((await run(program, ["validate", "-json"], root)).stdout);
  const placeOf = (range) => (range ? `${range.filename}:${range.start.line}` : "");
  const others = diagnostics.filter(({ range }) => placeOf(range) !== "main.tf:1");
  const lines = others.map(({ severity, summary, range }) => `${severity} ${placeOf(range)} ${summary}`);
  if (others.length === diagnostics.length) throw new Error(`${program} did not validate:\n${lines.join("\n")}`);
  return new Set(lines);
}
