// Checks `landform uses` in generated repositories whose references are known. It must list every user, and call no other
// block certain. It must also list every object that `plan -all -replace` changes. The cases in exceptions.mjs
// must fail as listed there.
//
// Usage: node tests/oracles/uses/oracle.mjs [FIRST-LAST] [--no-plans]
// Needs a build and Git. LANDFORM names the `bin/landform` of another one, and LANDFORM_DEV=1 runs the source instead.
import { execFileSync } from "node:child_process";
import { parseArgs } from "node:util";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { loadLandform } from "../../support/in-process.mjs";
import { compareWithList } from "../compare-with-list.mjs";
import { compareForm, compareSeed } from "./compare.mjs";
import { doubtedForms, failingSeeds } from "./exceptions.mjs";

const { values, positionals } = parseArgs({ options: { "no-plans": { type: "boolean" } }, allowPositionals: true });
const [first, last = first] = (positionals[0] ?? "1-40").split("-").map(Number);
const landform = await loadLandform(() => []);
const totals = { passes: 0, listed: 0, fails: 0 };
for (const { cases, example } of doubtedForms) await judge(doubtedForms, cases[0], (box) => compareForm(example, box));
for (let seed = first; seed <= last; seed++) {
  await judge(failingSeeds, seed, async (box) => {
    const { problems, counts } = await compareSeed(seed, box, values["no-plans"] ? { plans: 0 } : {});
    for (const [name, count] of Object.entries(counts)) totals[name] = (totals[name] ?? 0) + count;
    return problems;
  });
}
console.log(totals);
process.exitCode = totals.fails > 0 ? 1 : 0;

/** Run `compare` in an empty repository, and count the verdict on its problems. */
async function judge(exceptions, id, compare) {
  const directory = temporaryDirectory();
  execFileSync("git", ["init", "--quiet", directory]);
  const box = {
    run: (args, env) => landform(args, directory, { HOME: directory, PATH: process.env.PATH, ...env }),
    write: (files) => writeFiles(directory, files),
  };
  const { verdict, lines } = compareWithList(exceptions, id, await compare(box).catch((error) => [error.message]));
  totals[verdict]++;
  for (const line of lines) console.log(line);
  removeDirectory(directory);
}
