// The processor time of a program that imports the library, beside that of another build. Needs `npm run build` and bash.
//
//   node tests/bench/library-import.mjs OTHER_PACKAGE [RUNS]
//
// OTHER_PACKAGE is the folder of a built clone or an installed release. The two take turns, and the figures are medians.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { measure } from "./measure-script.mjs";

const [other, runs = "15"] = process.argv.slice(2);
if (other === undefined) throw new Error("Usage: node tests/bench/library-import.mjs OTHER_PACKAGE [RUNS]");

const programs = {
  import: 'import "landform";',
  "import and plan one resource": `import { open } from "landform";
const plan = await (await open({ directory: "." })).plan();
if (plan.changes.length !== 1) throw new Error("The plan should have one change.");`,
};

const scratch = mkdtempSync(path.join(tmpdir(), "landform-import-"));

function projectWith(installation) {
  const project = mkdtempSync(path.join(scratch, "project-"));
  mkdirSync(path.join(project, "node_modules"));
  symlinkSync(path.resolve(installation), path.join(project, "node_modules", "landform"));
  writeFileSync(path.join(project, "main.tf"), 'resource "terraform_data" "a" {}\n');
  return project;
}

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

try {
  const projects = [path.join(import.meta.dirname, "..", ".."), other].map(projectWith);
  for (const [title, program] of Object.entries(programs)) {
    const seconds = projects.map(() => []);
    for (const project of projects) writeFileSync(path.join(project, "program.mjs"), program);
    for (let run = 0; run < Number(runs); run++) {
      for (const [side, project] of projects.entries()) {
        seconds[side].push((await measure(project, `"${process.execPath}" program.mjs`)).cpu);
      }
    }
    const [ours, theirs] = seconds.map(median);
    console.log(`${title}: ${ours.toFixed(3)} s against ${theirs.toFixed(3)} s, ratio ${(ours / theirs).toFixed(2)}`);
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
