// Compares `adopt -write` with Terraform's `plan -generate-config-out`, for 100 objects that adopt-objects.py makes in moto.
// Terraform then plans the result, and applies it without its import blocks to an empty moto, where it must give the same settings.
// Usage: node bench/adopt.mjs [STEP...]   (steps: generate, rebuild; both by default)
// It needs moto_server, boto3, the AWS provider 6.46 through TF_CLI_CONFIG_FILE, and Terraform 1.15 as LANDFORM_TERRAFORM_1_15.
// LANDFORM_CASES is the number of copies of the objects. LANDFORM_MOTO_URL names a running moto, which is emptied.
// LANDFORM_KEEP names a file for a copy of the code. Run it in a network namespace that has only loopback.
import { spawn, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const here = path.dirname(fileURLToPath(import.meta.url));
const landform = path.join(here, "..", "bin", "landform");
const {
  LANDFORM_TERRAFORM_1_15: terraform = "terraform",
  LANDFORM_CASES: copies = "1",
  LANDFORM_MOTO_URL,
} = process.env;
const steps = process.argv.length > 2 ? process.argv.slice(2) : ["generate", "rebuild"];
const url = LANDFORM_MOTO_URL ?? "http://127.0.0.1:5057";
const env = {
  ...process.env,
  AWS_ENDPOINT_URL: url,
  AWS_ACCESS_KEY_ID: "test",
  AWS_SECRET_ACCESS_KEY: "test",
  AWS_EC2_METADATA_DISABLED: "true",
  CHECKPOINT_DISABLE: "1",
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

function run(cwd, program, args, { mayFail = false } = {}) {
  const [started, cpu] = [performance.now(), childrenCpu()];
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: "utf8", maxBuffer: 2 ** 30 });
  if (status !== 0 && !mayFail) throw new Error(`${program} ${args[0]} failed:\n${stdout.slice(-2000)}${stderr}`);
  return { stdout, stderr, seconds: (performance.now() - started) / 1000, cpu: childrenCpu() - cpu };
}

const timeOf = ({ seconds, cpu }) => `${seconds.toFixed(1)} s, ${cpu.toFixed(1)} s of CPU`;
const lineCount = (text) => text.split("\n").filter((line) => !/^\s*(#|$)/.test(line)).length;
const emptyMoto = () => fetch(`${url}/moto-api/reset`, { method: "POST", headers: { connection: "close" } });

function root(top, name) {
  const directory = path.join(top, name);
  // Each is a repository of its own.
  mkdirSync(path.join(directory, ".git"), { recursive: true });
  writeFileSync(path.join(directory, "main.tf"), main);
  run(directory, terraform, ["init"]);
  return directory;
}

/** Services add objects of their own, such as local routes. The script knows its objects by their import IDs. */
function isMade({ type, change: { before } }, made) {
  const texts = Object.values(before).filter((value) => typeof value === "string");
  const hasParts = (id, separator) => id.split(separator).every((part) => texts.includes(part));
  return made.some(([kind, id]) => kind === type && ["\n", "/", "_", /(?<=^\/.*):/].some((each) => hasParts(id, each)));
}

/** References in the code, and the IDs and ARNs of other objects that stand in it as text. */
function countReferences(blocks, changes) {
  const owners = changes.flatMap(({ address, change: { before } }) =>
    [before.id, before.arn].flatMap((text) => (text ? { address, text } : [])),
  );
  const [made, missed] = [[], []];
  for (const [address, text] of blocks) {
    made.push(...(text.match(/\baws_\w+\.\w+\.\w+/g) ?? []));
    const own = new Set(owners.filter((each) => each.address === address).map((each) => each.text));
    const lines = text.split("\n").filter((line) => !/^\s*(name|Name|Env|namespace)\s+=/.test(line));
    const others = new Set(owners.map((each) => each.text).filter((each) => !own.has(each)));
    for (const line of lines)
      if ([...others].some((other) => line.includes(`"${other}"`) || line.includes(`"${other}/`)))
        missed.push(`${address}: ${line.trim()}`);
  }
  return { made: made.length, missed };
}

/** Each setting of each object as text, with addresses in place of the IDs that a service has made up. */
function settingsOf(objects, schemas) {
  const ids = objects
    .flatMap(({ address, values }) => ["arn", "id"].map((name) => [values[name], `<${address}.${name}>`]))
    .filter(([text]) => /\d/.test(text ?? ""))
    .sort(([a, first], [b, second]) => b.length - a.length || first.length - second.length);
  const settings = new Map();
  const add = (place, block, object) => {
    for (const [name, { optional, required }] of Object.entries(block.attributes ?? {}))
      if ((optional || required) && name !== "id") settings.set(`${place}.${name}`, canonical(object[name], ids));
    for (const [name, nested] of Object.entries(block.block_types ?? {})) {
      const elements = [object[name] ?? []]
        .flat()
        .toSorted((a, b) => canonical(a, ids).localeCompare(canonical(b, ids)));
      for (const [index, element] of elements.entries()) add(`${place}.${name}[${index}]`, nested.block, element);
    }
  };
  for (const { address, type, values } of objects) add(address, schemas[type].block, values);
  return settings;
}

/** Empty values are all alike, and the order of lists and keys does not count. */
function canonical(value, ids) {
  if (typeof value === "string" && /^[[{]/.test(value)) return canonical(JSON.parse(value), ids);
  if (typeof value === "string") return ids.reduce((text, [id, address]) => text.replaceAll(id, address), value);
  if (typeof value !== "object" || value === null) return value ? String(value) : "";
  const parts = Object.entries(value).map(([key, each]) => [
    Array.isArray(value) ? "" : `${key}=`,
    canonical(each, ids),
  ]);
  return parts
    .flatMap(([key, text]) => (text === "" ? [] : key + text))
    .sort()
    .join(",");
}

function generate(top, made) {
  const directory = root(top, "terraform");
  const imports = made.map(
    ([type, id], index) => `import {\n  to = ${type}.o${index}\n  id = ${JSON.stringify(id)}\n}\n`,
  );
  writeFileSync(path.join(directory, "imports.tf"), imports.join(""));
  const result = run(directory, terraform, ["plan", "-no-color", "-generate-config-out=generated.tf"], {
    mayFail: true,
  });
  const text = readFileSync(path.join(directory, "generated.tf"), "utf8");
  const errors = result.stderr.match(/^Error: /gm)?.length ?? 0;
  console.log(
    `Terraform: ${timeOf(result)}, ${text.match(/^resource/gm).length} blocks, ${lineCount(text)} lines, ${errors} errors`,
  );
  return { ...result, lines: lineCount(text) };
}

/** The values that a person would look up for the variables. */
function writeVariables(directory, variables) {
  const entryFor = ({ name }) => {
    const prefix = name.split("_")[0];
    const known = {
      filename: "code.zip",
      password: `SECRET-${prefix}-4711`,
      password_value: `SECRET-${prefix}-4711`,
      api_key: `SECRET-${prefix}-2342`,
      session_secret: `SECRET-${prefix}-1337`,
      secret_string: `{"user": "shop", "password": "SECRET-${prefix}-0815"}`,
      theme_value: "dark",
      currency_value: "EUR",
      hosts_value: "a,b",
    };
    return [name, Object.entries(known).find(([end]) => name.endsWith(end))?.[1]];
  };
  writeFileSync(
    path.join(directory, "terraform.tfvars.json"),
    JSON.stringify(Object.fromEntries(variables.map(entryFor))),
  );
  run(directory, "python3", ["-m", "zipfile", "-c", "code.zip", "main.tf"]);
}

async function rebuild(directory, blocks, changes) {
  const code = readFileSync(path.join(directory, "adopted.tf"), "utf8");
  const variables = code.slice(0, code.search(/^resource/m));
  rmSync(path.join(directory, "adopted_imports.tf"));
  writeFileSync(path.join(directory, "adopted.tf"), variables + [...blocks.values()].join(""));
  await emptyMoto();
  const applied = run(directory, terraform, ["apply", "-auto-approve", "-no-color"], { mayFail: true });
  // A parent shows the rules and policies that were added after it only once it is read again.
  const created = run(directory, terraform, ["state", "list"]).stdout.trim().split("\n");
  run(directory, terraform, ["refresh", ...created.map((address) => `-target=${address}`)]);
  const after = JSON.parse(run(directory, terraform, ["show", "-json"]).stdout).values.root_module.resources;
  const [{ resource_schemas: schemas }] = Object.values(
    JSON.parse(run(directory, terraform, ["providers", "schema", "-json"]).stdout).provider_schemas,
  );
  const wanted = settingsOf(
    changes.map(({ address, type, change }) => ({ address, type, values: change.before })),
    schemas,
  );
  const found = settingsOf(after, schemas);
  const differing = [...new Set([...wanted.keys(), ...found.keys()])].filter(
    (key) => (wanted.get(key) ?? "") !== (found.get(key) ?? ""),
  );
  console.log(
    `Rebuilt ${after.length} of ${changes.length} objects. ${differing.length} of ${wanted.size} settings differ.\n${applied.stderr}`,
  );
  for (const key of differing)
    console.log(`  ${key}: "${wanted.get(key) ?? ""}" became "${found.get(key) ?? ""}"`.slice(0, 240));
}

async function compare(top) {
  await emptyMoto();
  const made = JSON.parse(run(top, "python3", [path.join(here, "adopt-objects.py"), url, copies]).stdout);
  const types = [...new Set(made.map(([type]) => type))];
  console.log(`${made.length} objects of ${types.length} types`);
  const baseline = steps.includes("generate") ? generate(top, made) : undefined;

  const directory = root(top, "landform");
  const adopted = run(directory, landform, ["adopt", "-write", "-json", ...types]);
  const { objects, skipped, written } = JSON.parse(adopted.stdout);
  console.log(
    `adopt: ${timeOf(adopted)}, ${objects.length} blocks, with those of objects that the services have added`,
  );
  for (const { type, name, reason } of skipped) console.log(`  left out ${type} ${name}: ${reason}`.slice(0, 200));
  const files = written.files.map((file) => readFileSync(path.join(directory, file), "utf8"));
  if ([...files, adopted.stdout, adopted.stderr].some((text) => text.includes("SECRET-")))
    throw new Error("A secret was written.");
  run(directory, terraform, ["fmt", "-check"]);
  run(directory, landform, ["lint"]);

  writeVariables(directory, written.variables);
  run(directory, terraform, ["plan", "-no-color", "-out=plan"]);
  const all = JSON.parse(run(directory, terraform, ["show", "-json", "plan"]).stdout).resource_changes;
  const changes = all.filter((each) => isMade(each, made));
  const unchanged = changes.filter(({ change }) => change.importing && change.actions[0] === "no-op");
  console.log(
    `Terraform imports ${changes.length} of the ${made.length} objects, ${unchanged.length} of them unchanged`,
  );
  for (const {
    address,
    change: { actions, before, after },
  } of all.filter(({ change }) => change.actions[0] !== "no-op")) {
    const names = Object.keys(before).filter((name) => JSON.stringify(before[name]) !== JSON.stringify(after[name]));
    console.log(`  ${actions.join(", ")} ${address}: ${names.join(", ") || "only its sensitivity"}`);
  }
  const addresses = new Set(changes.map(({ address }) => address));
  const blocks = new Map(
    Array.from(files[0].matchAll(/^resource "(\w+)" "(\w+)" \{\n[\s\S]*?^\}\n/gm), ([text, type, name]) => [
      `${type}.${name}`,
      text,
    ]).filter(([address]) => addresses.has(address)),
  );
  const references = countReferences(blocks, changes);
  console.log(`${references.made} references, ${references.missed.length} missed`);
  for (const line of references.missed) console.log(`  ${line}`);
  const lines = lineCount(files[0].slice(0, files[0].search(/^resource/m)) + [...blocks.values()].join(""));
  console.log(`${lines} lines with the variables, without empty lines and comments`);
  if (baseline) {
    const ratio = (own, other) => (own / other).toFixed(2);
    console.log(
      `Against Terraform: lines ${ratio(lines, baseline.lines)}, time ${ratio(adopted.seconds, baseline.seconds)}, CPU ${ratio(adopted.cpu, baseline.cpu)}`,
    );
  }
  if (process.env.LANDFORM_KEEP) cpSync(path.join(directory, "adopted.tf"), process.env.LANDFORM_KEEP);
  if (steps.includes("rebuild")) await rebuild(directory, blocks, changes);
}

const moto = LANDFORM_MOTO_URL
  ? undefined
  : spawn("moto_server", ["-H", "127.0.0.1", "-p", new URL(url).port], { stdio: "ignore" });
const top = mkdtempSync(path.join(tmpdir(), "landform-bench-"));
try {
  for (let tries = 0; tries < 300 && !(await emptyMoto().catch(() => undefined)); tries++) await setTimeout(200);
  await compare(top);
} finally {
  moto?.kill();
  rmSync(top, { recursive: true, force: true });
}
