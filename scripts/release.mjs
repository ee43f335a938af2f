// Writes the files of a release for this machine's system: the executable's archive, the npm tarball, the VS Code
// extension, a bill of materials and their checksums.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import yazl from "yazl";
import { billOfMaterials } from "./bill-of-materials.mjs";
import { buildExecutable, nodeLicense } from "./build-executable.mjs";
import { buildExtension } from "./build-extension.mjs";
import { describeNode, executableNode } from "./executable-node.mjs";
import { runNpm } from "./run-npm.mjs";
import { licenseSeparator } from "./third-party-licenses.mjs";
import { releaseVersion } from "./workspace.mjs";

const usage = `Usage: npm run release -- [--node FILE] [--out DIRECTORY] [--skip-build]
  --node        The Node.js binary to put into the executable. The default is Node.js 24: the running one, or one from npm.
  --out         Where to write. The default is dist/release.
  --skip-build  Use dist as it is.`;

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const version = releaseVersion(root);
const options = readOptions();
const node = options.node === undefined ? executableNode() : describeNode(options.node);
if (node.problem !== undefined) fail(`${node.problem} Name an official build of Node.js 24 with --node.`);
// The names that Go, and therefore Terraform's archives, use.
const platform = `${{ win32: "windows" }[node.platform] ?? node.platform}_${{ x64: "amd64", ia32: "386" }[node.arch] ?? node.arch}`;

if (!options["skip-build"])
  execFileSync(process.execPath, [path.join(root, "scripts", "build.mjs")], { stdio: "inherit" });

const scratch = fs.mkdtempSync(path.join(tmpdir(), "landform-release-"));
try {
  const release = path.join(scratch, "release");
  fs.mkdirSync(release);
  const installation = pack(release);
  if (platform === "darwin_amd64") {
    console.error("Node.js does not support single executables on Intel Macs, so this release has only the package.");
  } else {
    const program = path.join(scratch, node.platform === "win32" ? "landform.exe" : "landform");
    await buildExecutable({ installation, node, scratch, output: program });
    await writeArchive(program, path.join(release, `landform_${version}_${platform}.zip`));
  }
  const inClient = await buildExtension({ root, scratch, output: path.join(release, `landform-${version}.vsix`) });
  const inBundles = JSON.parse(fs.readFileSync(path.join(root, "dist", "third-party.json"), "utf8"));
  const packages = new Map([...inBundles, ...inClient].map((found) => [`${found.name}@${found.version}`, found]));
  const bill = billOfMaterials({ version, nodeVersion: node.version, packages: [...packages.values()] });
  fs.writeFileSync(path.join(release, `landform_${version}_sbom.cdx.json`), `${JSON.stringify(bill, null, 2)}\n`);
  writeChecksums(release);
  const out = path.resolve(options.out ?? path.join(root, "dist", "release"));
  fs.cpSync(release, out, { recursive: true });
  for (const name of fs.readdirSync(release)) console.log(path.join(out, name));
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}

/** Write the tarball, and return a directory with exactly its files. */
function pack(release) {
  const answer = runNpm(["pack", "--json", "--ignore-scripts", "--pack-destination", release], root);
  // A list, and from npm 12 on an object with a member for each package.
  const [{ files }] = Object.values(JSON.parse(answer));
  const installation = path.join(scratch, "package");
  for (const file of files) fs.cpSync(path.join(root, file.path), path.join(installation, file.path));
  return installation;
}

async function writeArchive(program, file) {
  const read = (name) => fs.readFileSync(path.join(root, name), "utf8");
  const terms = [
    `${read("LICENSE")}\n${read("NOTICE")}`,
    read("dist/THIRD-PARTY-LICENSES.txt"),
    `The executable contains Node.js ${node.version}.\n\n${nodeLicense(node)}`,
  ];
  const archive = new yazl.ZipFile();
  archive.addFile(program, path.basename(program), { mode: 0o100755 });
  archive.addBuffer(Buffer.from(terms.join(licenseSeparator)), "LICENSE.txt", { mode: 0o100644 });
  archive.end();
  await pipeline(archive.outputStream, fs.createWriteStream(file));
}

/** In the format of `sha256sum`. */
function writeChecksums(release) {
  const digest = (name) =>
    createHash("sha256")
      .update(fs.readFileSync(path.join(release, name)))
      .digest("hex");
  const lines = fs
    .readdirSync(release)
    .sort()
    .map((name) => `${digest(name)}  ${name}\n`);
  fs.writeFileSync(path.join(release, `landform_${version}_SHA256SUMS`), lines.join(""));
}

function readOptions() {
  try {
    return parseArgs({
      options: { node: { type: "string" }, out: { type: "string" }, "skip-build": { type: "boolean" } },
    }).values;
  } catch (error) {
    return fail(`${error.message}\n\n${usage}`);
  }
}

function fail(message) {
  console.error(message);
  process.exit(1);
}
