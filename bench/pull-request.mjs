// Times `ci plan` for a pull request that touches one of many roots, against planning that root and its dependents by name.
// Usage: node bench/pull-request.mjs [ROOTS=200] [RUNS=3]. Needs `gitea` and `git` on the PATH.
// Each `ci plan` starts in a new shallow clone, so it also initializes. The other plan runs in a clone that is initialized.
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { startForge } from "../tests/kit/deployment/forge.mjs";
import { temporaryDirectory } from "../tests/kit/directories.mjs";
import { median } from "../tests/kit/median.mjs";

const landform = fileURLToPath(new URL("../bin/landform", import.meta.url));
const [count = 200, runs = 3] = process.argv.slice(2).map(Number);
const base = temporaryDirectory();
const env = { ...process.env, HOME: base, NODE_EXTRA_CA_CERTS: undefined };
const run = (cwd, program, ...args) => execFileSync(program, args, { cwd, env, encoding: "utf8", stdio: "pipe" });
const git = (cwd, ...args) => run(cwd, "git", "-c", "user.name=Bench", "-c", "user.email=bench@example.test", ...args);

const { url, token, api, createRepository, close } = await startForge();
env.LANDFORM_FORGE_TOKEN = token;

/** Roots in groups of four: three read the first. Each has twenty resources. */
function rootFiles(index, asUnit, value = "1") {
  const first = index - (index % 4);
  const stateOf = (each) => path.join(base, `states-${asUnit}`, `r${each}.tfstate`);
  const isReader = index !== first;
  const read = asUnit
    ? 'variable "parent" {}\n'
    : `data "terraform_remote_state" "parent" {\n  backend = "local"\n  config = { path = "${stateOf(first)}" }\n}\n`;
  const input = isReader ? (asUnit ? "var.parent" : "data.terraform_remote_state.parent.outputs.id") : value;
  const resources = Array.from(
    { length: 20 },
    (_, each) => `resource "terraform_data" "n${each}" { input = ${input} }\n`,
  );
  const backend = `terraform {\n  backend "local" { path = "${stateOf(index)}" }\n}\n`;
  const unit = `dependency "p" { config_path = "../r${first}" }\ninputs = { parent = dependency.p.outputs.id }\n`;
  return {
    "main.tf": [backend, isReader ? read : "", ...resources, 'output "id" { value = terraform_data.n0.output }\n'].join(
      "",
    ),
    ...(asUnit && { "terragrunt.hcl": isReader ? unit : "" }),
  };
}

/** The elapsed time of a command, and its CPU time with that of its children. */
function seconds(cwd, ...args) {
  const start = performance.now();
  const times = run(cwd, "sh", "-ec", '"$@" >/dev/null; times', "sh", process.execPath, landform, ...args);
  const parts = Array.from(times.matchAll(/(\d+)m([\d.]+)s/g), ([, minutes, rest]) => 60 * minutes + Number(rest));
  return { elapsed: (performance.now() - start) / 1000, CPU: parts.reduce((sum, part) => sum + part) };
}

async function measure(name, asUnit) {
  const work = path.join(base, name);
  const write = (index, value) => {
    mkdirSync(path.join(work, `r${index}`), { recursive: true });
    for (const [file, text] of Object.entries(rootFiles(index, asUnit, value)))
      writeFileSync(path.join(work, `r${index}`, file), text);
  };
  for (let index = 0; index < count; index++) write(index);
  const remote = await createRepository(name);
  git(work, "init", "--initial-branch=main");
  git(work, "add", "--all");
  git(work, "commit", "--message=Add roots");
  const named = [0, 1, 2, 3].map((index) => `-root=r${index}`);
  seconds(work, "init", "-all", ...named);
  seconds(work, "apply", "-all", "-auto-approve", ...named);
  git(work, "checkout", "-b", "change");
  write(0, "2");
  git(work, "commit", "--all", "--message=Change one root");
  git(work, "push", remote, "main", "change");
  await api(`/repos/bench/${name}/pulls`, { head: "change", base: "main", title: "Change one root" });
  const pairs = Array.from({ length: runs }, (_, index) => {
    const clone = path.join(base, `${name}-${index}`);
    git(base, "clone", "--depth=1", "--branch=change", remote, clone);
    const forge = ["-forge=gitea", `-url=${url}`, `-repository=bench/${name}`, "-pull=1"];
    return { ci: seconds(clone, "ci", "plan", ...forge), byName: seconds(work, "plan", "-all", ...named) };
  });
  for (const kind of ["elapsed", "CPU"]) {
    const times = pairs.map(({ ci, byName }) => [ci[kind], byName[kind]]);
    const [ci, byName] = median(times, ([own, other]) => own / other);
    console.log(
      `${count} ${name}, ${kind}: ci plan ${ci.toFixed(2)} s, by name ${byName.toFixed(2)} s (target ${(2 * byName + 2).toFixed(2)} s)`,
    );
  }
}

await measure("roots", false);
await measure("units", true);
close();
