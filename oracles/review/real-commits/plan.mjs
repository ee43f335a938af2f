// Plans forty real commits with refresh and real providers, and saves each plan with its checkout for render.mjs.
// Usage: node oracles/review/real-commits/plan.mjs LANDFORM CLONES PLANS [PATTERN]
// CLONES has a clone of each repository in repositories.mjs. It needs the tools of .ci/install-tools.
// The code is other people's, so run it with loopback only: `unshare -n`, then `ip link set lo up`.
import { execFile, execFileSync } from "node:child_process";
import { cpSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { temporaryDirectory, writeFiles } from "../../../tests/kit/directories.mjs";
import { cleanEnvironment } from "../../drift/servers.mjs";
import { plantedEdits } from "./planted.mjs";
import { repositories } from "./repositories.mjs";
import { startServices } from "./services.mjs";

const [landform, clones, plans] = process.argv.slice(2, 5).map((each) => path.resolve(each));
const only = new RegExp(process.argv[5] ?? "");
const services = await startServices();
const home = temporaryDirectory({
  rc: `provider_installation {\n  filesystem_mirror { path = "${process.env.LANDFORM_TEST_MIRROR}" }\n}\n`,
});
const env = { ...cleanEnvironment(), ...services.env, HOME: home, TF_CLI_CONFIG_FILE: path.join(home, "rc") };
const run = (cwd, ...args) => promisify(execFile)(landform, args, { cwd, env, maxBuffer: Infinity });

const series = repositories.filter(({ name }) => only.test(name)).map(planCommits);
if (only.test("planted")) series.push(planPlanted());
await Promise.all(series.map((each) => each.catch(reportFailure)));
services.close();

async function planCommits({ name, last, count, tuning, paths, root, adapt, files, firstTargets = [] }) {
  const git = (...args) => execFileSync("git", args, { cwd: path.join(clones, path.basename(name)), encoding: "utf8" });
  const lines = (...args) =>
    git(...args)
      .trim()
      .split("\n");
  const commits = lines("rev-list", "--first-parent", "--reverse", `-${count + 1}`, last, "--", ...paths);
  const checkout = temporaryDirectory();
  const directory = path.join(checkout, root);
  let previous = "4b825dc642cb6eb9a060e54bf8d69288fbee4904"; // Git's empty tree
  for (const [index, commit] of commits.entries()) {
    const range = [previous, commit, "--", ...paths];
    for (const line of lines("diff", "--name-status", "--no-renames", ...range)) {
      const [status, file] = line.split("\t");
      const text = status === "D" ? null : git("show", `${commit}:${file}`);
      writeFiles(checkout, { [file]: text !== null && file.endsWith(".tf") ? adapt(text, services) : text });
    }
    writeFiles(directory, files);
    await run(directory, "init");
    if (index === 0) {
      for (const target of firstTargets) await run(directory, "apply", "-auto-approve", `-target=${target}`);
      await run(directory, "apply", "-auto-approve");
    } else {
      const label = [name.split("-").at(-1), String(index).padStart(2, "0"), commit.slice(0, 7)].join("-");
      await savePlan(`${index <= tuning ? "tuning" : "untuned"}-${label}`, checkout, root, git("diff", ...range));
      // Some commits are invalid. The next one is then compared with the last that was applied.
      if (!(await run(directory, "apply", "tfplan").catch(({ message }) => console.log(message)))) continue;
    }
    previous = commit;
  }
}

async function planPlanted() {
  const directory = temporaryDirectory(plantedEdits[0].before);
  await run(directory, "init");
  for (const { name, before, after } of plantedEdits) {
    writeFiles(directory, before);
    await run(directory, "apply", "-auto-approve");
    writeFiles(directory, after);
    await savePlan(name, directory, ".", "");
  }
}

async function savePlan(name, checkout, root, diff) {
  const { stdout } = await run(path.join(checkout, root), "plan", "-no-color", "-out=tfplan");
  const folder = path.join(plans, name);
  rmSync(folder, { recursive: true, force: true });
  cpSync(checkout, path.join(folder, "checkout"), { recursive: true });
  writeFiles(folder, { root, "commit.diff": diff, "full.txt": stdout });
  console.log(name, /^(?:Plan:|No changes).*/m.exec(stdout)?.[0]);
}

function reportFailure({ message }) {
  console.error(message);
  process.exitCode = 1;
}
