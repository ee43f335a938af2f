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
import { billOfMaterials } from "./bill-of-materials.ts";
import { buildExecutable, nodeLicense } from "./build-executable.ts";
import { buildExtension, type Executable } from "./build-extension.ts";
import { describeNode, executableNode, type NodeBinary } from "./executable-node.ts";
import { runNpm } from "./run-npm.ts";
import { type BundledPackage, licenseSeparator } from "./third-party-licenses.ts";
import { releaseVersion } from "./workspace.ts";

const usage = `Usage: npm run release -- [--node FILE] [--out DIRECTORY] [--skip-build]
  --node        The Node.js binary to put into the executable. The default is Node.js 26: the running one, or one from npm.
  --out         Where to write. The default is dist/release.
  --skip-build  Use dist as it is.`;

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const version = releaseVersion(root);
const options = readOptions();
const node = chooseNode(options.node);
// The names that Go, and therefore Terraform's archives, use.
const goNames: Record<string, string> = { win32: "windows", x64: "amd64", ia32: "386" };
const platform = [node.platform, node.arch].map((name) => goNames[name] ?? name).join("_");

if (!options["skip-build"])
  execFileSync(process.execPath, [path.join(root, "scripts", "build.ts")], { stdio: "inherit" });

const scratch = fs.mkdtempSync(path.join(tmpdir(), "landform-release-"));
try {
  const release = path.join(scratch, "release");
  fs.mkdirSync(release);
  const installation = pack(release);
  const executable = await writeExecutable(installation, scratch);
  const named = (extension: string): string => path.join(release, `landform_${version}_${platform}.${extension}`);
  const [inClient] = await Promise.all([
    buildExtension({ root, scratch, executable, output: named("vsix") }),
    executable && writeArchive(executable, named("zip")),
  ]);
  const inBundles: BundledPackage[] = JSON.parse(fs.readFileSync(path.join(root, "dist", "third-party.json"), "utf8"));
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

function chooseNode(named: string | undefined): NodeBinary {
  const found = named === undefined ? executableNode() : describeNode(named);
  return found.problem === undefined
    ? found
    : fail(`${found.problem} Name an official build of Node.js 26 with --node.`);
}

/** Write the tarball, and return a directory with exactly its files. */
function pack(release: string): string {
  const answer = runNpm(["pack", "--json", "--ignore-scripts", "--pack-destination", release], root);
  // A list, and from npm 12 on an object with a member for each package.
  const packed: Record<string, { files: { path: string }[] }> = JSON.parse(answer);
  const files = Object.values(packed).flatMap((each) => each.files);
  const installation = path.join(scratch, "package");
  for (const file of files) fs.cpSync(path.join(root, file.path), path.join(installation, file.path));
  return installation;
}

/** Returns undefined on a system that can have none. */
async function writeExecutable(installation: string, scratch: string): Promise<Executable | undefined> {
  if (platform === "darwin_amd64") {
    console.error("Node.js does not support single executables on Intel Macs, so this release has none.");
    return undefined;
  }
  const file = path.join(scratch, node.platform === "win32" ? "landform.exe" : "landform");
  await buildExecutable({ installation, node, scratch, output: file });
  const read = (name: string): string => fs.readFileSync(path.join(root, name), "utf8");
  const terms = [
    `${read("LICENSE")}\n${read("NOTICE")}`,
    read("dist/THIRD-PARTY-LICENSES.txt"),
    `The executable contains Node.js ${node.version}.\n\n${nodeLicense(node)}`,
  ];
  return { file, system: `${node.platform}-${node.arch}`, license: terms.join(licenseSeparator) };
}

async function writeArchive({ file, system, license }: Executable, output: string): Promise<void> {
  const archive = new yazl.ZipFile();
  archive.addFile(file, path.basename(file), { mode: 0o100755 });
  archive.addBuffer(Buffer.from(license), "LICENSE.txt", { mode: 0o100644 });
  if (system.startsWith("linux"))
    for (const name of fs.readdirSync(path.join(root, "systemd")))
      archive.addFile(path.join(root, "systemd", name), `systemd/${name}`, { mode: 0o100644 });
  archive.end();
  await pipeline(archive.outputStream, fs.createWriteStream(output));
}

/** In the format of `sha256sum`. */
function writeChecksums(release: string): void {
  const digest = (name: string): string =>
    createHash("sha256")
      .update(fs.readFileSync(path.join(release, name)))
      .digest("hex");
  const lines = fs
    .readdirSync(release)
    .sort()
    .map((name) => `${digest(name)}  ${name}\n`);
  fs.writeFileSync(path.join(release, `landform_${version}_SHA256SUMS`), lines.join(""));
}

function readOptions(): { node?: string; out?: string; "skip-build"?: boolean } {
  try {
    return parseArgs({
      options: { node: { type: "string" }, out: { type: "string" }, "skip-build": { type: "boolean" } },
    }).values;
  } catch (error) {
    return fail(`${error instanceof Error ? error.message : error}\n\n${usage}`);
  }
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
