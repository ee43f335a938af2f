// Compares `landform lsp` with terraform-ls on the public EKS module, alone and with 200 roots that call it. Linux only.
// Usage: node bench/language-server.mjs [RUNS=3] [ROOTS=200]
// Needs `terraform` and `tofu` on the PATH, and these variables:
//   LANDFORM_TERRAFORM_LS  the terraform-ls executable
//   LANDFORM_EKS           a copy of terraform-aws-modules/eks in which the module "kms" has a local source
//   LANDFORM_TEST_MIRROR   an unpacked mirror that has its providers for both registries
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createProtocolConnection } from "vscode-languageserver/node";
import { median } from "../tests/kit/median.mjs";

const [runs = 3, roots = 200] = process.argv.slice(2).map(Number);
const { LANDFORM_TERRAFORM_LS: terraformLs, LANDFORM_EKS: eks, LANDFORM_TEST_MIRROR: mirror } = process.env;
if (!terraformLs || !eks || !mirror) throw new Error("Set the variables that the top of this file lists.");
const servers = {
  landform: [fileURLToPath(new URL("../bin/landform", import.meta.url)), "lsp"],
  "terraform-ls": [terraformLs, "serve"],
};
const base = mkdtempSync(path.join(tmpdir(), "landform-lsp-"));
const folder = path.join(base, "folder");
const env = {
  ...process.env,
  TF_CLI_CONFIG_FILE: path.join(base, "cli.tfrc"),
  XDG_CACHE_HOME: path.join(base, "cache"),
  CHECKPOINT_DISABLE: "1",
};
delete env.NODE_EXTRA_CA_CERTS;

async function millisecondsOf(work) {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

function initialized(tool, directory) {
  cpSync(eks, directory, { recursive: true, filter: (file) => !/\/(?:\.terraform|\.git|examples|tests)/.test(file) });
  execFileSync(tool, ["init"], { cwd: directory, env });
  return directory;
}

/** Start a server, complete in a resource of the AWS provider, and type an undeclared name letter by letter. */
async function session(name, directory) {
  const start = performance.now();
  const [program, ...args] = servers[name];
  const child = spawn(program, args, { env, stdio: ["pipe", "pipe", "ignore"] });
  const connection = createProtocolConnection(child.stdout, child.stdin);
  let onDiagnostics;
  connection.onNotification("textDocument/publishDiagnostics", (params) => onDiagnostics?.(params));
  connection.onRequest(() => null);
  connection.listen();
  const rootUri = pathToFileURL(folder).href;
  const workspaceFolders = [{ uri: rootUri, name: "folder" }];
  // terraform-ls asks Terraform for the schemas, and on a busy machine would give up.
  const initializationOptions = { terraform: { timeout: "10m" } };
  const editor = { processId: null, rootUri, workspaceFolders, initializationOptions, capabilities: {} };
  await connection.sendRequest("initialize", editor);
  await connection.sendNotification("initialized", {});

  const file = path.join(directory, "main.tf");
  const uri = pathToFileURL(file).href;
  const text = `resource "aws_sqs_queue" "typed" {\n  \n  name = local.x\n}\n${readFileSync(file, "utf8")}`;
  await connection.sendNotification("textDocument/didOpen", {
    textDocument: { uri, version: 1, languageId: "terraform", text },
  });
  const cursor = { textDocument: { uri }, position: { line: 1, character: 2 } };
  const complete = () => connection.sendRequest("textDocument/completion", cursor).catch(() => null);
  while (!JSON.stringify(await complete()).includes("fifo_queue")) {
    if (performance.now() - start > 600_000) throw new Error(`${name} does not complete.`);
    await wait(20);
  }
  const completion = performance.now() - start;

  const keystrokes = [];
  const visible = { textDocument: { uri }, range: { start: cursor.position, end: { line: 60, character: 0 } } };
  for (let typed = 1; typed <= 15; typed++) {
    const at = { line: 2, character: 15 + typed };
    const change = {
      textDocument: { uri, version: typed + 1 },
      contentChanges: [{ range: { start: at, end: at }, text: "x" }],
    };
    const shown = new Promise((resolve) => {
      onDiagnostics = ({ diagnostics }) => JSON.stringify(diagnostics).includes("x".repeat(typed + 1)) && resolve();
    });
    const time = await millisecondsOf(async () => {
      await connection.sendNotification("textDocument/didChange", change);
      // Editors ask for the hints after every change. terraform-ls has none.
      connection.sendRequest("textDocument/inlayHint", visible).catch(() => null);
      await (name === "landform" ? shown : complete());
    });
    keystrokes.push(time);
    await wait(Math.max(0, 150 - time));
  }
  await connection.sendRequest("textDocument/inlayHint", visible).catch(() => null);
  const memory = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))[1]) / 1024;
  await connection.sendRequest("shutdown");
  connection.dispose();
  child.stdin.end();
  await once(child, "exit");
  return { completion, keystroke: median(keystrokes), memory };
}

async function compare(title, directory, validation) {
  const results = { landform: [], "terraform-ls": [] };
  for (let run = 0; run < runs; run++) for (const name in results) results[name].push(await session(name, directory));
  const of = (name, measure) => median(results[name].map((result) => result[measure]));
  const row = (label, ours, theirs, aim) =>
    console.log(
      `  ${label}: ${ours.toFixed(0)} against ${theirs.toFixed(0)}, ratio ${(ours / theirs).toFixed(2)} (aim: ${aim})`,
    );
  console.log(title);
  row("first completion, ms", of("landform", "completion"), of("terraform-ls", "completion"), 0.5);
  row("peak memory, MiB", of("landform", "memory"), of("terraform-ls", "memory"), 1);
  row("diagnostics against tofu validate, ms", of("landform", "keystroke"), validation, 0.1);
}

try {
  writeFileSync(env.TF_CLI_CONFIG_FILE, `provider_installation {\n  filesystem_mirror { path = "${mirror}" }\n}\n`);
  const directory = initialized("terraform", path.join(folder, "eks"));
  const cwd = initialized("tofu", path.join(base, "tofu"));
  const times = [];
  for (let run = 0; run < runs; run++)
    times.push(await millisecondsOf(() => execFileSync("tofu", ["validate"], { cwd, env })));
  const { completion } = await session("landform", directory);
  console.log(`With an empty cache, the first completion waits ${completion.toFixed(0)} ms for the provider.`);
  await compare("The module alone", directory, median(times));
  for (let index = 0; index < roots; index++) {
    const root = path.join(folder, "roots", `r${index}`);
    mkdirSync(root, { recursive: true });
    cpSync(path.join(directory, ".terraform.lock.hcl"), path.join(root, ".terraform.lock.hcl"));
    writeFileSync(path.join(root, "main.tf"), `module "eks" {\n  source = "../../eks"\n  name   = "r${index}"\n}\n`);
  }
  await compare(`With ${roots} roots that call it`, directory, median(times));
} finally {
  rmSync(base, { recursive: true, force: true });
}
