// Scripted applies by Terraform and landform in turn, in a Git repository, with a pull after each.
import { execFileSync } from "node:child_process";
import { writeFiles } from "../../support/directories.mjs";
import { createRandom } from "../../support/random.mjs";

/** How landform's applies differ, in turn. Every way also makes one to three edits. */
const ways = ["in many writes", "from a saved plan", "with uncommitted edits", "plainly", "after another's plan"];

/**
 * Returns each apply's `tool`, the `commit` and `isDirty` that it should be noted with, and the `state` after it.
 * `tools.terraform` and `tools.landform` take a command line and more variables, and resolve to what it has printed.
 */
export async function playApplies({ directory, block, tools, seed, count }) {
  const random = createRandom(seed);
  const env = { PATH: process.env.PATH, HOME: directory };
  const git = (line) => execFileSync("git", line.split(" "), { cwd: directory, env, encoding: "utf8" }).trim();
  const commit = () => {
    git("add main.tf landform.hcl");
    git("-c user.name=t -c user.email=t@example.com commit --quiet --allow-empty --message=edit");
    return git("rev-parse HEAD");
  };
  const objects = new Map();
  const applies = [];
  git("init --quiet");
  for (let step = 0; step < count; step++) {
    const tool = step % 2 === 0 ? "terraform" : "landform";
    const way = tool === "landform" ? ways[((step - 1) / 2) % ways.length] : "plainly";
    edit(objects, random, step);
    writeFiles(directory, { "main.tf": block + [...objects].map(resourceOf).join("") + outputOf(objects) });
    if (step === 0) await tools.terraform("init");
    const isDirty = way === "with uncommitted edits";
    const planned = isDirty ? git("rev-parse HEAD") : commit();
    if (way === "after another's plan") await tools.terraform("plan");
    if (way === "from a saved plan") {
      await tools.landform("plan -out=saved");
      commit();
      await tools.landform("apply saved");
    } else {
      const journal = way === "in many writes" && { LANDFORM_REMOTE_JOURNAL: "snapshots" };
      await tools[tool]("apply -auto-approve -parallelism=1", { ...journal });
    }
    applies.push({ tool, commit: planned, isDirty, state: JSON.parse(await tools.terraform("state pull")) });
  }
  return applies;
}

/** Each edit is of another object, so that none undoes the last. With two values, later applies often revert it. */
function edit(objects, random, step) {
  const names = random.shuffled(["a", "b", "c", "d", "e", "f", "g", "h"]).slice(0, 1 + random.below(3));
  for (const name of names) {
    const before = objects.get(name);
    const kind = before === undefined ? "add" : random.pick(["change", "change", "replace", "resize", "remove"]);
    if (kind === "add") objects.set(name, { size: "small", count: 1 + random.below(2), generation: step });
    if (kind === "change") objects.set(name, { ...before, size: before.size === "small" ? "large" : "small" });
    if (kind === "replace") objects.set(name, { ...before, generation: step });
    if (kind === "resize") objects.set(name, { ...before, count: (before.count % 3) + 1 });
    if (kind === "remove") objects.delete(name);
  }
}

function resourceOf([name, { size, count, generation }]) {
  return `resource "terraform_data" "${name}" {
  count            = ${count}
  input            = "${size}"
  triggers_replace = ${generation}
}
`;
}

function outputOf(objects) {
  return objects.size === 0 ? "" : `output "names" { value = "${[...objects.keys()].sort().join("")}" }\n`;
}
