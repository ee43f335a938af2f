import { globSync, readFileSync } from "node:fs";
import { open, readFile } from "node:fs/promises";
import path from "node:path";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { createBundleLoader, wrap } from "../../../bin/launcher.js";
import { repository } from "../../manual/repository.js";
import { sandbox } from "../../support/sandbox.js";

it("gives bundles a writeFile that also takes a stream and a file handle", async () => {
  const { directory } = sandbox({});
  const read = () => wrap(Buffer.from('module.exports = require("node:fs/promises");'));
  const { writeFile } = createBundleLoader({ dist: directory, read }).load("main.cjs");
  const file = path.join(directory, "a");

  await writeFile(file, Readable.from(["from a ", "stream"]));
  expect(await readFile(file, "utf8")).toBe("from a stream");

  const handle = await open(file, "w");
  await writeFile(handle, "to a handle").finally(() => handle.close());
  expect(await readFile(file, "utf8")).toBe("to a handle");
});

// Such a `require` gets past the launcher. It finds a package in a clone, and none in an installation.
it("has no vendor's bundle that makes its own require, except those that are known to need no package", () => {
  const dist = path.join(repository, "dist");
  const makesRequire = (name) => readFileSync(path.join(dist, name), "latin1").includes("createRequire");
  expect(globSync("vendor*.cjs", { cwd: dist }).filter(makesRequire).sort()).toEqual([
    "vendor.esbuild-service.cjs",
    "vendor.jiti-core.cjs",
    "vendor.jiti.cjs",
    "vendor.openpgp.cjs",
    "vendor.typescript.cjs",
  ]);
});
