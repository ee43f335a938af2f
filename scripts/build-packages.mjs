// Compiles the sources of every package to its `lib` folder, of JavaScript and declarations, which is what a program
// elsewhere gets of it. Packages run this through `prepack`; with a folder named, they are all packed into it.
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { access, cp, mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { hasBrowserScript, inlineBrowserScripts } from "./browser-scripts.mjs";
import { hasExample, inlineExamples } from "./inline-examples.mjs";
import { runNpm } from "./run-npm.mjs";
import { isOwnPackage, releaseVersion, workspacePackages } from "./workspace.mjs";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const destination = process.argv[2];
const version = releaseVersion(root);

function run(command, ...argv) {
  const { status } = spawnSync(command, argv, { cwd: root, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

/** In some runs the compiler leaves out an imported JSON file. */
async function copyData(folder) {
  const files = await readdir(path.join(folder, "src"), { recursive: true });
  for (const file of files.filter((name) => name.endsWith(".json") && !name.includes("testdata"))) {
    await cp(path.join(folder, "src", file), path.join(folder, "lib", file));
  }
}

async function inlineTexts(folder) {
  const files = await readdir(path.join(folder, "lib"), { recursive: true });
  for (const file of files.filter((name) => name.endsWith(".js"))) {
    const compiled = path.join(folder, "lib", file);
    const code = await readFile(compiled, "utf8");
    if (!hasBrowserScript(code) && !hasExample(code)) continue;
    const withScripts = await inlineBrowserScripts(code, path.join(folder, "src", path.dirname(file)));
    await writeFile(compiled, inlineExamples(withScripts));
  }
}

/** A copy of the package, whose manifest has the release's version for itself and for our other packages. */
async function versionedCopy({ directory, manifest }) {
  const copy = path.join(compiled, "versioned", directory);
  const filter = (file) => !["src", "node_modules"].includes(path.relative(path.join(root, directory), file));
  await cp(path.join(root, directory), copy, { recursive: true, filter });
  const dependencies = Object.fromEntries(
    Object.entries(manifest.dependencies ?? {}).map(([name, range]) => [name, isOwnPackage(name) ? version : range]),
  );
  await writeFile(path.join(copy, "package.json"), JSON.stringify({ ...manifest, version, dependencies }, null, 2));
  return copy;
}

// Beside the packages, so that a folder can be moved into its place.
const compiled = await mkdtemp(path.join(root, "dist.packages-"));
process.on("exit", () => rmSync(compiled, { recursive: true, force: true }));
run(
  process.execPath,
  path.join("node_modules", "typescript", "bin", "tsc"),
  "-p",
  "tsconfig.packages.json",
  "--noCheck",
  "--outDir",
  compiled,
);
for (const { directory } of workspacePackages(root)) {
  const folder = path.join(root, directory);
  await rm(path.join(folder, "lib"), { recursive: true, force: true });
  await rename(path.join(compiled, directory, "src"), path.join(folder, "lib"));
  await copyData(folder);
  await inlineTexts(folder);
  // npm always packs LICENSE, and NOTICE only if a package lists it.
  const terms = await Promise.all(["LICENSE", "NOTICE"].map((file) => readFile(path.join(root, file), "utf8")));
  await writeFile(path.join(folder, "LICENSE"), terms.join("\n"));
}

const versionModule = `export const landformVersion = ${JSON.stringify(version)};\n`;
await writeFile(path.join(root, "packages", "base", "system", "lib", "landform-version.js"), versionModule);

// The package of the command line carries the program too: the launcher and its bundle.
const built = await access(path.join(root, "dist", "main.cjs")).then(
  () => true,
  () => false,
);
if (!built) run(process.execPath, path.join(root, "scripts", "build.mjs"));
for (const folder of ["bin", "dist"]) {
  const copy = path.join(root, "packages", "apps", "cli", folder);
  await rm(copy, { recursive: true, force: true });
  await cp(path.join(root, folder), copy, {
    recursive: true,
    filter: (file) => !/dist[\\/](lib|types|release|unpacked|code-cache)$/.test(file),
  });
}

if (destination !== undefined) {
  await mkdir(destination, { recursive: true });
  const copies = await Promise.all(workspacePackages(root).map(versionedCopy));
  runNpm(
    ["pack", "--ignore-scripts", "--loglevel=warn", "--pack-destination", path.resolve(destination), ...copies],
    root,
  );
}
