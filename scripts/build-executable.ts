// Makes one executable from a Node.js binary and the built `dist` (docs/contributing/design/packaging.md).
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "rolldown";
import { wrap } from "../bin/launcher.js";
import type { NodeBinary } from "./executable-node.ts";
import { warmCodeCache } from "./warm-code-cache.ts";

interface ExecutableRequest {
  readonly installation: string;
  readonly node: NodeBinary;
  readonly scratch: string;
  readonly output: string;
}

type Assets = Map<string, Buffer | string>;

/** V8 copies a code cache whose address is not a multiple of this. */
const alignment = 8;

/** Write `output`. `installation` is an unpacked package, and `scratch` an empty directory: both are changed. */
export async function buildExecutable({ installation, node, scratch, output }: ExecutableRequest): Promise<void> {
  await warmCodeCache(installation, node.file);
  const main = path.join(scratch, "main.cjs");
  await build({
    input: fileURLToPath(new URL("executable/main.cjs", import.meta.url)),
    platform: "node",
    external: [/^node:/],
    output: { file: main, format: "cjs", strict: true, minify: true },
  });
  const assets = writeAssets(assetsOf(installation), scratch);
  const settings = { main: "main.cjs", output, disableExperimentalSEAWarning: true, assets };
  writeFileSync(path.join(scratch, "sea.json"), JSON.stringify(settings));
  execFileSync(node.file, ["--build-sea", "sea.json"], { cwd: scratch, stdio: "pipe" });
  alignFiles(output, readFileSync(path.join(scratch, "files")));
  // macOS on ARM runs no program without a signature, but accepts one that names nobody.
  if (node.platform === "darwin") execFileSync("codesign", ["--force", "--sign", "-", output]);
}

/**
 * Join `contents` into one file with an index. At each start Node reads the header of every asset, and with a thousand
 * assets that would bring most of them into memory.
 */
function writeAssets(contents: Assets, scratch: string): Record<string, string> {
  const index: Record<string, [offset: number, length: number]> = {};
  const parts: Buffer[] = [];
  let offset = 0;
  for (const [name, content] of contents) {
    const bytes = Buffer.from(content);
    index[name] = [offset, bytes.length];
    const padding = Buffer.alloc(alignment - (bytes.length % alignment));
    parts.push(bytes, padding);
    offset += bytes.length + padding.length;
  }
  writeFileSync(path.join(scratch, "index"), JSON.stringify(index));
  writeFileSync(path.join(scratch, "files"), Buffer.concat([...parts, Buffer.alloc(alignment)]));
  return { index: "index", files: "files" };
}

/** Node puts an asset at any address. Move the content of `files` into its spare end, and store the distance in its first byte. */
function alignFiles(output: string, files: Buffer): void {
  const bytes = readFileSync(output);
  const start = bytes.indexOf(files);
  if (start === -1) throw new Error("The executable does not contain its files.");
  const distance = alignment - (start % alignment);
  files.copy(bytes, start + distance, 0, files.length - alignment);
  bytes[start] = distance;
  writeFileSync(output, bytes);
}

/** The content of each asset by its name, as the scripts in `executable` expect them. */
function assetsOf(installation: string): Assets {
  const read = (name: string): Buffer => readFileSync(path.join(installation, name));
  const built = filesBelow(installation, "dist");
  const caches = built.filter((name) => name.startsWith("dist/code-cache/"));
  if (caches.length === 0) throw new Error("The built command does not run with this Node.js.");
  const assets: Assets = new Map(caches.map((name) => [`code-cache/${path.posix.basename(name)}`, read(name)]));

  const files = ["package.json", ...built.filter((name) => !caches.includes(name))];
  const library = files.filter((name) =>
    /^(package\.json|dist\/(lib\/|types\/|vendor\.(jiti|typescript|esbuild\.)))/.test(name),
  );
  const digest = createHash("sha256");
  for (const name of files) {
    const content = read(name);
    digest.update(`${name} ${content.length}\n`).update(content);
    const isEveryday = assets.has(name.replace("dist/", "code-cache/")) && !library.includes(name);
    if (isEveryday) assets.set(`wrapped/${name}`, wrap(content));
    else assets.set(`${name}.gz`, gzipSync(content));
  }
  const { version } = JSON.parse(read("package.json").toString());
  return assets
    .set("library.json", JSON.stringify(library))
    .set("build", `${version}-${digest.digest("hex").slice(0, 16)}`);
}

function filesBelow(installation: string, directory: string): string[] {
  return readdirSync(path.join(installation, directory), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(installation, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, "/"))
    .sort();
}

/** The terms of Node.js and of the libraries in it, which its archives and packages put near the binary. */
export function nodeLicense(node: NodeBinary): string {
  const places = ["LICENSE", "../LICENSE", "../share/doc/nodejs/LICENSE", "../share/doc/nodejs/copyright"];
  const file = places.map((place) => path.resolve(path.dirname(node.file), place)).find(existsSync);
  return file === undefined
    ? `Its terms are in the file LICENSE of its release v${node.version}.`
    : readFileSync(file, "utf8");
}
