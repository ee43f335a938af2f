// How the build divides the library into files.
import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it } from "vitest";

const library = path.join(import.meta.dirname, "..", "..", "..", "dist", "lib");

const listLoaded = `
const loaded = [];
require("node:module").registerHooks({ load: (url, context, next) => (loaded.push(url), next(url, context)) });
import(process.argv[1]).then(() => console.log(JSON.stringify(loaded)));`;

/** The files that an import of `entry` loads. */
function filesOf(entry: string): URL[] {
  const url = pathToFileURL(path.join(library, `${entry}.js`)).href;
  const loaded: string[] = JSON.parse(execFileSync(process.execPath, ["-e", listLoaded, url], { encoding: "utf8" }));
  return loaded.filter((each) => each.startsWith("file:")).map((each) => new URL(each));
}

/** The bundler starts each module with a comment that has its path. Only chunks of others' code are minified, and lack it. */
function modulesIn(file: string | URL): string[] {
  return readFileSync(file, "utf8").match(/(?<=^\/\/ )(packages|node_modules)\/\S+$/gm) ?? [];
}

it("has each module once, so that all entries share its classes and its state", () => {
  const modules = globSync("**/*.js", { cwd: library }).flatMap((file) => modulesIn(path.join(library, file)));
  expect(modules).toContain("packages/apps/landform/src/api/error.ts");
  const copies = [...Map.groupBy(modules, (name) => name)].filter(([, found]) => found.length > 1);
  expect(copies.map(([name]) => name)).toEqual([]);
});

it("loads few files for an import, and neither `init` nor the runner of tests", () => {
  const files = filesOf("index");
  expect(files.length).toBeLessThanOrEqual(40);
  const modules = files.flatMap(modulesIn);
  expect(modules).toContain("packages/run/engine/src/operations/plan.ts");
  expect(modules.filter((name) => /\/(init-project|test-project)\.ts$/.test(name))).toEqual([]);
});

it.each(["config", "policy", "provider-sdk", "provider-sdk/serve"])("loads %s without the engine", (entry) => {
  const modules = filesOf(entry).flatMap(modulesIn);
  expect(modules).not.toEqual([]);
  expect(modules.filter((name) => name.startsWith("packages/run/engine/"))).toEqual([]);
});
