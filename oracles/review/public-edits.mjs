// Makes the sixty single edits of edits.json, and compares each summary with the line that was edited.
// Usage: node oracles/review/public-edits.mjs CLONES [--print]
// CLONES has a folder for each of GoogleCloudPlatform/cloud-foundation-fabric (at 11c1d2488), kubernetes-sigs/metrics-server
// (5ed5d3a2), alphagov/govuk-infrastructure (d9b7454f), cds-snc/forms-terraform (d9e398e7) and
// cds-snc/notification-terraform (c446304c).
import { cpSync, readFileSync } from "node:fs";
import path from "node:path";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../tests/kit/directories.mjs";
import { loadLandform } from "../../tests/kit/in-process.mjs";
import { setups, standIn } from "./setups.mjs";

const clones = path.resolve(process.argv[2]);
const totals = { edits: 0, short: 0, namesFile: 0, namesLine: 0, certain: 0, omitted: 0, falseCause: 0 };
let code = "";
const landform = await loadLandform((sdk) => ({
  name: "google",
  version: "7.0.0",
  open: () => standIn(sdk, code).open(),
}));

for (const { setup, folder, edits } of JSON.parse(readFileSync(new URL("edits.json", import.meta.url)))) {
  for (const edit of edits) {
    const [, action, name, line] = /^(\w+) (.*):(\d+)$/.exec(edit);
    const file = `data/${name}`;
    const text = readFileSync(path.join(clones, folder, name), "utf8");
    const [main, variables = {}] = setups[setup]({ file, text, clones });
    code = main;
    const directory = temporaryDirectory({ "main.tf": main, "terraform.tfvars.json": JSON.stringify(variables) });
    cpSync(path.join(clones, folder), path.join(directory, "data"), { recursive: true });
    const run = async (...args) => {
      const result = await landform(args, directory, { LANDFORM_DIALECT: "terraform-1.15" });
      if (result.code !== 0) throw new Error(`${edit}: ${result.stderr}`);
      return result.stdout;
    };
    await run("init");
    await run("apply", "-auto-approve");
    const { edited, value } = applyEdit(text, action, Number(line));
    writeFiles(directory, { [file]: edited });
    const summary = await run("plan", "-summary");
    const verdict = judge(summary, { file, line, value, action });
    for (const [key, holds] of Object.entries(verdict)) totals[key] += Number(holds);
    const isMiss = !verdict.short || !verdict.namesFile || verdict.omitted || verdict.falseCause;
    if (isMiss || process.argv.includes("--print"))
      console.log(`${isMiss ? "MISS" : "ok"} ${edit}\n${entryLines(summary).join("\n")}`);
    removeDirectory(directory);
  }
}
console.log(totals);
process.exitCode = Number(totals.short < 54 || totals.namesFile < 54 || totals.omitted + totals.falseCause > 0);

/** A bool is flipped, a final number goes up by one, and any other text gets an ending. */
function applyEdit(text, action, line) {
  const lines = text.split("\n");
  const [whole, start, old, end] = /^(.*?)(\w+)(\W*)$/.exec(lines[line - 1]);
  const next = { true: "false", false: "true" }[old] ?? (/^\d+$/.test(old) ? String(Number(old) + 1) : `${old}New`);
  lines.splice(line - 1, 1, ...{ change: [start + next + end], add: [start + next + end, whole], delete: [] }[action]);
  return { edited: lines.join("\n"), value: action === "delete" ? old : next };
}

function entryLines(summary) {
  return summary.split("\n").filter((line) => /^[-+ ].*\S/.test(line));
}

function judge(summary, { file, line, value, action }) {
  const lines = entryLines(summary);
  const objects = lines.filter((each) => /^ *[-+~/]+ /.test(each));
  const places = lines.filter((each) => /^ +\S+\.\w+(?::\d+)? {2}/.test(each)).map((each) => each.trim());
  const certain = places.filter((each) => !each.includes("may be the cause"));
  const isTrue = (place) => place.startsWith(action === "delete" ? file : `${file}:${line} `);
  // Fabric turns some bools into other words, blocks or objects, so any of these counts for a bool.
  const shows = (each) =>
    each.includes(value.slice(-12)) || (/^(?:true|false)$/.test(value) && / [→+-] [\w"{]/.test(each));
  return {
    edits: true,
    short: objects.length > 0 && lines.length <= 3 * objects.length,
    namesFile: places.some((place) => place.startsWith(file)),
    namesLine: places.some((place) => place.startsWith(`${file}:${line} `)),
    certain: certain.some(isTrue),
    omitted: !objects.some(shows),
    falseCause: !certain.every(isTrue),
  };
}
