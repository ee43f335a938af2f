import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { parseCLI } from "vitest/node";

const root = fileURLToPath(new URL("../..", import.meta.url));

const namesFiles = parseCLI(["vitest", ...process.argv.slice(2)]).filter.length > 0;

/** Tests with the tag "long" or "release" run where `CI` is set, and when the command line names files or folders. */
export const runsLongTests = Boolean(process.env.CI) || namesFiles;

/** The files that a run leaves out. Vitest would import each of them only to skip its tests. */
export const leftOutFiles: readonly string[] = runsLongTests
  ? []
  : ["packages", "tests"].flatMap(testFilesIn).filter(isLong);

function testFilesIn(folder: string): readonly string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : testFilesIn(name);
    return name.endsWith(".test.ts") ? [name] : [];
  });
}

function isLong(file: string): boolean {
  return /^\/\/ @module-tag (?:long|release)$/m.test(readFileSync(path.join(root, file), "utf8"));
}
