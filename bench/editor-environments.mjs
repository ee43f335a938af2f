// Measures the processor time that `landform lsp` needs for a keystroke in the public EKS module: alone, against another
// build, and with more and more Terragrunt units that run the module. No provider is installed. Linux only.
// Usage: node bench/editor-environments.mjs OTHER_LANDFORM [RUNS=3]
// Needs LANDFORM_EKS, a copy of terraform-aws-modules/eks in which the module "kms" has a local source.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createProtocolConnection } from "vscode-languageserver/node";
import { median } from "../tests/kit/median.mjs";

const [other, runs = "3"] = process.argv.slice(2);
if (!other || !process.env.LANDFORM_EKS) throw new Error("See the top of this file for the usage.");
const ours = fileURLToPath(new URL("../bin/landform", import.meta.url));
const folder = mkdtempSync(path.join(tmpdir(), "landform-lsp-"));
const file = path.join(folder, "eks", "main.tf");
const keystrokes = 20;

/** The user and system time of a process, which Linux counts in hundredths of a second. */
function processorMs(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ");
  return 10 * (Number(fields[11]) + Number(fields[12]));
}

/** Open the module, and type an undeclared name letter by letter. Each letter waits for its error. */
async function session(program) {
  const child = spawn(program, ["lsp"], { stdio: ["pipe", "pipe", "ignore"] });
  const connection = createProtocolConnection(child.stdout, child.stdin);
  let onDiagnostics;
  connection.onNotification("textDocument/publishDiagnostics", (params) => onDiagnostics?.(params));
  connection.listen();
  await connection.sendRequest("initialize", { rootUri: pathToFileURL(folder).href, capabilities: {} });
  const uri = pathToFileURL(file).href;
  const type = async (length) => {
    const name = `local.${"x".repeat(length)}`;
    const text = `output "typed" {\n  value = ${name}\n}\n${readFileSync(file, "utf8")}`;
    const textDocument = { uri, version: length, languageId: "terraform", text };
    const shown = new Promise((resolve) => {
      onDiagnostics = ({ version, diagnostics }) => version === length && diagnostics.length > 0 && resolve();
    });
    const method = length === 1 ? "textDocument/didOpen" : "textDocument/didChange";
    await connection.sendNotification(method, { textDocument, contentChanges: [{ text }] });
    await shown;
  };
  await type(1);
  const opening = processorMs(child.pid);
  for (let length = 2; length <= keystrokes + 1; length++) await type(length);
  const keystroke = (processorMs(child.pid) - opening) / keystrokes;
  connection.dispose();
  child.stdin.end();
  await once(child, "exit");
  return { opening, keystroke };
}

try {
  cpSync(process.env.LANDFORM_EKS, path.dirname(file), { recursive: true });
  const pairs = [];
  for (let run = 0; run < Number(runs); run++) pairs.push([await session(ours), await session(other)]);
  for (const measure of ["opening", "keystroke"]) {
    const [own, theirs] = [0, 1].map((side) => median(pairs.map((pair) => pair[side][measure])));
    console.log(`${measure}, ms: ${own} against ${theirs}, ratio ${(own / theirs).toFixed(2)}`);
  }
  for (const units of [50, 100, 200]) {
    for (let index = 0; index < units; index++) {
      mkdirSync(path.join(folder, "live", `u${index}`), { recursive: true });
      const text = `terraform {\n  source = "../../eks"\n}\ninputs = { cluster_name = "u${index}" }\n`;
      writeFileSync(path.join(folder, "live", `u${index}`, "terragrunt.hcl"), text);
    }
    const { opening, keystroke } = await session(ours);
    console.log(`${units} units, ms: opening ${opening}, keystroke ${keystroke}`);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
