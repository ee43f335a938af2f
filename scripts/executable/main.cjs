"use strict";
// What the executable runs instead of bin/landform (docs/contributing/design/packaging.md).
const fs = require("node:fs");
const path = require("node:path");
const { openUserCodeCache } = require("../../bin/code-cache.js");
const { createBundleLoader, runCommandLine, wrap } = require("../../bin/launcher.js");
const { readAsset, storedAsset } = require("./assets.cjs");
const { unpackLibrary } = require("./unpack-library.cjs");

const build = readAsset("build").toString();
const read = (name) => storedAsset(`wrapped/dist/${name}`) ?? wrap(readAsset(`dist/${name}`));
// No directory has this path, so nothing beside the executable is mistaken for a part of it.
const bundles = { dist: path.join(process.execPath, "dist"), read };

let unpacked;
// packages/base/system/src/installation.ts and scripts/copy-tools.ts read this.
globalThis[Symbol.for("landform.executable")] = {
  file: process.execPath,
  readAsset,
  unpackLibrary: () => (unpacked ??= unpackLibrary(build)),
};

// As in `node SCRIPT`, for the two scripts that landform starts with its own program.
const script = path.isAbsolute(process.argv[2] ?? "") ? process.argv[2].replaceAll(path.sep, "/") : "";
if (script.endsWith("/dist/vendor.esbuild-service.cjs")) {
  process.argv.splice(1, 1);
  createBundleLoader(bundles).load("vendor.esbuild-service.cjs");
} else if (script.endsWith("/dist/lib/provider-sdk/run-test.js")) {
  process.argv.splice(1, 1);
  importFile(process.argv[1]);
} else {
  process.argv[1] = invokedPath(process.argv0);
  const shipped = (name) => storedAsset(`code-cache/${name}`);
  runCommandLine(bundles, (command) => openUserCodeCache(build, command, process.env, shipped));
}

/** The path that the user has named, because a link's name selects the dialect. */
function invokedPath(typed) {
  const name = process.platform === "win32" ? typed.replace(/\.exe$/i, "") : typed;
  if (path.isAbsolute(name)) return name;
  const hasDirectory = name !== path.basename(name);
  const directories = hasDirectory ? ["."] : (process.env.PATH ?? "").split(path.delimiter);
  const found = directories.map((directory) => path.join(directory, name)).find((file) => fs.existsSync(file));
  return found === undefined ? path.join(path.dirname(process.execPath), path.basename(name)) : path.resolve(found);
}

function importFile(file) {
  const vm = require("node:vm");
  process.removeAllListeners("warning");
  const url = JSON.stringify(require("node:url").pathToFileURL(file).href);
  vm.runInThisContext(`import(${url})`, { importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER });
}
