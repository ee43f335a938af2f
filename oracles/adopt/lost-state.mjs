// Applies eight public modules to moto with Terraform, deletes the state, and compares what `adopt` finds with it.
// Usage: node oracles/adopt/lost-state.mjs [STEP...]   (steps: fill, adopt; both by default)
// It needs what accounts.mjs needs.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { lostModules } from "./cases.mjs";
import { emptyMoto, landform, objectsInState, root, run, sources, terraform, timeOf, withMoto } from "./moto.mjs";

const steps = process.argv.length > 2 ? process.argv.slice(2) : ["fill", "adopt"];

async function fill(top) {
  await emptyMoto();
  const directory = root(top, "modules", { "calls.tf": lostModules.replaceAll("SOURCES", sources) });
  const { stderr } = run(directory, terraform, ["apply", "-auto-approve", "-no-color"], { mayFail: true });
  for (const [error] of stderr.matchAll(/^Error: .{0,200}/gm)) console.log(error);
  writeFileSync(path.join(top, "lost.json"), JSON.stringify(objectsInState(directory)));
  rmSync(path.join(directory, "terraform.tfstate"));
}

/** Whether an import ID, or a name, consists of the object's own values. */
function isOf(values, { id, name }) {
  const own = JSON.stringify(values);
  const text = id ?? name;
  return text === values.id || text.split(/[_/,|]|:(?=[^:]*$)/).every((part) => own.includes(part));
}

function adopt(top) {
  const lost = JSON.parse(readFileSync(path.join(top, "lost.json"), "utf8"));
  const result = run(path.join(top, "modules"), landform, ["adopt", "-json"]);
  const { objects, skipped, creations } = JSON.parse(result.stdout);
  const counts = { proved: 0, offered: 0, "offered among several": 0, wrong: 0, missed: 0 };
  for (const { address, values } of lost) {
    const at = (list) => list.find((each) => each.address === address);
    const match = at(creations.matches);
    const found = match?.objects ?? objects.filter((each) => each.address === address);
    let outcome = "proved";
    if (found.length === 0) outcome = "missed";
    else if (!found.some((each) => isOf(values, each))) outcome = "wrong";
    else if (match) outcome = match.ambiguous ? "offered among several" : "offered";
    counts[outcome]++;
    const reason = at([...skipped, ...creations.unchecked])?.reason ?? found.map(({ name }) => name).join(", ");
    if (outcome !== "proved" && outcome !== "offered") console.log(`  ${outcome}: ${address}: ${reason}`);
  }
  const summary = Object.entries(counts).map(([outcome, count]) => `${count} ${outcome}`);
  console.log(`Of ${lost.length} objects, ${summary.join(", ")}. ${timeOf(result)}`);
}

await withMoto(async (top) => {
  if (steps.includes("fill")) await fill(top);
  if (steps.includes("adopt")) adopt(top);
});
