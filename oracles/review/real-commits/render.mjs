// Writes the comment, the summary and the page of each plan that plan.mjs has saved, to be read beside its commit.diff.
// It fails if a view has a planted credential that the full plan does not show. It needs no server.
// Usage: node oracles/review/real-commits/render.mjs LANDFORM PLANS VIEWS [PATTERN]
// PATTERN selects the files to write, such as `^tuning.*md`.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { writeFiles } from "../../../tests/kit/directories.mjs";
import { cleanEnvironment } from "../../drift/servers.mjs";
import { plantedEdits } from "./planted.mjs";

const [landform, plans, views] = process.argv.slice(2, 5).map((each) => path.resolve(each));
const only = new RegExp(process.argv[5] ?? "");
const flags = { md: "-markdown", txt: "-summary", html: "-html" };

for (const name of readdirSync(plans)) {
  const read = (file) => readFileSync(path.join(plans, name, file), "utf8");
  const options = {
    cwd: path.join(plans, name, "checkout", read("root")),
    env: cleanEnvironment(),
    maxBuffer: Infinity,
  };
  const credentials = plantedEdits.find((edit) => edit.name === name)?.credentials ?? [];
  for (const [extension, flag] of Object.entries(flags)) {
    const file = `${name}.${extension}`;
    if (!only.test(file)) continue;
    const view = execFileSync(landform, ["show", "-no-color", flag, "tfplan"], options).toString();
    writeFiles(views, { [file]: view });
    const leaks = credentials.filter(({ text }) => isRevealed(text, view, read("full.txt")));
    console.log(`${file}: ${view.split("\n").length} lines`, ...leaks.map(({ source }) => `\n  LEAK ${source}`));
    if (leaks.length > 0) process.exitCode = 1;
  }
}

/** A view may shorten or escape a credential, so any piece of ten characters counts, unless it is an ordinary word. */
function isRevealed(credential, view, fullPlan) {
  const pieces = (credential.match(/[\w+/-]{10}/g) ?? []).filter((piece) => /\d|[a-z][A-Z]/.test(piece));
  return pieces.some((piece) => view.includes(piece) && !fullPlan.includes(piece));
}
