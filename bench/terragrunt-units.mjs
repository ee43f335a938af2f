// Times `plan -all` against `terragrunt run --all plan` with OpenTofu, from a clean checkout of units that take one module from Git.
// Usage: node bench/terragrunt-units.mjs [UNITS=100] [AWS_UNITS=20] [RUNS=3]
// Needs `terragrunt` and `tofu` on the PATH, and for the AWS units the provider in the mirror LANDFORM_TEST_MIRROR.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { median } from "../tests/kit/median.mjs";

const landform = fileURLToPath(new URL("../bin/landform", import.meta.url));
const [count = 100, awsCount = 20, runs = 3] = process.argv.slice(2).map(Number);
const mirror = process.env.LANDFORM_TEST_MIRROR ?? ".";
const base = mkdtempSync(path.join(tmpdir(), "landform-units-"));
const env = {
  ...process.env,
  TF_CLI_CONFIG_FILE: path.join(base, "cli.tfrc"),
  // Terragrunt gives OpenTofu a provider cache below this directory.
  XDG_CACHE_HOME: path.join(base, "cache"),
  TG_TF_PATH: "tofu",
  TG_NON_INTERACTIVE: "true",
  CHECKPOINT_DISABLE: "1",
  AWS_EC2_METADATA_DISABLED: "true",
};
delete env.NODE_EXTRA_CA_CERTS;

const modules = {
  "built-in": 'resource "terraform_data" "this" {\n  count = 5\n  input = var.name\n}',
  aws: `provider "aws" {
    region                      = "us-east-1"
    access_key                  = "test"
    secret_key                  = "test"
    skip_credentials_validation = true
    skip_requesting_account_id  = true
    skip_metadata_api_check     = true
  }
  resource "aws_sqs_queue" "this" {\n  count = 5\n  name = "\${var.name}-\${count.index}"\n}`,
};

function write(file, text) {
  mkdirSync(path.dirname(path.join(base, file)), { recursive: true });
  writeFileSync(path.join(base, file), text);
}

/** The seconds that a command takes, on the clock and on the processors. The shell's `times` includes its child processes. */
function seconds(directory, ...command) {
  const start = performance.now();
  const options = { cwd: path.join(base, directory), env, encoding: "utf8", maxBuffer: 2 ** 30 };
  const { status, stdout, stderr, error } = spawnSync("sh", ["-c", '"$@" >&2 && times', "sh", ...command], options);
  if (status !== 0) throw new Error(`${command.join(" ")} failed: ${error ?? stderr}`);
  const parts = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].map(([, minutes, rest]) => minutes * 60 + Number(rest));
  return { wall: (performance.now() - start) / 1000, cpu: parts.reduce((sum, each) => sum + each, 0) };
}

/** Write the units anew, each with `lockFile` if there is one, and time one command in them. */
function fromCheckout({ module, length, lockFile }, ...command) {
  rmSync(path.join(base, "live"), { recursive: true, force: true });
  write("live/root.hcl", "inputs = { name = path_relative_to_include() }");
  const unit = `include "root" { path = find_in_parent_folders("root.hcl") }
    terraform { source = "git::file://${base}/modules//${module}?ref=v1" }`;
  for (let index = 0; index < length; index++) {
    write(`live/unit-${index}/terragrunt.hcl`, unit);
    if (lockFile) write(`live/unit-${index}/.terraform.lock.hcl`, lockFile);
  }
  return seconds("live", ...command);
}

const ours = [process.execPath, landform, "plan", "-all"];
// Both run eight units at once. Without a limit, Terragrunt starts a provider for every unit.
const theirs = ["terragrunt", "run", "--all", "--parallelism", "8", "plan"];

/**
 * Let each tool fill its caches with one unit, and return the lock file that a team would commit. Without one, every
 * OpenTofu process installs the provider into the shared cache again, and fails if another removes it meanwhile.
 */
function warmUp(module) {
  fromCheckout({ module, length: 1 }, ...theirs);
  const file = path.join(base, "live/unit-0/.terraform.lock.hcl");
  const lockFile = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  fromCheckout({ module, length: 1, lockFile }, ...ours);
  return lockFile;
}

try {
  write("cli.tfrc", `provider_installation {\n  filesystem_mirror { path = ${JSON.stringify(mirror)} }\n}`);
  for (const [name, text] of Object.entries(modules)) write(`modules/${name}/main.tf`, `variable "name" {}\n${text}\n`);
  seconds(
    "modules",
    "sh",
    "-c",
    "git init -q && git add -A && git -c user.name=b -c user.email=b@b commit -qm m && git tag v1",
  );
  for (const [module, length] of Object.entries({ "built-in": count, aws: awsCount })) {
    if (length === 0) continue;
    const units = { module, length, lockFile: warmUp(module) };
    // The two run in turn, because the machine's speed varies.
    const pairs = Array.from({ length: runs }, () => [fromCheckout(units, ...ours), fromCheckout(units, ...theirs)]);
    for (const clock of ["wall", "cpu"]) {
      const times = pairs.map((pair) => pair.map((each) => each[clock]));
      const [own, other] = median(times, ([a, b]) => a / b);
      const figures = `${own.toFixed(2)} s against ${other.toFixed(2)} s, ratio ${(own / other).toFixed(3)}`;
      console.log(`${length} units, ${module}, ${clock}: ${figures}`);
    }
  }
} finally {
  rmSync(base, { recursive: true, force: true });
}
