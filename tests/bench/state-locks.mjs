// Times `state locks -all` against `state list -all`, which it may not exceed. Every tenth root is frozen.
// Usage: node tests/bench/state-locks.mjs [ROOTS=100] [RUNS=5]
// The states are in a local stand-in for an `oci` bucket, with ten objects each.
import { runLandform, servers } from "../support/backends.mjs";
import { temporaryDirectory } from "../support/directories.mjs";
import { median } from "../support/median.mjs";

const [count = 100, runs = 5] = process.argv.slice(2).map(Number);
const server = await servers.oci();
const names = Array.from({ length: count }, (_, index) => `r${index}`);
const objects = 'resource "terraform_data" "item" { count = 10 }\n';
const directory = temporaryDirectory(
  Object.fromEntries(names.map((name) => [`${name}/main.tf`, server.block(name) + objects])),
);
const env = { ...server.env, LANDFORM_DIALECT: "terraform-1.15" };

async function secondsOf(line, wanted) {
  const start = performance.now();
  const { stdout } = await runLandform(line.split(" "), directory, env);
  if (!wanted.test(stdout)) throw new Error(`${line} printed:\n${stdout.slice(-2000)}`);
  return (performance.now() - start) / 1000;
}

try {
  await runLandform(["init", "-all"], directory, env);
  await runLandform(["apply", "-all", "-auto-approve"], directory, env);
  await secondsOf("state locks -all -root=*0 -freeze=benchmark", /r0: frozen/);
  const pairs = [];
  for (let run = 0; run < runs; run++)
    pairs.push([await secondsOf("state list -all", /item\[9\]/), await secondsOf("state locks -all", /benchmark/)]);
  const [list, locks] = median(pairs, ([first, second]) => second / first);
  const figures = `state list -all ${list.toFixed(2)} s, state locks -all ${locks.toFixed(2)} s`;
  console.log(`${count} roots: ${figures}, ratio ${(locks / list).toFixed(2)}`);
} finally {
  server.close();
}
