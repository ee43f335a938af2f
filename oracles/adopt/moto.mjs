// What the oracles of `adopt` share: a moto server, and root modules that use it.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "../../tests/kit/directories.mjs";
import { startMoto } from "../../tests/kit/servers/moto.mjs";
import { freePort } from "../../tests/kit/servers/ports.mjs";

export const here = path.dirname(fileURLToPath(import.meta.url));
export const {
  LANDFORM_EXECUTABLE: landform = path.join(here, "..", "..", "bin", "landform"),
  LANDFORM_TERRAFORM_1_15: terraform = "terraform",
  LANDFORM_PUBLIC_MODULES: sources,
} = process.env;
const { LANDFORM_MOTO_URL: runningMoto, LANDFORM_WORK: keptDirectory } = process.env;
export const url = runningMoto ?? `http://127.0.0.1:${await freePort()}`;

const env = {
  ...process.env,
  AWS_ENDPOINT_URL: url,
  AWS_ACCESS_KEY_ID: "test",
  AWS_SECRET_ACCESS_KEY: "test",
  AWS_DEFAULT_REGION: "us-east-1",
  AWS_EC2_METADATA_DISABLED: "true",
  CHECKPOINT_DISABLE: "1",
  MOTO_IAM_LOAD_MANAGED_POLICIES: "true",
  // moto would run a function in a container when an event triggers it.
  DOCKER_HOST: url.replace("http", "tcp"),
};

// The tags of a bucket are asked for at a subdomain of the endpoint, which an IP address lacks. moto answers as a proxy too.
const main = `terraform {
  required_version = "~> 1.15.0"
  required_providers {
    aws = { source = "hashicorp/aws", version = "6.46.0" }
  }
}

provider "aws" {
  region                      = "us-east-1"
  http_proxy                  = "${url}"
  https_proxy                 = ""
  max_retries                 = 1
  s3_use_path_style           = true
  skip_credentials_validation = true
  skip_metadata_api_check     = true
}
`;

/** The CPU time of the child processes that have ended, in seconds. Linux only. */
function childrenCpu() {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ")[1].split(" ");
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

export function run(cwd, program, args, { mayFail = false } = {}) {
  const [started, cpu] = [performance.now(), childrenCpu()];
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: "utf8", maxBuffer: 2 ** 30 });
  if (status !== 0 && !mayFail) throw new Error(`${program} ${args[0]} failed:\n${stdout.slice(-2000)}${stderr}`);
  return { status, stdout, stderr, seconds: (performance.now() - started) / 1000, cpu: childrenCpu() - cpu };
}

export const timeOf = ({ seconds, cpu }) => `${seconds.toFixed(1)} s, ${cpu.toFixed(1)} s of CPU`;
export const emptyMoto = () => fetch(`${url}/moto-api/reset`, { method: "POST", headers: { connection: "close" } });

/** A new, initialized root module with `files`. Each is a repository of its own. */
export function root(top, name, files = {}) {
  const directory = path.join(top, name);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(path.join(directory, ".git"), { recursive: true });
  for (const [file, text] of Object.entries({ "main.tf": main, ...files }))
    writeFileSync(path.join(directory, file), text);
  run(directory, "python3", ["-m", "zipfile", "-c", "code.zip", "main.tf"]);
  run(directory, terraform, ["init"]);
  return directory;
}

/** The resource changes that Terraform plans. The plan is saved as `plan`. */
export function plannedChanges(directory) {
  run(directory, terraform, ["plan", "-no-color", "-out=plan"]);
  const { resource_changes } = JSON.parse(run(directory, terraform, ["show", "-json", "plan"]).stdout);
  return resource_changes.filter(({ mode }) => mode === "managed");
}

/** The `address`, `type` and `values` of each AWS object in a local state. */
export function objectsInState(directory) {
  const { resources } = JSON.parse(readFileSync(path.join(directory, "terraform.tfstate"), "utf8"));
  return resources
    .filter(({ mode, type }) => mode === "managed" && type.startsWith("aws_"))
    .flatMap(({ module, type, name, instances }) =>
      instances.map(({ index_key: key, attributes: values }) => {
        const resource = [module ?? [], type, name].flat().join(".");
        return { address: key === undefined ? resource : `${resource}[${JSON.stringify(key)}]`, type, values };
      }),
    );
}

/** Call `measure` with a directory, while moto runs. */
export async function withMoto(measure) {
  const moto = runningMoto ? undefined : await startMoto({ port: Number(new URL(url).port), isCorrected: true, env });
  const top = keptDirectory ?? temporaryDirectory();
  try {
    mkdirSync(top, { recursive: true });
    await measure(top);
  } finally {
    moto?.close();
  }
}
