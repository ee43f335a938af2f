// A development build has the layout of the installed package. Each of our packages is bundled alone and with source maps,
// so an edit costs one package's time. The libraries come from node_modules.
import fs from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { stop } from "esbuild";
import { libraryEntries } from "../workspace.ts";
import { bundleName, bundlePackage } from "./bundle-package.mjs";

/** A server that still runs loads further chunks of its build, so the latest ones stay. */
const keptBuilds = 10;

/** Write `installation`. The result is false if the source has errors, which have then been printed. */
export async function buildInstallation(root, packages, installation) {
  try {
    const bundles = [];
    for (const each of packages) {
      const cached = path.join(root, "dist.dev", bundleName(each.manifest.name), each.stamp);
      // The maps name their sources by relative paths, so they are written as deep as they will be in the installation.
      await writeOnce(cached, (staged) => bundlePackage(root, each, libraryOf(staged)));
      bundles.push(...fs.readdirSync(libraryOf(cached)).map((name) => path.join(libraryOf(cached), name)));
    }
    await writeOnce(installation, (staged) => {
      fs.mkdirSync(libraryOf(staged), { recursive: true });
      for (const file of bundles) fs.linkSync(file, path.join(libraryOf(staged), path.basename(file)));
      writeEntries(root, staged, installation);
      linkNestedLibraries(root, packages, staged);
    });
    return true;
  } catch (error) {
    if (Array.isArray(error.errors)) return false;
    throw error;
  } finally {
    await stop();
  }
}

function libraryOf(installation) {
  return path.join(installation, "dist", "lib");
}

/** Let `write` fill `directory`, unless it exists. It appears whole or not at all, and replaces the oldest beside it. */
async function writeOnce(directory, write) {
  if (fs.existsSync(directory)) return;
  const staged = `${directory}.${process.pid}`;
  try {
    await write(staged);
    fs.renameSync(staged, directory);
    removeOldest(path.dirname(directory));
  } catch (error) {
    // Another process may have built the same source meanwhile.
    if (!fs.existsSync(directory)) throw error;
  } finally {
    fs.rmSync(staged, { recursive: true, force: true });
  }
}

function removeOldest(parent) {
  const written = (directory) => fs.statSync(directory, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const complete = fs.readdirSync(parent).filter((name) => !name.includes("."));
  const latestFirst = complete.map((name) => path.join(parent, name)).sort((a, b) => written(b) - written(a));
  for (const directory of latestFirst.slice(keptBuilds)) fs.rmSync(directory, { recursive: true, force: true });
}

/** Write the files through which the command and users' code find the installation. */
function writeEntries(root, staged, installation) {
  const write = (name, content, mode) => {
    fs.mkdirSync(path.dirname(path.join(staged, name)), { recursive: true });
    fs.writeFileSync(path.join(staged, name), content, { mode });
  };
  for (const name of ["package.json", "bin/package.json"]) write(name, fs.readFileSync(path.join(root, name)));

  const runner = JSON.stringify(pathToFileURL(path.join(root, "scripts", "dev", "run.mjs")).href);
  const start = `import(${runner}).then(({ run }) => run(${JSON.stringify(installation)}, process.argv[1]));`;
  write("bin/landform", `#!/usr/bin/env node\n${start}\n`, 0o755);

  for (const [name] of libraryEntries(root)) {
    const bundle = bundleName(name === "index" ? "landform" : `landform/${name}`);
    write(`dist/lib/${name}.js`, `export * from "./${"../".repeat(name.split("/").length - 1)}${bundle}.js";\n`);
    // Declarations take many seconds to write, so these pass on those of the last `npm run build`.
    write(`dist/lib/${name}.d.ts`, `export * from ${JSON.stringify(path.join(libraryOf(root), `${name}.js`))};\n`);
  }
}

/** npm installs a library below a package if the repository itself has another release of it. */
function linkNestedLibraries(root, packages, staged) {
  for (const { directory, manifest } of packages) {
    for (const name of Object.keys(manifest.dependencies ?? {})) {
      const nested = path.join(root, directory, "node_modules", name);
      if (!fs.existsSync(nested)) continue;
      const link = path.join(staged, "node_modules", name);
      fs.mkdirSync(path.dirname(link), { recursive: true });
      fs.symlinkSync(nested, link, "junction");
    }
  }
}
